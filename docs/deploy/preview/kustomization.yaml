# A preview of a change to "stock", in the lane "pr-42" and under its own link. Your pipeline replaces pr-42 in both files.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - ../storefront    # your own kustomization of the front service
  - ../stock         # and of each service under test
  - link.yaml
images:
  - {name: example/stock, newTag: pr-42}
nameSuffix: -pr-42
labels:
  - pairs: {lane: pr-42}
patches:
  - target: {kind: Deployment}
    patch: |
      - op: add
        path: /spec/replicas
        value: 1
      - op: add
        path: /spec/template/spec/containers/0/env/-
        value: {name: GOSSIP_DISCOVERY_LANE, value: pr-42}
      - op: add
        path: /spec/template/spec/containers/0/env/-
        value: {name: GOSSIP_DISCOVERY_LANESERVICES, value: stock}    # all services under test, with commas
  # The copies of these objects would compete with the shared ones.
  - target: {kind: Service|Ingress|HTTPRoute|HorizontalPodAutoscaler|PodDisruptionBudget, labelSelector: "!preview-link"}
    patch: "{kind: Any, metadata: {name: any}, $patch: delete}"
# Turns the label app=stock into app=stock-pr-42, so that no shared Service selects a pod of the preview.
# If your Services select by another label, change that one instead.
replacements:
  - source: {kind: Ingress, fieldPath: metadata.labels.lane}
    targets:
      - select: {kind: Deployment}
        fieldPaths: [spec.selector.matchLabels.app, spec.template.metadata.labels.app]
        options: {delimiter: "-", index: 99}    # an index beyond the end appends
