# One application of the cluster "shop". Add a Deployment like this for each application. All use the same Services and NetworkPolicy.
# No rights at the API server are needed: nodes find each other by DNS. It works with IPv4 and with IPv6.
#
# Create the key that encrypts the traffic between nodes, and apply this file in the namespace "shop":
#   openssl rand -base64 32 > cluster.key
#   kubectl create namespace shop
#   kubectl --namespace shop create secret generic shop-gossip --from-file=key=cluster.key
#   kubectl --namespace shop apply --filename kubernetes.yaml
#
# For applications in other namespaces, repeat the last two commands there, with the same key. A Service lists only the pods of its own
# namespace, so the seeds also name the Services in "shop". Keep at least one application there, or add your other namespaces to the seeds.
# For another environment in the same Kubernetes, replace "shop" everywhere and create another key.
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
# Lists only the ready pods. A starting pod that can join none of them stays not ready, so a bad rollout stalls and the old pods stay.
apiVersion: v1
kind: Service
metadata:
  name: shop-gossip-ready
spec:
  clusterIP: None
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
# The pods accept only what this or another policy allows. Add a rule for each further port, such as a separate management port.
# If your namespaces also restrict egress, allow the same ports and DNS in that direction.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: shop-gossip
spec:
  podSelector:
    matchLabels:
      gossip-cluster: shop
  policyTypes: [Ingress]
  ingress:
    # Gossip, from any namespace. Label a pod that only runs the command line with gossip-client, because starting pods would try to join it otherwise.
    - from:
        - namespaceSelector: {}
          podSelector:
            matchLabels:
              gossip-client: shop
        - namespaceSelector: {}
          podSelector:
            matchLabels:
              gossip-cluster: shop
      ports:
        - protocol: UDP
          port: 7946
        - protocol: TCP
          port: 7946
    # Calls, from anywhere. To restrict them, add a "from".
    - ports:
        - protocol: TCP
          port: 8080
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
        runAsNonRoot: true
        runAsUser: 1000
        fsGroup: 1000    # lets the application read the key file
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: orders
          image: example/orders:1
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop: [ALL]
          env:
            - name: SPRING_APPLICATION_NAME
              value: orders
            - name: GOSSIP_DISCOVERY_CLUSTER
              value: shop
            - name: GOSSIP_DISCOVERY_BIND_ADDRESS
              value: 0.0.0.0    # all addresses, also with IPv6
            - name: GOSSIP_DISCOVERY_BIND_PORT
              value: "7946"
            - name: GOSSIP_DISCOVERY_ADVERTISE_ADDRESS
              valueFrom:
                fieldRef:
                  fieldPath: status.podIP
            - name: GOSSIP_DISCOVERY_SEEDS
              value: dns:shop-gossip,dns:shop-gossip.shop.svc
            - name: GOSSIP_DISCOVERY_JOIN_READYSEEDS
              value: dns:shop-gossip-ready,dns:shop-gossip-ready.shop.svc
            - name: GOSSIP_DISCOVERY_SECURITY_KEYFILE
              value: /etc/gossip/key
            # Java caches DNS answers for 30 s. After all pods were replaced at once, the new ones would look for the old ones that long.
            # If your image sets this variable too, add its options here.
            - name: JDK_JAVA_OPTIONS
              value: -Dsun.net.inetaddr.ttl=1 -Dsun.net.inetaddr.negative.ttl=1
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
            # With these values, Kubernetes marks a failing pod as unready after about 10 s, when callers by gossip also give up on it.
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 5
      volumes:
        - name: gossip-key
          secret:
            secretName: shop-gossip
            defaultMode: 0440
