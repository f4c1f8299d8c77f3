# A blue/green release of the application "payments". Apply it beside cluster.yaml.
#
# The pod label "gossip-status: UP" decides who gets calls, both by gossip and through the Service. A pod without it is out of service:
# it is registered and ready, but gets no calls. Blue starts with the label, and green without it.
#
# 1. Promote green, and wait until it gets calls. Kubernetes usually updates a pod's file within seconds, but may take over a minute:
#      kubectl label pods --selector app=payments,color=green gossip-status=UP
# 2. Take blue out of service. To go back, do these two steps with the colors exchanged:
#      kubectl label pods --selector app=payments,color=blue gossip-status-
# 3. A restarted container keeps its pod's labels, but a new pod gets those of the Deployment. So move the label there too, here or in this file.
#    This replaces the pods in a rolling update:
#      kubectl patch deployment payments-green --patch '{"spec":{"template":{"metadata":{"labels":{"gossip-status":"UP"}}}}}'
#      kubectl patch deployment payments-blue --patch '{"spec":{"template":{"metadata":{"labels":{"gossip-status":null}}}}}'
apiVersion: v1
kind: List    # one document, so that green can reuse the parts of blue
items:
  - apiVersion: v1
    kind: Service
    metadata:
      name: payments
    spec:
      selector:
        app: payments
        gossip-status: UP
      ports:
        - name: http
          port: 80
          targetPort: http

  - apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: payments-blue
    spec:
      replicas: 2
      minReadySeconds: 2
      selector:
        matchLabels: {app: payments, color: blue}
      template:
        metadata:
          labels: {app: payments, color: blue, gossip-cluster: shop, gossip-status: UP}
        # As in kubernetes.yaml, with the status file added.
        spec: &pod
          terminationGracePeriodSeconds: 45
          securityContext:
            runAsNonRoot: true
            runAsUser: 1000
            fsGroup: 1000
            seccompProfile: {type: RuntimeDefault}
          containers:
            - &container
              name: payments
              image: example/payments:1
              securityContext:
                allowPrivilegeEscalation: false
                capabilities: {drop: [ALL]}
              resources:
                requests: {cpu: 100m, memory: 256Mi}
              envFrom:
                - {prefix: GOSSIP_DISCOVERY_, configMapRef: {name: shop-gossip}}
              env:
                - {name: SPRING_APPLICATION_NAME, value: payments}
                - {name: GOSSIP_DISCOVERY_REGISTRATION_STATUSFILE, value: /etc/gossip-status/status}
                - {name: GOSSIP_DISCOVERY_INSTANCEID, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
                - {name: GOSSIP_DISCOVERY_ADVERTISE_ADDRESS, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
                - {name: JDK_JAVA_OPTIONS, value: "-Dsun.net.inetaddr.ttl=1"}
              volumeMounts:
                - {name: gossip-key, mountPath: /etc/gossip, readOnly: true}
                - {name: gossip-status, mountPath: /etc/gossip-status, readOnly: true}
              ports:
                - {name: http, containerPort: 8080}
              lifecycle:
                preStop: {sleep: {seconds: 5}}
              startupProbe:
                httpGet: {path: /actuator/health/liveness, port: http}
                periodSeconds: 2
                failureThreshold: 60
              livenessProbe:
                httpGet: {path: /actuator/health/liveness, port: http}
              readinessProbe:
                httpGet: {path: /actuator/health/readiness, port: http}
                periodSeconds: 2
                timeoutSeconds: 5
                failureThreshold: 5
          volumes:
            - name: gossip-key
              secret: {secretName: shop-gossip, defaultMode: 0440}
            # The file holds the value of the label, and is empty if the pod does not have it.
            - name: gossip-status
              downwardAPI:
                items:
                  - path: status
                    fieldRef:
                      fieldPath: metadata.labels['gossip-status']

  - apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: payments-green
    spec:
      replicas: 2
      minReadySeconds: 2
      selector:
        matchLabels: {app: payments, color: green}
      template:
        metadata:
          labels: {app: payments, color: green, gossip-cluster: shop}
        spec:
          <<: *pod
          containers:
            - <<: *container
              image: example/payments:2
