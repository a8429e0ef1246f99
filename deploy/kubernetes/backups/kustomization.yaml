# A volume for backups from /admin and BACKUP_SCHEDULE. Turn it on in ../kustomization.yaml.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources:
  - claim.yaml
patches:
  - target: { kind: Deployment, name: web|restore }
    path: mount.yaml
configMapGenerator:
  - name: settings
    behavior: merge
    literals:
      - BACKUP_DIR=/backups
      - BACKUP_SCHEDULE=0 3 * * *
