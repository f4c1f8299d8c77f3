# Two bridges, which serve Consul's API at http://shop-bridge:8500.
# Apply it beside cluster.yaml, after you have stored the clients' tokens:
#   kubectl --namespace shop create secret generic shop-bridge --from-file=tokens
apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop-bridge
spec:
  replicas: 2
  selector:
    matchLabels: {app: shop-bridge}
  template:
    metadata:
      labels: {app: shop-bridge, gossip-cluster: shop}
    spec:
      topologySpreadConstraints:
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {app: shop-bridge}
      securityContext:
        runAsNonRoot: true
        fsGroup: 1000    # lets the agent read its Secrets
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: agent
          image: example/gossip:1    # the agent's image, see "Other languages and proxies" in the manual
          args:
            - agent
            - --bind=0.0.0.0
            - --advertise=$(POD_IP)
            - --bind-port=$(GOSSIP_DISCOVERY_BIND_PORT)
            - --seed=$(GOSSIP_DISCOVERY_SEEDS)
            - --consul=0.0.0.0:8500
            - --token-file=/etc/bridge/tokens
          # The agent reads the name of the cluster and the key file from these variables too.
          envFrom:
            - {prefix: GOSSIP_DISCOVERY_, configMapRef: {name: shop-gossip}}
          env:
            - {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
          securityContext:
            readOnlyRootFilesystem: true
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
          resources:
            requests: {cpu: 50m, memory: 192Mi}    # an idle bridge used 130 MiB
          volumeMounts:
            - {name: gossip-key, mountPath: /etc/gossip, readOnly: true}
            - {name: tokens, mountPath: /etc/bridge, readOnly: true}
          ports:
            - {name: consul, containerPort: 8500}
          lifecycle:
            preStop:
              sleep: {seconds: 5}    # until the Service no longer leads here
          startupProbe:
            httpGet: {path: /health/liveness, port: consul}
            periodSeconds: 2
            failureThreshold: 60
          livenessProbe:
            httpGet: {path: /health/liveness, port: consul}
            timeoutSeconds: 5
          readinessProbe:
            httpGet: {path: /health/readiness, port: consul}
            periodSeconds: 2
            timeoutSeconds: 5
      volumes:
        - name: gossip-key
          secret: {secretName: shop-gossip, defaultMode: 0440}
        - name: tokens
          secret: {secretName: shop-bridge, defaultMode: 0440}
---
apiVersion: v1
kind: Service
metadata:
  name: shop-bridge
spec:
  selector: {app: shop-bridge}
  sessionAffinity: ClientIP    # each bridge has its own indexes for Consul's blocking queries
  ports:
    - {name: consul, port: 8500}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: shop-bridge
spec:
  minAvailable: 1
  selector:
    matchLabels: {app: shop-bridge}
