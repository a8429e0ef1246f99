title: { en: The setting that disappears, zh: 存不进去的配置项 }
summary:
  en: A custom resource is applied without an error, but one of its fields is never stored.
  zh: 自定义资源应用时没有报错，其中一个字段却怎么也存不进去。
minutes: 12
difficulty: hard
cluster: { nodes: 1 }

parameters:
  field: [retentionDays, keepDays, expireAfterDays]
  days: { from: 31, to: 120 }
  name: [orders, ledger, customers]
files:
  plan.yaml: |
    apiVersion: backup.example.com/v1
    kind: BackupPlan
    metadata:
      name: ((name))
    spec:
      schedule: "0 3 * * *"
      ((field)): ((days))
manifests: |
  apiVersion: apiextensions.k8s.io/v1
  kind: CustomResourceDefinition
  metadata: { name: backupplans.backup.example.com }
  spec:
    group: backup.example.com
    scope: Namespaced
    names: { kind: BackupPlan, plural: backupplans }
    versions:
    - name: v1
      served: true
      storage: false
      schema:
        openAPIV3Schema:
          type: object
          properties:
            spec: { type: object, properties: { schedule: { type: string }, ((field)): { type: integer } } }
    - name: v1beta1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          type: object
          properties:
            spec: { type: object, properties: { schedule: { type: string }, ((field)): { type: integer } } }
setup:
  - kubectl patch crd backupplans.backup.example.com --type=json -p '[{"op":"remove","path":"/spec/versions/((version))/schema/openAPIV3Schema/properties/spec/properties/((field))"}]'
  - sleep 2
  - kubectl apply -f plan.yaml --validate=false

why:
  ask:
    - why backupplan/((name)) .spec.((field))
  reaches: kubectl patch crd
causes:
  - id: served-schema
    parameters: { version: 0 }
  - id: storage-schema
    parameters: { version: 1 }

traffic:
  wrongType:
    command: >-
      kubectl patch backupplan ((name)) --type=merge -p '{"spec":{"((field))":"forever"}}' --dry-run=server
      || echo refused
    expect: ^refused
goals:
  - text:
      en: The plan `((name))` is stored with `((field))` set to ((days))
      zh: 备份计划 `((name))` 成功保存，且 `((field))` 为 ((days))
    check: get("backupplan", "((name))").spec["((field))"] == ((days))
  - text:
      en: The API server refuses `((field))` unless it is a number
      zh: API Server 会拒绝不是数字的 `((field))`
    check: traffic.wrongType.ok >= 2
rules:
  - text:
      en: The existing plan is not deleted
      zh: 不能删除现有的备份计划
    check: get("backupplan", "((name))").metadata.uid == initial("backupplan", "((name))").metadata.uid

solution:
  - kubectl apply -f plan.yaml --validate=false
  - kubectl get backupplan ((name)) -o jsonpath='{.spec}'
  - kubectl get crd backupplans.backup.example.com -o jsonpath='{.spec.versions}'
  - kubectl patch crd backupplans.backup.example.com --type=json -p '[{"op":"add","path":"/spec/versions/((version))/schema/openAPIV3Schema/properties/spec/properties/((field))","value":{"type":"integer"}}]'
  - sleep 2
  - kubectl apply -f plan.yaml
wrongFixes:
  - name: keep all unknown fields
    run:
      - kubectl patch crd backupplans.backup.example.com --type=json -p '[{"op":"replace","path":"/spec/versions/0/schema/openAPIV3Schema/properties/spec","value":{"type":"object","x-kubernetes-preserve-unknown-fields":true}},{"op":"replace","path":"/spec/versions/1/schema/openAPIV3Schema/properties/spec","value":{"type":"object","x-kubernetes-preserve-unknown-fields":true}}]'
      - sleep 2
      - kubectl apply -f plan.yaml

review:
  edition: 3
  allow:
    - { harm: policy, detail: 'spec\.versions\.\d\.(storage|.*\.properties\.spec\.properties\.((field))(\..*)?)' }
  checks:
    - problem:
        en: The schema's default changes how long every other plan keeps its backups.
        zh: schema 里的默认值会改变其他所有备份计划的保留时间。
      check: >-
        get("crd", "backupplans.backup.example.com").spec.versions.all(v,
        v.schema.openAPIV3Schema.properties.spec.?properties[?"((field))"][?"default"].orValue(7) == 7)
  tomorrow:
    - text: { en: The pipeline applies the plan again, zh: 流水线再次应用备份计划 }
      run: [kubectl apply -f plan.yaml --validate=false]
    - text: { en: The team changes the number of days, zh: 团队修改保留天数 }
      run:
        - kubectl patch backupplan ((name)) --type=merge -p '{"spec":{"((field))":14}}' --dry-run=server -o jsonpath='{.spec}' | grep ':14'
