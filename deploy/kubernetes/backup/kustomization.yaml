# Daily backups of the store in ../store. See docs/operators/containers.md.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [cronjob.yaml]
images:
  # Where you have pushed the image of deploy/Dockerfile.
  - {name: seaworthy, newName: registry.example/seaworthy, newTag: latest}
