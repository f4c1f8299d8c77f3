# What all applications of the cluster "shop" share: their properties, and the Services through which they find each other.
# No rights at the API server are needed, and running pods are not affected. It works with IPv4 and with IPv6.
#
# Create the key that encrypts the traffic between nodes, and apply this file in the namespace "shop":
#   openssl rand -base64 32 > cluster.key
#   chmod 600 cluster.key
#   kubectl create namespace shop
#   kubectl --namespace shop create secret generic shop-gossip --from-file=key=cluster.key
#   kubectl --namespace shop apply --filename cluster.yaml
#
# For applications in other namespaces, repeat the last two commands there, with the same key. A Service lists only the pods of its own
# namespace, so the seeds also name the Services in "shop". Keep at least one application there, or add your other namespaces to the seeds.
# For another environment in the same Kubernetes, replace "shop" everywhere and create another key.
apiVersion: v1
kind: ConfigMap
metadata:
  name: shop-gossip
# Pods read these as environment variables with the prefix GOSSIP_DISCOVERY_.
data:
  CLUSTER: shop
  BIND_ADDRESS: 0.0.0.0    # all addresses, also with IPv6
  BIND_PORT: "7946"
  SEEDS: dns:shop-gossip,dns:shop-gossip.shop.svc
  JOIN_READYSEEDS: dns:shop-gossip-ready,dns:shop-gossip-ready.shop.svc
  SECURITY_KEYFILE: /etc/gossip/key
---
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
