# Reconcile on Kubernetes 1.30 or newer. docs/scaling.md has the steps.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: reconcile
resources:
  - namespace.yaml
  - web.yaml
  - grader.yaml
  - restore.yaml
  - ingress.yaml
  - network-policy.yaml
# A volume for backups, and one every night. It needs storage that several nodes can mount.
# components: [backups]
images:
  - name: reconcile
    newName: registry.example.org/reconcile
    newTag: 2.0.0
configMapGenerator:
  - name: settings
    literals:
      - NEXTAUTH_URL=https://learn.example.org
      - TRUST_PROXY=1
