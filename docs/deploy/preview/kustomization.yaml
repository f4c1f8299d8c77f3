# A preview of a change to "stock", in the lane "pr-42" and under its own link. Your pipeline replaces pr-42 in both files.
# As with the component in ../gossip, the application must be the first container of its pod.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - ../storefront    # your own kustomization of the edge service
  - ../stock         # and of each service under test
  - link.yaml
images:
  - {name: example/stock, newTag: pr-42}
nameSuffix: -pr-42
patches:
  # Only the applications and their configuration are copied. A copy of a database, a job or a route would disturb the shared one.
  - target: {kind: Deployment|ConfigMap|Secret, annotationSelector: gossip!=false}
    patch: "{kind: Any, metadata: {name: any, labels: {lane: pr-42}}}"
  - target: {labelSelector: "!lane"}
    patch: "{kind: Any, metadata: {name: any}, $patch: delete}"
  # The pods lose all of their labels, so that no shared Service selects them. Add those that your NetworkPolicies need.
  - target: {kind: Deployment}
    patch: |
      - {op: add, path: /spec/replicas, value: 1}
      - {op: replace, path: /spec/selector, value: {matchLabels: {lane: pr-42}}}
      - {op: replace, path: /spec/template/metadata/labels, value: {lane: pr-42, gossip-cluster: shop}}
      - {op: copy, from: /metadata/name, path: /spec/selector/matchLabels/preview-of}
      - {op: copy, from: /metadata/name, path: /spec/template/metadata/labels/preview-of}
      - op: add
        path: /spec/template/spec/containers/0/env/-
        value: {name: GOSSIP_DISCOVERY_LANE, value: pr-42}
      - op: add
        path: /spec/template/spec/containers/0/env/-
        value: {name: GOSSIP_DISCOVERY_LANESERVICES, value: stock}    # all services under test, with commas
