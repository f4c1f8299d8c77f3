# One application of the cluster "shop". Apply cluster.yaml first, and copy this file for each further application.
# For a Deployment that already exists, use the Kustomize component in the directory "gossip" instead.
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
        gossip-cluster: shop    # a pod in client mode gets the label gossip-client instead
    spec:
      # Must be longer than preStop (5 s), drain (2 s), Spring's shutdown (30 s) and leaving (3 s) together.
      terminationGracePeriodSeconds: 45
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
          # With a heap of 128 MB and ten calls a second, the sample application used up to 220 MiB and 0.09 cores in its third minute.
          resources:
            requests: {cpu: 100m, memory: 256Mi}
          envFrom:
            - prefix: GOSSIP_DISCOVERY_
              configMapRef:
                name: shop-gossip
          env:
            - name: SPRING_APPLICATION_NAME
              value: orders
            # The names on the cluster page then work with kubectl logs.
            - name: GOSSIP_DISCOVERY_INSTANCEID
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: GOSSIP_DISCOVERY_ADVERTISE_ADDRESS
              valueFrom:
                fieldRef:
                  fieldPath: status.podIP
            # Java caches DNS answers for 30 s. After all pods were replaced at once, the new ones would look for the old ones that long.
            # If your image sets this variable too, add its options here.
            - name: JDK_JAVA_OPTIONS
              value: -Dsun.net.inetaddr.ttl=1
          volumeMounts:
            - name: gossip-key
              mountPath: /etc/gossip
              readOnly: true
          ports:
            - name: http
              containerPort: 8080
          # The application stops only when the Service and an ingress no longer lead to it. Needs Kubernetes 1.30.
          lifecycle:
            preStop:
              sleep: {seconds: 5}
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
---
# For callers without the starter, and for those that have a fallback.
apiVersion: v1
kind: Service
metadata:
  name: orders
spec:
  selector:
    app: orders
  ports:
    - name: http
      port: 80
      targetPort: http
