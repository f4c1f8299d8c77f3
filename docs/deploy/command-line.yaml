# Runs one command of the command line inside the cluster, from where it reaches all nodes. Apply it beside cluster.yaml.
apiVersion: v1
kind: Pod
metadata:
  name: gossip
  labels:
    gossip-client: shop    # network-policy.yaml admits this label. With gossip-cluster, starting pods would try to join this one
spec:
  restartPolicy: Never
  securityContext:
    runAsNonRoot: true
    seccompProfile: {type: RuntimeDefault}
  containers:
    - name: gossip
      image: example/gossip:1    # the image of the command line, see the guide "Kubernetes"
      args: [reach, --seed=$(GOSSIP_DISCOVERY_SEEDS)]
      # The command reads the name of the cluster and the path of the key file from these variables.
      envFrom:
        - {prefix: GOSSIP_DISCOVERY_, configMapRef: {name: shop-gossip}}
      securityContext:
        readOnlyRootFilesystem: true
        allowPrivilegeEscalation: false
        capabilities: {drop: [ALL]}
      volumeMounts:
        - {name: gossip-key, mountPath: /etc/gossip, readOnly: true}
  volumes:
    - name: gossip-key
      secret: {secretName: shop-gossip}
