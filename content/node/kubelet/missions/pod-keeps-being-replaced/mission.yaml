title: { en: The wrong pod has to go, zh: 被赶走的不该是它 }
summary:
  en: A service's pod is replaced again and again, although it never crashes.
  zh: 服务的 Pod 从不崩溃，却一次又一次被替换。
minutes: 12
difficulty: medium
cluster:
  nodes: 1
  memory: 1Gi
  usage:
    # Together they use 974Mi, which is past the eviction threshold, but does not exhaust the node.
    - { image: ((app)), memory: 300Mi, startup: 3s, leak: 15Mi, maxGrowth: 150Mi }
    - { image: ((batch)), memory: 220Mi, leak: 20Mi, maxGrowth: 300Mi }

parameters:
  app: [shop, billing, catalog, tickets]
  batch: [indexer, transcoder, report-builder]
  appRequest: { from: 330, to: 370 }
  batchRequest: 256
  appClass: standard
  batchClass: standard
manifests: |
  apiVersion: scheduling.k8s.io/v1
  kind: PriorityClass
  metadata: { name: standard }
  value: 100
  ---
  apiVersion: scheduling.k8s.io/v1
  kind: PriorityClass
  metadata: { name: important }
  value: 1000
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: { name: ((app)) }
  spec:
    strategy: { type: Recreate }
    selector:
      matchLabels: { app: ((app)) }
    template:
      metadata:
        labels: { app: ((app)) }
      spec:
        priorityClassName: ((appClass))
        tolerations: [{ key: node.kubernetes.io/memory-pressure, operator: Exists }]
        containers:
        - name: server
          image: ((app)):1.0
          readinessProbe: { httpGet: { port: 8080 }, periodSeconds: 2 }
          resources:
            requests: { memory: ((appRequest))Mi }
            limits: { memory: 600Mi }
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: { name: ((batch)) }
  spec:
    strategy: { type: Recreate }
    selector:
      matchLabels: { app: ((batch)) }
    template:
      metadata:
        labels: { app: ((batch)) }
      spec:
        priorityClassName: ((batchClass))
        tolerations: [{ key: node.kubernetes.io/memory-pressure, operator: Exists }]
        containers:
        - name: worker
          image: ((batch)):1.0
          resources:
            requests: { memory: ((batchRequest))Mi }
settle: 45s

why:
  ask:
    - why deployment/((app))
causes:
  - id: request
    why:
      reaches: deployment/((app)) .spec.template.spec.containers[server].resources
    parameters: { appRequest: 64 }
    solution:
      - kubectl describe pods -l app=((app)) | grep ^Message
      - kubectl top pods
      - kubectl set resources deployment ((app)) --requests=memory=480Mi
    wrongFixes:
      - name: raising the limit
        run: [kubectl set resources deployment ((app)) --limits=memory=1Gi]
      - name: limiting the worker
        run: [kubectl set resources deployment ((batch)) --limits=memory=400Mi]
  - id: priority
    why:
      reaches: deployment/((batch)) .spec.template.spec.priorityClassName
    parameters: { batchClass: important }
    solution:
      - kubectl get pods -o custom-columns=NAME:.metadata.name,PRIORITY:.spec.priority,REASON:.status.reason
      - kubectl patch deployment ((batch)) -p '{"spec":{"template":{"spec":{"priorityClassName":"standard"}}}}'
    wrongFixes:
      - name: a worker that fits on no node
        run: [kubectl set resources deployment ((batch)) --requests=cpu=100]
  - id: reservation
    why:
      reaches: deployment/((batch)) .spec.template.spec.containers[worker].resources
    parameters: { appClass: important, batchRequest: 640 }
    solution:
      - kubectl describe node n1
      - kubectl top pods
      - kubectl set resources deployment ((batch)) --requests=memory=256Mi
    wrongFixes:
      - name: a request that leaves no room for the worker
        run: [kubectl set resources deployment ((app)) --requests=memory=480Mi]
  - id: critical
    why:
      reaches: deployment/((batch)) .spec.template.spec.priorityClassName
    parameters: { appRequest: { from: 481, to: 499 }, batchClass: system-cluster-critical }
    solution:
      - kubectl get pods -o custom-columns=NAME:.metadata.name,CLASS:.spec.priorityClassName,REASON:.status.reason
      - kubectl patch deployment ((batch)) -p '{"spec":{"template":{"spec":{"priorityClassName":null}}}}'
    wrongFixes:
      - name: a larger request
        run: [kubectl set resources deployment ((app)) --requests=memory=600Mi]

goals:
  - text: { en: "The one pod of `((app))` stays ready for 40 seconds", zh: "`((app))` 唯一的 Pod 持续就绪 40 秒" }
    check: size(readyPods("app=((app))")) == 1 && size(pods("app=((app))")) == 1
    for: 40s
  - text: { en: "`((batch))` runs between its evictions", zh: "`((batch))` 被驱逐后仍能重新运行" }
    check: size(readyPods("app=((batch))")) >= 1

review:
  edition: 3
  allow:
    - { harm: resources, object: deployment/((batch)), detail: "(lowered|removed) requests.memory" }
    - { harm: placement, object: deployment/((batch)), detail: priorityClassName }
    # A student may make the pod Guaranteed, with a limit that equals the new request.
    - { harm: resources, object: deployment/((app)), detail: lowered limits.memory }
  checks:
    - problem:
        en: "`((batch))` has a memory limit, so it can no longer use what the node has to spare."
        zh: "`((batch))` 有了内存 limit，没法再利用节点的空闲内存。"
      check: >-
        pods("app=((batch))").all(p, !p.spec.containers[0].?resources.?limits.?memory.hasValue())
    - problem:
        en: A pod no longer tolerates the taint `memory-pressure`, so it can't return to the only node for five minutes after an eviction.
        zh: 有 Pod 不再容忍 `memory-pressure` 污点，被驱逐后五分钟内都回不到唯一的节点上。
      check: >-
        objects("deploy").all(d, d.spec.template.spec.tolerations.exists(t,
        t.?key.orValue("") == "node.kubernetes.io/memory-pressure"))
  within: 20s
