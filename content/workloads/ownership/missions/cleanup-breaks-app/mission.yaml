title: { en: The cleanup that took staging down, zh: 一次清理搞垮了预发环境 }
summary:
  en: Deleting an old release broke the current one in staging. Now it is production's turn.
  zh: 在预发环境删除旧版本，结果把当前版本也弄坏了。现在轮到生产环境。
minutes: 12
difficulty: medium
cluster: { nodes: 1 }

parameters:
  app: [orders, search, ratings, payouts]
  old: { from: 11, to: 39 }
  next: { from: 41, to: 69 }
  ownedByOld: >-
    --type=merge -p '{"metadata":{"ownerReferences":[{"apiVersion":"v1","kind":"ConfigMap","name":"release-((old))","uid":"'$(kubectl get configmap release-((old)) -o jsonpath='{.metadata.uid}')'"}]}}'
  ownedByNext: >-
    --type=merge -p '{"metadata":{"ownerReferences":[{"apiVersion":"v1","kind":"ConfigMap","name":"release-((next))","uid":"'$(kubectl get configmap release-((next)) -o jsonpath='{.metadata.uid}')'"}]}}'
  owners: >-
    kubectl get deployments,services,configmaps,secrets,serviceaccounts -o custom-columns='KIND:.kind,NAME:.metadata.name,OWNERS:.metadata.ownerReferences[*].name'
manifests: |
  apiVersion: v1
  kind: Secret
  metadata: { name: ((app))-key }
  stringData: { SIGNING_KEY: example }
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: { name: ((app)) }
  spec:
    selector: { matchLabels: { app: ((app)) } }
    template:
      metadata: { labels: { app: ((app)) } }
      spec:
        containers:
        - name: ((app))
          image: ((app)):2.((next))
          envFrom: [{ secretRef: { name: ((app))-key } }]
setup:
  - kubectl create configmap release-((old))
  - kubectl create configmap release-((next))
  - kubectl expose deployment ((app)) --port=80
  - kubectl create deployment ((app))-importer --image=importer:2.((old))
  - kubectl create serviceaccount ((app))-setup
  - kubectl patch deployment ((app))-importer ((ownedByOld))
  - kubectl patch serviceaccount ((app))-setup ((ownedByOld))
  - kubectl patch deployment ((app)) ((ownedByNext))
  - kubectl patch service ((app)) ((ownedByNext))
  - kubectl patch secret ((app))-key ((ownedByNext))
settle: 5s

causes:
  - id: unchanged-object
    why:
      ask:
        - kubectl delete configmap release-((old))
        - sleep 3
        - why service/((app))
      reaches: service/((app)) .metadata.ownerReferences
    setup:
      - kubectl patch service ((app)) ((ownedByOld))
    solution:
      - ((owners))
      - kubectl patch service ((app)) ((ownedByNext))
  - id: indirect
    why:
      ask:
        - kubectl delete configmap release-((old))
        - sleep 3
        - why secret/((app))-key
      reaches: secret/((app))-key .metadata.ownerReferences
    setup:
      - >-
        kubectl patch secret ((app))-key --type=merge -p '{"metadata":{"ownerReferences":[{"apiVersion":"v1","kind":"ServiceAccount","name":"((app))-setup","uid":"'$(kubectl get serviceaccount ((app))-setup -o jsonpath='{.metadata.uid}')'"}]}}'
    solution:
      - ((owners))
      - kubectl patch secret ((app))-key ((ownedByNext))
    wrongFixes:
      - name: detach the Secret from every owner
        run:
          - kubectl patch secret ((app))-key --type=merge -p '{"metadata":{"ownerReferences":null}}'
          - kubectl delete configmap release-((old))
  - id: copied-record
    why:
      ask:
        - kubectl delete configmap release-((old))
        - sleep 3
        - why deployment/((app))
      reaches: configmap/release-((next)) .metadata.ownerReferences
    setup:
      - kubectl patch configmap release-((next)) ((ownedByOld))
    solution:
      - ((owners))
      - kubectl patch configmap release-((next)) --type=merge -p '{"metadata":{"ownerReferences":null}}'
    wrongFixes:
      - name: orphan the old release's objects
        run: [kubectl delete configmap release-((old)) --cascade=orphan]
      - name: protecting the record with a finalizer
        run:
          - kubectl patch configmap release-((next)) -p '{"metadata":{"ownerReferences":null,"finalizers":["example.com/protect"]}}'
          - kubectl delete configmap release-((old))
solution:
  - kubectl delete configmap release-((old))

traffic:
  customers: { url: ((app)) }
goals:
  - text:
      en: "`release-((old))` is gone, with the importer and the setup account"
      zh: "`release-((old))` 已删除，importer 和 setup 账号也一并清理"
    check: >-
      !found("cm", "release-((old))") && !found("deploy", "((app))-importer")
      && !found("sa", "((app))-setup") && size(pods("app=((app))-importer")) == 0
  - text: { en: "`((app))` still serves requests", zh: "`((app))` 仍能正常处理请求" }
    check: traffic.customers.ok >= 3
    for: 3s
rules:
  - text:
      en: Nothing that the current release needs is deleted
      zh: 不能删除当前版本需要的任何对象
    check: >-
      found("cm", "release-((next))") && found("deploy", "((app))")
      && found("svc", "((app))") && found("secret", "((app))-key")

wrongFixes:
  - name: just delete the old release
    run: [kubectl delete configmap release-((old))]

review:
  edition: 3
  allow:
    - {
        harm: deleted,
        object: "configmap/release-((old))|deployment/((app))-importer|serviceaccount/((app))-setup",
      }
  checks:
    - problem:
        en: An object of the current release is not owned by `release-((next))`, so uninstalling that release would leave it behind.
        zh: 当前版本有对象不属于 `release-((next))`，将来卸载这个版本时它会被遗留下来。
      check: >-
        [get("deploy", "((app))"), get("svc", "((app))"), get("secret", "((app))-key")].all(o,
        o.metadata.?ownerReferences.orValue([]).exists(r, r.uid == get("cm", "release-((next))").metadata.uid))
    - problem:
        en: An object of the current release has a second owner, which would keep it after the release is uninstalled.
        zh: 当前版本的某个对象还有别的属主，卸载这个版本后它仍会留下。
      check: >-
        [get("deploy", "((app))"), get("svc", "((app))"), get("secret", "((app))-key")].all(o,
        size(o.metadata.?ownerReferences.orValue([]).filter(r, r.name != "release-((old))")) <= 1)
