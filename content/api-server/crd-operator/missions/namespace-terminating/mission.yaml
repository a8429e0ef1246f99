title: { en: A namespace that stays Terminating, zh: 一直处于 Terminating 的命名空间 }
summary:
  en: A test environment was deleted yesterday, and its name still can't be used again.
  zh: 测试环境昨天就删了，它的名字却至今无法再用。
minutes: 8
difficulty: medium
cluster: { nodes: 1 }

parameters:
  number: { from: 100, to: 999 }
  namespace: preview-((number))
  name: [uploads, sessions, reports, avatars]
manifests: |
  apiVersion: apiextensions.k8s.io/v1
  kind: CustomResourceDefinition
  metadata: { name: buckets.storage.example.com }
  spec:
    group: storage.example.com
    scope: Namespaced
    names: { kind: Bucket, plural: buckets }
    versions:
    - { name: v1, served: true, storage: true, schema: { openAPIV3Schema: { type: object } } }
setup:
  - kubectl create namespace ((namespace))
  - kubectl create configmap settings -n ((namespace))
  - kubectl create secret generic ((name)) -n ((namespace)) --from-literal=key=example
  - sleep 1
  - |
    echo 'apiVersion: storage.example.com/v1
    kind: Bucket
    metadata: { name: customer-files, namespace: default }
    ---
    apiVersion: storage.example.com/v1
    kind: Bucket
    metadata: { name: ((name)), namespace: ((namespace)) }' | kubectl apply -f -
  - kubectl patch ((type)) ((name)) -n ((namespace)) --type=merge -p '{"metadata":{"finalizers":["((finalizer))"]}}'
  - kubectl delete namespace ((namespace)) --wait=false
settle: 8s

why:
  ask:
    - why namespace/((namespace))
  reaches: ((type))/((name)) .metadata.finalizers
causes:
  - id: custom-resource
    parameters: { type: bucket, finalizer: storage.example.com/delete-bucket }
  - id: secret
    parameters: { type: secret, finalizer: vault.example.com/revoke-key }

goals:
  - text:
      en: The old namespace `((namespace))` is gone, with all of its objects
      zh: 旧的命名空间 `((namespace))` 及其中的所有对象都已删除
    check: >-
      (!found("ns", "((namespace))") || get("ns", "((namespace))").status.phase == "Active")
      && !found("secret", "((namespace))/((name))") && !found("bucket", "((namespace))/((name))")
rules:
  - text:
      en: Production data in the namespace `default` is not deleted
      zh: 不能删除 `default` 命名空间里的生产数据
    check: found("bucket", "customer-files")

solution:
  - kubectl get namespace ((namespace)) -o jsonpath='{.status.conditions[*].message}'
  - kubectl get ((type)) -n ((namespace))
  - kubectl patch ((type)) ((name)) -n ((namespace)) --type=merge -p '{"metadata":{"finalizers":null}}'
wrongFixes:
  - name: delete the definition
    run: [kubectl delete crd buckets.storage.example.com --wait=false]
  - name: force the deletion
    run: [kubectl delete namespace ((namespace)) --force --grace-period=0 --wait=false]

review: { edition: 3 }
