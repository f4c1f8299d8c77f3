# One application of the cluster "shop". Add a Deployment like this for each application. All use the same headless Service.
# No rights at the API server are needed: nodes find each other by DNS.
#
# First create the key that encrypts the traffic between nodes:
#   openssl rand -base64 32 | kubectl create secret generic shop-gossip --from-file=key=/dev/stdin
apiVersion: v1
kind: Service
metadata:
  name: shop-gossip
spec:
  clusterIP: None                   # headless: the name resolves to all pods
  publishNotReadyAddresses: true    # nodes must find each other before they are ready
  selector:
    gossip-cluster: shop
  ports:
    - name: gossip-udp
      protocol: UDP
      port: 7946
    - name: gossip-tcp
      protocol: TCP
      port: 7946
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: orders
spec:
  replicas: 3
  minReadySeconds: 2    # callers must know the new pod before the old one stops
  selector:
    matchLabels:
      app: orders
  template:
    metadata:
      labels:
        app: orders
        gossip-cluster: shop
    spec:
      # Must be longer than drain (2 s), Spring's shutdown (30 s) and leaving (1 s) together.
      terminationGracePeriodSeconds: 40
      securityContext:
        fsGroup: 1000    # lets the application read the key file, whatever its user
      containers:
        - name: orders
          image: example/orders:1
          env:
            - name: SPRING_APPLICATION_NAME
              value: orders
            - name: GOSSIP_DISCOVERY_CLUSTER
              value: shop
            - name: GOSSIP_DISCOVERY_BIND_ADDRESS
              value: 0.0.0.0
            - name: GOSSIP_DISCOVERY_BIND_PORT
              value: "7946"
            - name: GOSSIP_DISCOVERY_ADVERTISE_ADDRESS
              valueFrom:
                fieldRef:
                  fieldPath: status.podIP
            - name: GOSSIP_DISCOVERY_SEEDS
              value: dns:shop-gossip
            - name: GOSSIP_DISCOVERY_SECURITY_KEYFILE
              value: /etc/gossip/key
          volumeMounts:
            - name: gossip-key
              mountPath: /etc/gossip
              readOnly: true
          ports:
            - name: http
              containerPort: 8080
            - name: gossip-udp
              protocol: UDP
              containerPort: 7946
            - name: gossip-tcp
              protocol: TCP
              containerPort: 7946
          startupProbe:
            httpGet:
              path: /actuator/health/liveness
              port: http
            periodSeconds: 2
            failureThreshold: 60
          livenessProbe:
            httpGet:
              path: /actuator/health/liveness
              port: http
          readinessProbe:
            httpGet:
              path: /actuator/health/readiness
              port: http
            periodSeconds: 5
      volumes:
        - name: gossip-key
          secret:
            secretName: shop-gossip
            defaultMode: 0440
