# The store's pods with their volumes, but without running members. See docs/operators/disaster-recovery.md.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [../store]
patches:
  - target: {kind: StatefulSet, name: seaworthy}
    patch: |-
      - {op: add, path: /spec/template/spec/containers/0/command, value: [sleep]}
      - {op: replace, path: /spec/template/spec/containers/0/args, value: [infinity]}
      - {op: remove, path: /spec/template/spec/containers/0/startupProbe}
      - {op: remove, path: /spec/template/spec/containers/0/livenessProbe}
