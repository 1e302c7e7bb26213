apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [campaign.yaml]
images:
  # Where you have pushed the image of deploy/Dockerfile.
  - {name: seaworthy, newName: registry.example/seaworthy, newTag: latest}
configMapGenerator:
  - name: campaign
    literals:
      - SEEDS=1..1000000
      - SHARDS=16
      # How long the result waits for the shards.
      - PATIENCE=24h
replacements:
  - source: {kind: ConfigMap, fieldPath: data.SHARDS}
    targets:
      - select: {kind: Job, name: campaign}
        fieldPaths: [spec.completions, spec.parallelism]
