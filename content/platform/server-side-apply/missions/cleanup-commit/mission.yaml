title: { en: The commit that only deletes lines, zh: 一次只删了几行的提交 }
summary:
  en: A tidy-up of the repository caused an outage in staging. Now it has to go to production.
  zh: 一次整理仓库的提交让预发环境出了故障。现在它要上生产了。
minutes: 15
difficulty: hard
cluster: { nodes: 1 }

parameters:
  app: [checkout, invoices, loyalty, shipping]
  count: [3, 4]
  host: [pg-east, pg-west, pg-main]
  partial: '"apiVersion":"apps/v1","kind":"Deployment","metadata":{"name":"((app))"}'
  # These two commands are followed by `=` and the manager's name.
  keepReplicas: >-
    echo '{((partial)),"spec":{"replicas":((count))}}' | kubectl apply --server-side -f - --field-manager
  keepHost: >-
    echo '{((partial)),"spec":{"template":{"spec":{"containers":[{"name":"server","env":[{"name":"DB_HOST","value":"((host))"}]}]}}}}' | kubectl apply --server-side -f - --field-manager
  keepSecret: kubectl annotate secret ((app))-key gitops.reconcile/prune=disabled
files:
  commit.yaml: |
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: repository
      labels: { gitops.reconcile/sync: enabled }
    data:
      deployment.yaml: |
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: ((app))
        spec:
          selector:
            matchLabels: { app: ((app)) }
          template:
            metadata:
              labels: { app: ((app)) }
            spec:
              containers:
              - name: server
                image: ((app)):3.1
                resources: { requests: { cpu: 100m } }
                envFrom: [{ secretRef: { name: ((app))-key } }]
manifests: |
  apiVersion: rbac.authorization.k8s.io/v1
  kind: RoleBinding
  metadata: { name: gitops }
  roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: edit }
  subjects: [{ kind: ServiceAccount, name: gitops, namespace: default }]
  ---
  apiVersion: v1
  kind: ConfigMap
  metadata:
    name: repository
    labels: { gitops.reconcile/sync: enabled }
  data:
    credentials.yaml: |
      apiVersion: v1
      kind: Secret
      metadata:
        name: ((app))-key
      data: { SIGNING_KEY: ZXhhbXBsZQ== }
    deployment.yaml: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: ((app))
      spec:
        replicas: ((count))
        selector:
          matchLabels: { app: ((app)) }
        template:
          metadata:
            labels: { app: ((app)) }
          spec:
            containers:
            - name: server
              image: ((app)):3.1
              resources: { requests: { cpu: 100m } }
              envFrom: [{ secretRef: { name: ((app))-key } }]
              env: [{ name: DB_HOST }]
setup:
  - sleep 3s
  - kubectl autoscale deployment ((app)) --min=((count)) --max=8
settle: 8s

causes:
  - id: last-owner
    why:
      ask:
        - kubectl apply -f commit.yaml
        - sleep 3
        - why deployment/((app)) .spec.replicas
      reaches: was the only manager of `.spec.replicas`
    setup: [((keepHost))=database-team, ((keepSecret))]
    solution: [((keepReplicas))=handover]
    wrongFixes:
      - name: scale to the current count, to make scale an owner
        run:
          - kubectl scale deployment ((app)) --replicas=((count))
          - kubectl apply -f commit.yaml
  - id: list-item
    why:
      ask:
        - kubectl apply -f commit.yaml
        - sleep 3
        - why deployment/((app)) .env.DB_HOST
      reaches: was the only manager of
    setup:
      - ((keepReplicas))=platform-team
      - ((keepSecret))
      - kubectl set env deployment/((app)) DB_HOST=((host))
    solution: [((keepHost))=handover]
    wrongFixes:
      - name: trust the value's owner
        run: [kubectl apply -f commit.yaml]
  - id: pruned
    why:
      ask:
        - kubectl apply -f commit.yaml
        - sleep 3
        - why secret/((app))-key
      reaches: the GitOps controller pruned it
    setup: [((keepReplicas))=platform-team, ((keepHost))=database-team]
    solution: [((keepSecret))]
    wrongFixes:
      - name: give the Secret's fields a second owner
        run:
          - >-
            echo '{"apiVersion":"v1","kind":"Secret","metadata":{"name":"((app))-key"},"data":{"SIGNING_KEY":"ZXhhbXBsZQ=="}}' | kubectl apply --server-side -f -
          - kubectl apply -f commit.yaml
solution:
  - kubectl apply -f commit.yaml
wrongFixes:
  - name: prepare all three without looking
    run:
      - ((keepReplicas))=handover
      - ((keepHost))=handover-host
      - ((keepSecret))
      - kubectl apply -f commit.yaml

goals:
  - text:
      en: The repository syncs without `replicas`, `DB_HOST` and the Secret
      zh: 仓库里不再有 `replicas`、`DB_HOST` 和 Secret，且同步正常
    check: >-
      get("cm", "repository").metadata.labels["gitops.reconcile/sync"] == "enabled"
      && get("cm", "repository").data.all(file,
      !get("cm", "repository").data[file].matches("replicas|DB_HOST|SIGNING_KEY"))
      && get("cm", "repository-status").data.result == "Synced"
      && get("cm", "repository-status").data.inventory.contains("Deployment.apps/default/((app))")
      && !get("cm", "repository-status").data.inventory.contains("Secret/")
    for: 3s
  - text: { en: "((count)) pods are ready", zh: "((count)) 个 Pod 就绪" }
    check: size(readyPods("app=((app))")) >= ((count))
rules:
  - text:
      en: "`((app))` never loses replicas, its database or its key, even for a moment"
      zh: "`((app))` 的副本、数据库地址和密钥，一刻也不能少"
    check: >-
      get("deploy", "((app))").spec.replicas >= ((count)) && found("secret", "((app))-key")
      && get("deploy", "((app))").spec.template.spec.containers[0].env.exists(e,
      e.name == "DB_HOST" && e.value == "((host))")

review:
  edition: 3
  allow:
    - { harm: data, object: "configmap/repository(-status)?" }
  checks:
    - problem:
        en: "`replicas` has more owners than it needs, so a colleague's next apply of another number would conflict. To give up your share, apply a manifest without the field under the same manager's name."
        zh: "`replicas` 有多余的所有者，同事下次 apply 别的副本数就会冲突。用同一个管理者名字 apply 一份不含该字段的清单，就能放弃你的那一份。"
      check: >-
        size(get("deploy", "((app))").metadata.managedFields.filter(m,
        m.fieldsV1[?"f:spec"][?"f:replicas"].hasValue())) <= 1
    - problem:
        en: "`DB_HOST` has more owners than it needs, so the database team's next apply of another host would conflict. To give up your share, apply a manifest without the variable under the same manager's name."
        zh: "`DB_HOST` 有多余的所有者，数据库团队下次 apply 别的地址就会冲突。用同一个管理者名字 apply 一份不含该变量的清单，就能放弃你的那一份。"
      check: >-
        size(get("deploy", "((app))").metadata.managedFields.filter(m,
        m.fieldsV1[?"f:spec"][?"f:template"][?"f:spec"][?"f:containers"][?'k:{"name":"server"}']
        [?"f:env"][?'k:{"name":"DB_HOST"}'][?"."].hasValue())) <= 1
