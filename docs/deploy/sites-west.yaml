# The link of the site "west" to the site "east", which is another Kubernetes cluster. Apply it beside cluster.yaml and kubernetes.yaml, in the namespace "shop".
# sites-east.yaml is the other side. Pods of one cluster need not reach those of the other: calls go through its Ingress.
#
# First create one key for the link, and give it to both clusters. It is not the key of either cluster:
#   openssl rand -base64 32 > east-west
#   kubectl --context east --namespace shop create secret generic link-east-west --from-file=key=east-west
#   kubectl --context west --namespace shop create secret generic link-east-west --from-file=key=east-west
# The link uses mutual TLS. Create a certificate with the DNS name "west", as the guide "Several sites" shows, or let cert-manager do so:
#   kubectl --context west --namespace shop create secret generic link-tls --from-file=tls.crt=west-tls.crt --from-file=tls.key=west-tls.key --from-file=ca.crt
# Then let link.west.example.com resolve to the Service shop-link, and orders.west.example.com to the Ingress.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop-link
spec:
  replicas: 2
  minReadySeconds: 10    # the new pod must have its imports before the next old one stops
  selector:
    matchLabels:
      app: shop-link
  strategy:
    rollingUpdate:
      maxSurge: 0        # with only two machines, a third pod would find no place
      maxUnavailable: 1
  template:
    metadata:
      labels:
        app: shop-link
        gossip-cluster: shop
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  app: shop-link
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        fsGroup: 1000    # lets the agent read the key files
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: agent
          image: example/gossip:1    # the agent's image, see the guide "Deploy"
          command: [java, -Xmx192m, -XX:+ExitOnOutOfMemoryError, -XX:+UseSerialGC, -jar, /gossip.jar]
          args:
            - agent
            - --cluster=shop
            - --bind=$(POD_IP)
            - --bind-port=7946
            - --seed=dns:shop-gossip
            - --key-file=/etc/gossip/key
            - --site=west
            - --site-listen=$(POD_IP):7950
            - --site-address=http://{service}.west.example.com    # use https unless the network between the sites is private
            - --site-tls-certificate=/etc/link-tls/tls.crt
            - --site-tls-key=/etc/link-tls/tls.key
            - --site-tls-trust=/etc/link-tls/ca.crt
            - --link=east
            - --url=https://link.east.example.com:7950
            - --link-key-file=/etc/link-east-west/key
            - --export=orders
            - --failover=orders
          securityContext:
            readOnlyRootFilesystem: true
            allowPrivilegeEscalation: false
            capabilities:
              drop: [ALL]
          env:
            - name: POD_IP
              valueFrom:
                fieldRef:
                  fieldPath: status.podIP
          volumeMounts:
            - name: gossip-key
              mountPath: /etc/gossip
              readOnly: true
            - name: link-tls
              mountPath: /etc/link-tls
              readOnly: true
            - name: link-key
              mountPath: /etc/link-east-west
              readOnly: true
          ports:
            - name: link
              containerPort: 7950
          # No probe depends on the other site. Otherwise each site would wait for the other.
          startupProbe:
            tcpSocket:
              port: link
            periodSeconds: 2
            failureThreshold: 60
          livenessProbe:
            tcpSocket:
              port: link
          readinessProbe:
            tcpSocket:
              port: link
            periodSeconds: 5
      volumes:
        - name: gossip-key
          secret:
            secretName: shop-gossip
            defaultMode: 0440
        - name: link-tls
          secret:
            secretName: link-tls
            defaultMode: 0440
        - name: link-key
          secret:
            secretName: link-east-west
            defaultMode: 0440
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: shop-link
spec:
  minAvailable: 1
  selector:
    matchLabels:
      app: shop-link
---
apiVersion: v1
kind: Service
metadata:
  name: shop-link
spec:
  type: LoadBalancer
  selector:
    app: shop-link
  ports:
    - name: link
      port: 7950
      targetPort: link
---
# The Ingress leads only to pods of this cluster, so a call cannot circle between the sites.
# This opens orders to everybody who can reach the Ingress. The link's key does not protect calls.
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: orders
spec:
  rules:
    - host: orders.west.example.com
      http:
        paths:
          - path: /
            pathType: Prefix
            backend:
              service:
                name: orders
                port:
                  name: http
