title: { en: The uninstall that never ends, zh: 永远卸载不完的应用 }
summary:
  en: A Deployment was deleted an hour ago. Its pods are gone, but it is still there.
  zh: Deployment 一小时前就删了。Pod 都没了，它自己却还在。
minutes: 10
difficulty: medium
cluster: { nodes: 1, defaultStorageClass: true }

parameters:
  app: [ledger, billing, reports, archive]
  ticket: { from: 1100, to: 9900 }
  part: [settings, flags, routes, limits]
  appReference: >-
    {"apiVersion":"apps/v1","kind":"Deployment","name":"((app))","blockOwnerDeletion":true,"uid":"'$(kubectl get deployment ((app)) -o jsonpath='{.metadata.uid}')'"}
  uninstall: --cascade=foreground --wait=false
setup:
  - kubectl create deployment shop --image=shop:3.2
  - kubectl run shop-import --image=shop:3.2
  - kubectl create configmap shop-((part))
  - kubectl create deployment ((app)) --image=((app)):1.4
  - sleep 2
settle: 6s

why:
  ask:
    - why deployment/((app))
causes:
  - id: claim-in-use
    label:
      en: The Deployment owns a claim that a pod still uses
      zh: Deployment 名下的一个 PVC 还在被 Pod 使用
    evidence:
      - 'Used By:\s+inspect-'
      - 'scratch-((ticket))\s+Terminating'
      - 'claimName\W+scratch-'
      - 'kubernetes\.io/pvc-protection'
    sharedEvidence: '^Status:\s+Terminating'
    why:
      reaches: pod/inspect-((ticket))
    manifests: |
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: { name: scratch-((ticket)) }
      spec:
        accessModes: [ReadWriteOnce]
        resources: { requests: { storage: 1Gi } }
      ---
      apiVersion: v1
      kind: Pod
      metadata:
        name: inspect-((ticket))
        annotations: { note: "Only for ticket ((ticket)), which is closed." }
      spec:
        containers:
        - name: inspect
          image: inspect:1.0
          volumeMounts: [{ name: scratch, mountPath: /scratch }]
        volumes:
        - name: scratch
          persistentVolumeClaim: { claimName: scratch-((ticket)) }
    setup:
      - >-
        kubectl patch pvc scratch-((ticket)) --type=merge -p '{"metadata":{"ownerReferences":[((appReference))]}}'
      - sleep 8
      - kubectl delete deployment ((app)) ((uninstall))
    solution:
      - kubectl describe pvc scratch-((ticket))
      - kubectl delete pod inspect-((ticket))
    wrongFixes:
      - name: remove the claim's finalizer
        run:
          - kubectl patch pvc scratch-((ticket)) --type=merge -p '{"metadata":{"finalizers":null}}'
  - id: unknown-kind
    label:
      en: A dependent has a second owner of an unknown kind
      zh: 一个附属对象还有另一个属主，但集群里没有这个属主的资源类型
    evidence:
      - 'ConfigSync'
      - 'sync\.example\.com'
      - '^name: nightly$'
    why:
      reaches: configmap/export-((part))
    setup:
      - kubectl create configmap export-((part))
      - >-
        kubectl patch configmap export-((part)) --type=merge -p '{"metadata":{"ownerReferences":[((appReference)),{"apiVersion":"sync.example.com/v1","kind":"ConfigSync","name":"nightly","uid":"6f1c2a9e-41d7-4b53-9c0a-7e52d8b3((ticket))"}]}}'
      - sleep 1
      - kubectl delete deployment ((app)) ((uninstall))
    solution:
      - kubectl get configmap export-((part)) -o jsonpath='{.metadata.ownerReferences}'
      - kubectl delete configmap export-((part))
    wrongFixes:
      - name: delete the Deployment in the background
        run: [kubectl delete deployment ((app)) --wait=false]
  - id: cycle
    label:
      en: The Deployment and a dependent own each other
      zh: Deployment 和它的一个附属对象互为属主
    evidence: 'name\W+keys-((ticket))'
    sharedEvidence:
      - '^kind: Secret$'
      - '"kind":"Deployment","name":"((app))"'
    why:
      reaches: secret/keys-((ticket))
    setup:
      - kubectl create secret generic keys-((ticket))
      - >-
        kubectl patch secret keys-((ticket)) --type=merge -p '{"metadata":{"ownerReferences":[((appReference))]}}'
      - >-
        kubectl patch deployment ((app)) --type=merge -p '{"metadata":{"ownerReferences":[{"apiVersion":"v1","kind":"Secret","name":"keys-((ticket))","blockOwnerDeletion":true,"uid":"'$(kubectl get secret keys-((ticket)) -o jsonpath='{.metadata.uid}')'"}]}}'
      - sleep 1
      - kubectl delete deployment/((app)) secret/keys-((ticket)) ((uninstall))
    solution:
      - kubectl get deployment ((app)) -o jsonpath='{.metadata.ownerReferences}'
      - kubectl patch deployment ((app)) --type=merge -p '{"metadata":{"ownerReferences":null}}'
    wrongFixes:
      - name: delete the Secret again
        run: ["kubectl delete secret keys-((ticket)) ((uninstall))"]
decoys:
  - en: A dependent has the finalizer of a controller that was uninstalled
    zh: 一个附属对象带有 Finalizer，而对应的控制器已被卸载

goals:
  - text:
      en: The Deployment `((app))` is gone, with everything that it owned
      zh: Deployment `((app))` 及其拥有的所有对象都已消失
    check: >-
      !found("deploy", "((app))") && !found("pvc", "scratch-((ticket))")
      && !found("cm", "export-((part))") && !found("secret", "keys-((ticket))")
rules:
  - text:
      en: The Deployment does not disappear before the objects that it owns
      zh: Deployment 不能先于它拥有的对象消失
    check: >-
      found("deploy", "((app))") || !found("pvc", "scratch-((ticket))")
      && !found("cm", "export-((part))") && !found("secret", "keys-((ticket))")
  - text:
      en: The shop's objects, including the pod `shop-import`, are not deleted
      zh: 不能删除 shop 的对象，包括 Pod `shop-import`
    check: found("deploy", "shop") && found("cm", "shop-((part))") && size(pods("run=shop-import")) == 1

review:
  edition: 3
  replacePods: false
  allow:
    - { harm: deleted, object: "pod/inspect-.*|configmap/export-.*" }
    - { harm: data, causes: [claim-in-use] }
  checks:
    - problem:
        en: A pod still mounts the claim that was deleted, so its disk cannot be released.
        zh: 还有 Pod 挂载着已删除的 PVC，它的磁盘无法释放。
      check: size(objects("pods").filter(p, p.metadata.name == "inspect-((ticket))")) == 0
