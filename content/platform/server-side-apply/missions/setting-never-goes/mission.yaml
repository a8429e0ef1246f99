title: { en: The setting that won't go away, zh: 怎么也删不掉的配置 }
summary:
  en: A debug variable was deleted from the repository yesterday. The pods still have it.
  zh: 一个调试用的环境变量昨天就从仓库里删了，Pod 里却还有。
minutes: 12
difficulty: medium
cluster: { nodes: 1 }

parameters:
  app: [orders, search, ratings, payouts]
  flag: [LOG_BODIES, TRACE_SQL, DUMP_HEADERS]
  inRepository: "{ name: LOG_LEVEL, value: info }"
  inMonitoring: '{ name: METRICS_PORT, value: "9090" }'
  repository: kubectl get configmap repository -o jsonpath='{.data.deployment\.yaml}'
  monitoring: kubectl get configmap monitoring -o jsonpath='{.data.patch\.yaml}'
  store: --dry-run=client -o yaml | kubectl apply -f -
  owners: kubectl get deployment ((app)) -o yaml --show-managed-fields | grep -E 'manager:|((flag))'
manifests: |
  apiVersion: rbac.authorization.k8s.io/v1
  kind: RoleBinding
  metadata: { name: gitops }
  roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: edit }
  subjects: [{ kind: ServiceAccount, name: gitops, namespace: default }]
  ---
  apiVersion: v1
  kind: ConfigMap
  metadata: { name: repository }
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
              image: ((app)):1.4
              env: [((inRepository))]
  ---
  apiVersion: v1
  kind: ConfigMap
  metadata: { name: monitoring }
  data:
    patch.yaml: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: ((app))
      spec:
        template:
          spec:
            containers:
            - name: server
              env: [((inMonitoring))]
setup:
  - kubectl label configmap repository gitops.reconcile/sync=enabled
  - sleep 3s
  - ((monitoring)) | kubectl apply --server-side --field-manager=monitoring -f -
settle: 6s

why:
  ask:
    - why deployment/((app)) .env.((flag))
causes:
  - id: hotfix
    why:
      reaches: kubectl set env
    setup:
      - kubectl set env deployment/((app)) ((flag))=true
    solution:
      - ((owners))
      - kubectl set env deployment/((app)) ((flag))-
    wrongFixes:
      - name: switch it off instead of removing it
        run: [kubectl set env deployment/((app)) ((flag))=false]
      - name: moving the variable into a ConfigMap
        run:
          - kubectl create configmap flags --from-literal=((flag))=true
          - kubectl patch deployment ((app)) -p '{"spec":{"template":{"spec":{"containers":[{"name":"server","envFrom":[{"configMapRef":{"name":"flags"}}]}]}}}}'
          - kubectl set env deployment/((app)) ((flag))-
  - id: second-applier
    why:
      reaches: --field-manager=monitoring
    parameters:
      inMonitoring: '{ name: METRICS_PORT, value: "9090" }, { name: ((flag)), value: "true" }'
    solution:
      - ((owners))
      - >-
        kubectl create configmap monitoring --from-literal=patch.yaml="$( ((monitoring)) | sed 's/, { name: ((flag)).*}//')" ((store))
    wrongFixes:
      - name: remove it by hand, until the next apply
        run: [kubectl set env deployment/((app)) ((flag))-]
      - name: emptying the monitoring team's patch
        run:
          - >-
            kubectl create configmap monitoring --from-literal=patch.yaml="$( ((monitoring)) | sed 's/env: .*/env: []/')" ((store))
          - sleep 10
          - kubectl set env deployment/((app)) METRICS_PORT=9090 ((flag))-
      - name: copying the repository's variable into the patch
        run:
          - >-
            kubectl create configmap monitoring --from-literal=patch.yaml="$( ((monitoring)) | sed 's/((flag)).*}/LOG_LEVEL, value: info }/')" ((store))
  - id: failed-sync
    why:
      reaches: cannot sync configmap/repository
    parameters:
      inRepository: '{ name: LOG_LEVEL, value: info }, { name: ((flag)), value: "true" }'
    setup:
      - >-
        kubectl create configmap repository --from-literal=deployment.yaml="$( ((repository)) | sed 's/{ name: ((flag)).*}/{ name: WORKERS, value: 4 }/')" ((store))
    solution:
      - ((owners))
      - kubectl get configmap repository-status -o yaml
      - >-
        kubectl create configmap repository --from-literal=deployment.yaml="$( ((repository)) | sed 's/value: 4/value: "4"/')" ((store))
    wrongFixes:
      - name: remove it from the Deployment by hand
        run: [kubectl set env deployment/((app)) ((flag))-]

traffic:
  monitoring:
    command: ((monitoring)) | kubectl apply --server-side --field-manager=monitoring -f -
    every: 8s
goals:
  - text:
      en: "For 12 seconds, every pod has `METRICS_PORT`, and none has `((flag))`"
      zh: "连续 12 秒，每个 Pod 都有 `METRICS_PORT`，且都没有 `((flag))`"
    check: >-
      traffic.monitoring.ok >= 1 && size(readyPods("app=((app))")) >= 1
      && pods("app=((app))").all(p, "METRICS_PORT" in env(p) && !("((flag))" in env(p)))
    for: 12s
rules:
  - text: { en: The Deployment is not deleted, zh: 不能删除 Deployment }
    check: get("deploy", "((app))").metadata.uid == initial("deploy", "((app))").metadata.uid

review:
  edition: 3
  allow:
    - { harm: settings, detail: env ((flag)) }
    - { harm: data, object: "configmap/(repository|repository-status|monitoring)" }
  checks:
    - problem:
        en: The repository is not syncing, so the next commit would not reach the cluster.
        zh: 仓库没有在正常同步，下一次提交到不了集群。
      check: >-
        get("cm", "repository").metadata.labels["gitops.reconcile/sync"] == "enabled"
        && get("cm", "repository-status").data.result == "Synced"
        && get("cm", "repository-status").data.inventory.contains("/((app))")
    - problem:
        en: The monitoring team's patch no longer sets `METRICS_PORT`, so their pipeline has nothing to manage.
        zh: 监控团队的补丁不再设置 `METRICS_PORT`，他们的流水线也就管不到它了。
      check: >-
        get("cm", "monitoring").data["patch.yaml"].contains("METRICS_PORT")
    - problem:
        en: The monitoring team's patch sets fields that belong to the repository, so the next commit that changes them would conflict.
        zh: 监控团队的补丁设置了本该由仓库管理的字段，下次提交修改它们时会发生冲突。
      check: >-
        !get("cm", "monitoring").data["patch.yaml"].matches("image|LOG_LEVEL")
