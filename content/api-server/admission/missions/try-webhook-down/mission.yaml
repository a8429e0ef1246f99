kind: try-it
title:
  en: A webhook that doesn't answer
  zh: 没有响应的 webhook
minutes: 3
cluster: { nodes: 1 }
files:
  webhook.yaml: |
    apiVersion: admissionregistration.k8s.io/v1
    kind: ValidatingWebhookConfiguration
    metadata: { name: policy }
    webhooks:
    - name: policy.example.com
      clientConfig:
        service: { namespace: default, name: policy }
      rules:
      - { apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods] }
      failurePolicy: Fail
      timeoutSeconds: 2
      sideEffects: None
      admissionReviewVersions: [v1]
setup:
  - kubectl run old --image=web:1
settle: 3s
expectedErrors: [failed calling webhook]

goals:
  - text:
      en: Have a pod refused
      zh: 看到 Pod 被拒绝
    ran: run
    output: failed calling webhook
  - text:
      en: Create the pod although the webhook is down
      zh: 在 webhook 不可用时创建 Pod
    ran: run
    output: created
