# Adds each Deployment of a kustomization to the cluster that ../cluster.yaml defines. The application must be its first container.
# If a kustomization also has Deployments without the starter, annotate them with gossip: "false".
# Annotate those in client mode with gossip: client, or starting members would wait for their pods.
# If you have sidecars, or a patch of your own for envFrom, check the output of kubectl kustomize.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component

patches:
  - target: &deployments
      kind: Deployment
      annotationSelector: gossip!=false
    patch: |
      kind: Deployment
      metadata: {name: any}
      spec:
        template:
          spec:
            volumes:
              - {name: gossip-key, secret: {secretName: shop-gossip}}
  - target:
      kind: Deployment
      annotationSelector: gossip notin (false, client)
    patch: |
      kind: Deployment
      metadata: {name: any}
      spec: {template: {metadata: {labels: {gossip-cluster: shop}}}}
  - target:
      kind: Deployment
      annotationSelector: gossip=client
    patch: |
      kind: Deployment
      metadata: {name: any}
      spec: {template: {metadata: {labels: {gossip-client: shop}}}}

# A patch would need the name of the container, and would discard its existing envFrom. Each path below appends an entry, which is then replaced.
resources: [container.yaml]
replacements:
  - source: {kind: GossipContainer, fieldPath: envFrom.0}
    targets:
      - select: *deployments
        fieldPaths: ["spec.template.spec.containers.0.envFrom.[prefix=new-gossip-entry]"]
        options: {create: true}
  - source: {kind: GossipContainer, fieldPath: env.0}
    targets:
      - select: *deployments
        fieldPaths: ["spec.template.spec.containers.0.env.[name=new-gossip-entry]"]
        options: {create: true}
  - source: {kind: GossipContainer, fieldPath: env.1}
    targets:
      - select: *deployments
        fieldPaths: ["spec.template.spec.containers.0.env.[name=new-gossip-entry]"]
        options: {create: true}
  - source: {kind: GossipContainer, fieldPath: volumeMounts.0}
    targets:
      - select: *deployments
        fieldPaths: ["spec.template.spec.containers.0.volumeMounts.[name=new-gossip-entry]"]
        options: {create: true}

# Removes the object in container.yaml again, so that kustomizations with this component can be combined.
transformers:
  - |
    apiVersion: builtin
    kind: PatchTransformer
    metadata: {name: remove-gossip-container}
    target: {kind: GossipContainer}
    patch: "{kind: GossipContainer, metadata: {name: application}, $patch: delete}"
