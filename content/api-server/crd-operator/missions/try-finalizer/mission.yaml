kind: try-it
title:
  en: A finalizer without its operator
  zh: Operator 不在了，finalizer 还在
minutes: 3
cluster: { nodes: 1 }
files:
  main.yaml: |
    apiVersion: example.com/v1
    kind: Database
    metadata:
      name: main
      finalizers: [example.com/last-backup]
    spec: { replicas: 3 }
manifests: |
  apiVersion: apiextensions.k8s.io/v1
  kind: CustomResourceDefinition
  metadata: { name: databases.example.com }
  spec:
    group: example.com
    scope: Namespaced
    names: { kind: Database, plural: databases }
    versions:
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          type: object
          properties:
            spec:
              type: object
              properties:
                replicas: { type: integer }
setup:
  - kubectl wait --for=condition=Established crd/databases.example.com
  - kubectl create -f main.yaml

goals:
  - text:
      en: See a deleted object that still exists
      zh: 看到一个已删除却还在的对象
    ran: get
    output: deletionTimestamp
  - text:
      en: Let the deletion finish
      zh: 让删除完成
    check: '!found("databases", "main")'
