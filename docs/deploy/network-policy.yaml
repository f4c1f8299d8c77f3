# Optional: admits gossip only from the pods of the cluster. You need this file if your namespace already denies other traffic.
#
# Where no policy existed, it closes every port that it does not name, including those for management and metrics, so add a rule for each.
# Where your own policies restrict calls, delete both rules for port 8080, which would open that port to everybody.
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
    # Gossip, from any namespace. Label a pod that runs a client or the command line with gossip-client, because starting pods would try to join it otherwise.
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
# Applications in client mode get calls like the others, but have no gossip port.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: shop-gossip-client
spec:
  podSelector:
    matchLabels:
      gossip-client: shop
  policyTypes: [Ingress]
  ingress:
    - ports:
        - protocol: TCP
          port: 8080
---
# For bridge.yaml.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: shop-bridge
spec:
  podSelector:
    matchLabels:
      app: shop-bridge
  policyTypes: [Ingress]
  ingress:
    - ports:
        - protocol: TCP
          port: 8500
