# A preview of "orders" in the lane "pr-42", beside the Deployment in kubernetes.yaml. It has no Service, and gets only marked requests.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: orders-pr-42
spec:
  replicas: 1
  selector:
    matchLabels:
      app: orders-pr-42
  template:
    metadata:
      labels:
        app: orders-pr-42    # not "orders", or the Service would send everybody's calls to this pod
        gossip-cluster: shop
    spec:
      terminationGracePeriodSeconds: 40
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        fsGroup: 1000
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: orders
          image: example/orders:1
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop: [ALL]
          resources:
            requests: {cpu: 100m, memory: 256Mi}
          envFrom:
            - prefix: GOSSIP_DISCOVERY_
              configMapRef:
                name: shop-gossip
          env:
            - name: SPRING_APPLICATION_NAME
              value: orders
            - name: GOSSIP_DISCOVERY_LANE
              value: pr-42
            # The names on the cluster page then work with kubectl logs.
            - name: GOSSIP_DISCOVERY_INSTANCEID
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: GOSSIP_DISCOVERY_ADVERTISE_ADDRESS
              valueFrom:
                fieldRef:
                  fieldPath: status.podIP
            - name: JDK_JAVA_OPTIONS
              value: -Dsun.net.inetaddr.ttl=1 -Dsun.net.inetaddr.negative.ttl=1
          volumeMounts:
            - name: gossip-key
              mountPath: /etc/gossip
              readOnly: true
          ports:
            - name: http
              containerPort: 8080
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
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 5
      volumes:
        - name: gossip-key
          secret:
            secretName: shop-gossip
            defaultMode: 0440
