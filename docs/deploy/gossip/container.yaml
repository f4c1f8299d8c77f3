# What the component adds to the application's container. This object itself is not applied.
apiVersion: gossipdiscovery.io/v1
kind: GossipContainer
metadata:
  name: application
envFrom:
  - prefix: GOSSIP_DISCOVERY_
    configMapRef: {name: shop-gossip}
env:
  - name: GOSSIP_DISCOVERY_ADVERTISE_ADDRESS
    valueFrom: {fieldRef: {fieldPath: status.podIP}}
  # The names on the cluster page then work with kubectl logs.
  - name: GOSSIP_DISCOVERY_INSTANCEID
    valueFrom: {fieldRef: {fieldPath: metadata.name}}
volumeMounts:
  - {name: gossip-key, mountPath: /etc/gossip, readOnly: true}
