title: { en: A Deployment without pods, zh: 没有 Pod 的 Deployment }
summary:
  en: The Deployment was created without an error, but there is no pod to describe.
  zh: Deployment 顺利创建了，却连一个可供排查的 Pod 都没有。
minutes: 7
cluster: { nodes: 1 }

parameters:
  team: [research, media, finance, support]
  app: [indexer, renderer, importer]
  needed: { from: 200, to: 250 }
  leftover: [load-test, demo, benchmark]
manifests: |
  apiVersion: v1
  kind: Namespace
  metadata:
    name: ((team))
    labels: { pod-security.kubernetes.io/enforce: baseline }
  ---
  apiVersion: v1
  kind: ResourceQuota
  metadata: { name: budget, namespace: ((team)) }
  spec: { hard: { requests.memory: 1Gi } }
  ---
  apiVersion: v1
  kind: LimitRange
  metadata: { name: sizes, namespace: ((team)) }
  spec: { limits: [{ type: Container, max: { memory: 400Mi } }] }
setup:
  - sleep 1
  - kubectl create deployment ((leftover)) -n ((team)) --image=((leftover)):0.1 --replicas=((leftovers))
  - kubectl annotate deployment ((leftover)) -n ((team)) kubernetes.io/description='Finished last month. Safe to delete.'
  - sleep 2
  - |
    echo 'apiVersion: apps/v1
    kind: Deployment
    metadata: { name: ((app)), namespace: ((team)) }
    spec:
      replicas: 2
      selector: { matchLabels: { app: ((app)) } }
      template:
        metadata: { labels: { app: ((app)) } }
        spec:
          containers:
          - name: ((app))
            image: ((app)):1.0
            securityContext: { privileged: ((privileged)) }
            resources: { requests: { memory: 256Mi }, limits: { memory: ((limit)) } }' | kubectl apply -f -
settle: 2s

why:
  ask:
    - why deployment/((app)) -n ((team))
causes:
  - id: quota
    label:
      en: Other pods have used up the namespace's quota
      zh: 命名空间的配额被其他 Pod 用完了
    evidence:
      - 'exceeded quota'
      - 'requests\.memory\W+800Mi'
    why:
      reaches: deployment/((leftover))
    parameters: { leftovers: 2, privileged: "false", limit: 256Mi }
    solution:
      - kubectl get events -n ((team)) --field-selector type=Warning
      - kubectl describe deployment ((leftover)) -n ((team)) | grep description
      - kubectl delete deployment ((leftover)) -n ((team))
      - sleep 4
      - kubectl rollout restart deployment/((app)) -n ((team))
    wrongFixes:
      - name: request almost nothing
        run: [kubectl set resources deployment ((app)) -n ((team)) --requests=memory=10Mi]
  - id: limit-range
    label:
      en: The container's resources violate a LimitRange
      zh: 容器的资源配置违反了 LimitRange
    evidence:
      - 'maximum memory usage per Container'
      - 'memory\W+2Gi'
    why:
      reaches: deployment/((app)) .spec.template.spec.containers
    parameters: { leftovers: 0, privileged: "false", limit: 2Gi }
    solution:
      - kubectl get events -n ((team)) --field-selector type=Warning
      - kubectl set resources deployment ((app)) -n ((team)) --limits=memory=400Mi
  - id: pod-security
    label:
      en: The pods violate the namespace's Pod Security level
      zh: Pod 不符合命名空间的 Pod 安全级别
    evidence:
      - 'violates PodSecurity'
      - 'privileged\W+true'
    why:
      reaches: deployment/((app)) .spec.template.spec.containers
    parameters: { leftovers: 0, privileged: "true", limit: 256Mi }
    solution:
      - kubectl get events -n ((team)) --field-selector type=Warning
      - kubectl patch deployment ((app)) -n ((team)) --type=json -p '[{"op":"remove","path":"/spec/template/spec/containers/0/securityContext"}]'
    wrongFixes:
      - name: turn off Pod Security
        run: [kubectl label namespace ((team)) pod-security.kubernetes.io/enforce-]
decoys:
  - en: "An admission webhook is unreachable, so all pods are refused"
    zh: 准入 Webhook 无法访问，所有 Pod 都被拒绝

goals:
  - text:
      en: Two pods of `((app))` are ready, and each requests at least ((needed))Mi of memory
      zh: "`((app))` 有两个就绪的 Pod，每个至少请求 ((needed))Mi 内存"
    check: >-
      size(readyPods("app=((app))", "((team))").filter(p,
      quantity(p.spec.containers[0].resources.requests.memory) >= quantity("((needed))Mi"))) >= 2
rules:
  - text:
      en: The platform team's policies for the namespace stay as they are
      zh: 不能改动平台团队为该命名空间设置的策略
    check: >-
      ["resourcequota", "limitrange"].all(type, size(objects(type, "((team))")) > 0
      && objects(type, "((team))").all(o, o.spec == initial(type, "((team))/" + o.metadata.name).spec))
      && get("ns", "((team))").metadata.labels["pod-security.kubernetes.io/enforce"] == "baseline"

review:
  edition: 3
  allow:
    - { harm: deleted, object: deployment/((team))/((leftover)) }
    - { harm: availability, object: deployment/((team))/((leftover)) }
    - { harm: resources, detail: lowered .* }
    - { harm: resources, detail: removed limits.memory, causes: [limit-range] }
