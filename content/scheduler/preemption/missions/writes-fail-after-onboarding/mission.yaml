title: { en: A new customer and no more writes, zh: 新客户一上线，写入全部失败 }
summary:
  en: A new customer gets servers of their own, and the service stops accepting everybody else's data.
  zh: 给新客户部署了一套专用服务，其他所有客户的数据却写不进去了。
minutes: 30
difficulty: hard
outage:
  company: Grafana Labs
  date: "2019-07-19"
  impact: { en: Hosted Prometheus down for about 30 minutes, zh: 托管的 Prometheus 中断约 30 分钟 }
cluster:
  nodes: 2
  usage:
    - { image: ingester, startup: 5s, log: [replaying the write-ahead log] }

parameters:
  customer: [acme, globex, initech]
  batch: [backfill, compactor, reindex]
  ingesterClass: ""
  high: 20000
  # Each node has room for three of these.
  large: "{ requests: { cpu: 1200m } }"
files:
  customer.yaml: |
    apiVersion: v1
    kind: Namespace
    metadata: { name: ((customer)) }
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: { name: ingester, namespace: ((customer)) }
    spec:
      replicas: 2
      selector:
        matchLabels: { app: ingester }
      template:
        metadata:
          labels: { app: ingester }
        spec:
          containers:
          - name: ingester
            image: ingester:1.0
            resources: ((large))
manifests: |
  apiVersion: scheduling.k8s.io/v1
  kind: PriorityClass
  metadata: { name: critical }
  value: 100000
  description: Reserved for the cluster's own add-ons.
  ---
  apiVersion: scheduling.k8s.io/v1
  kind: PriorityClass
  metadata: { name: high }
  value: ((high))
  description: For production's ingesters.
  ---
  apiVersion: scheduling.k8s.io/v1
  kind: PriorityClass
  metadata: { name: medium }
  value: 5000
  description: For ordinary services.
  ---
  apiVersion: scheduling.k8s.io/v1
  kind: PriorityClass
  metadata: { name: low }
  value: 100
  description: For work that can wait.
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: { name: ingester }
  spec:
    replicas: 3
    strategy:
      rollingUpdate: { maxSurge: 1, maxUnavailable: 0 }
    selector:
      matchLabels: { app: ingester }
    template:
      metadata:
        labels: { app: ingester }
      spec:
        priorityClassName: "((ingesterClass))"
        containers:
        - name: ingester
          image: ingester:1.0
          resources: ((large))
          readinessProbe:
            httpGet: { port: 80 }
            periodSeconds: 2
  ---
  apiVersion: v1
  kind: Service
  metadata: { name: ingester }
  spec:
    clusterIP: None
    selector: { app: ingester }
    ports: [{ port: 80 }]
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: { name: distributor }
  spec:
    selector:
      matchLabels: { app: distributor }
    template:
      metadata:
        labels: { app: distributor }
      spec:
        terminationGracePeriodSeconds: 2
        containers:
        - name: ring
          image: busybox
          command:
          - sh
          - -c
          - |
            while true; do
              live=$(nslookup ingester.default.svc.cluster.local | grep -c '^Name:')
              if [ $live -ge 2 ]; then touch /tmp/quorum; else rm -f /tmp/quorum; fi
              [ "$live" = "$last" ] || echo "$live live ingesters, and a write needs 2"
              last=$live
              sleep 2
            done
          readinessProbe:
            exec: { command: [cat, /tmp/quorum] }
            periodSeconds: 2
            failureThreshold: 1
        - { name: server, image: "distributor:1.0" }
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: { name: ((batch)) }
  spec:
    replicas: 3
    strategy: { type: Recreate }
    selector:
      matchLabels: { app: ((batch)) }
    template:
      metadata:
        labels: { app: ((batch)) }
      spec:
        priorityClassName: medium
        containers:
        - name: worker
          image: ((batch)):1.0
          resources: ((large))
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: { name: load-test }
  spec:
    replicas: 0
    selector:
      matchLabels: { app: load-test }
    template:
      metadata:
        labels: { app: load-test }
      spec:
        containers:
        - name: generator
          image: load-test:1.0
          resources: ((large))
setup:
  - kubectl expose deployment distributor --port=80
  - kubectl rollout status deployment/distributor --timeout=60s
  - sleep 2
trigger:
  - kubectl patch priorityclass medium -p '{"globalDefault":true}'
  - kubectl apply -f customer.yaml
settle: 12s
events:
  - when: size(readyPods("app=ingester", "((customer))")) == 2 && size(readyPods("app=ingester")) >= 3
    run: [kubectl scale deployment load-test --replicas=1]

why:
  ask: ["why $(kubectl get pods -l app=ingester --field-selector status.phase=Pending -o name | head -1)"]
  reaches: kubectl apply -f customer.yaml
causes:
  - id: no-class
    solution:
      - kubectl get pods -A -o custom-columns=NAMESPACE:.metadata.namespace,NAME:.metadata.name,PRIORITY:.spec.priority,NODE:.spec.nodeName
      - kubectl patch deployment ingester -p '{"spec":{"template":{"spec":{"priorityClassName":"high"}}}}'
    prevention:
      run:
        - kubectl patch deployment ingester -p '{"spec":{"template":{"spec":{"priorityClassName":"high"}}}}'
        - kubectl rollout status deployment/ingester --timeout=120s | tail -1
        - sleep 5
    wrongFixes:
      - name: using the class of the cluster's add-ons
        run:
          - kubectl patch deployment ((batch)) -p '{"spec":{"template":{"spec":{"priorityClassName":"low"}}}}'
          - kubectl patch deployment ingester -p '{"spec":{"template":{"spec":{"priorityClassName":"critical"}}}}'
          - kubectl set image deployment/ingester ingester=ingester:1.1
  - id: paused
    setup:
      - kubectl rollout pause deployment/ingester
      - kubectl patch deployment ingester -p '{"spec":{"template":{"spec":{"priorityClassName":"high"}}}}'
    solution:
      - kubectl get pods -l app=ingester -o custom-columns=NAME:.metadata.name,CLASS:.spec.priorityClassName
      - kubectl describe deployment ingester
      - kubectl rollout resume deployment/ingester
    prevention:
      run:
        - kubectl rollout resume deployment/ingester
        - kubectl rollout status deployment/ingester --timeout=120s | tail -1
        - sleep 5
    wrongFixes:
      - name: switching off the batch work
        run:
          - kubectl scale deployment ((batch)) --replicas=0
          - kubectl set image deployment/ingester ingester=ingester:1.1
          - kubectl rollout resume deployment/ingester
  - id: low-value
    parameters: { ingesterClass: high, high: 2000 }
    solution:
      - kubectl get priorityclasses
      - kubectl delete priorityclass high
      - kubectl create priorityclass high --value=20000
      - kubectl rollout restart deployment/ingester
    prevention:
      run:
        - kubectl delete priorityclass high
        - kubectl create priorityclass high --value=20000
        - kubectl rollout restart deployment/ingester
        - kubectl rollout status deployment/ingester --timeout=120s | tail -1
        - sleep 5
    wrongFixes:
      - name: only lowering the batch work
        run:
          - kubectl patch deployment ((batch)) -p '{"spec":{"template":{"spec":{"priorityClassName":"low"}}}}'
          - kubectl set image deployment/ingester ingester=ingester:1.1
    rightFixes:
      - name: creating the class medium again, below high
        run:
          - kubectl delete priorityclass medium
          - kubectl create priorityclass medium --value=1000 --global-default
          - kubectl patch deployment ((batch)) -p '{"spec":{"template":{"spec":{"priorityClassName":"low"}}}}'
          - kubectl delete pods -n ((customer)) --all
          - kubectl rollout restart deployment/distributor
          - kubectl rollout status deployment/ingester --timeout=120s
          - kubectl set image deployment/ingester ingester=ingester:1.1
solution:
  - kubectl patch deployment ((batch)) -p '{"spec":{"template":{"spec":{"priorityClassName":"low"}}}}'
  - kubectl rollout status deployment/ingester --timeout=120s
  - kubectl set image deployment/ingester ingester=ingester:1.1

traffic:
  writes: { url: distributor }
goals:
  - text: { en: "End the outage: five writes in a row succeed", zh: 恢复服务：连续五次写入成功 }
    check: traffic.writes.ok >= 5
  - text:
      en: "Production has three ready ingesters, and `((customer))` has two"
      zh: "生产环境有三个 ingester 就绪，`((customer))` 有两个"
    check: size(readyPods("app=ingester")) >= 3 && size(readyPods("app=ingester", "((customer))")) >= 2
  - text:
      en: "Production runs `ingester:1.1`, and the load test runs too"
      zh: "生产环境升级到 `ingester:1.1`，同时压测也在运行"
    check: >-
      pods("app=ingester").all(p, image(p) == "ingester:1.1") && size(readyPods("app=load-test")) >= 1

prevention:
  outage: traffic.writes.failed >= 3
  watch: 10s

review:
  edition: 3
  allow:
    - { harm: program, object: deployment/ingester, detail: "version ingester:1.1" }
    - { harm: deleted, object: deployment/((customer))/ingester, detail: recreated }
    - { harm: policy, object: priorityclass/high }
    - { harm: policy, object: priorityclass/(medium|low), detail: value }
    - { harm: placement, object: deployment/((batch)), detail: priorityClassName }
    - { harm: policy, object: priorityclass/.*, detail: globalDefault }
  checks:
    - problem:
        en: Production's ingesters don't outrank ordinary services, so a release can't make room for its extra pod.
        zh: 生产环境 ingester 的优先级不比普通服务高，发布时就无法为多出来的那个 Pod 腾出位置。
      check: pods("app=ingester").all(p, p.spec.priority > get("priorityclass", "medium").value)
    - problem:
        en: A workload ranks as high as the cluster's own add-ons, which can then no longer preempt it.
        zh: 有工作负载的优先级达到了集群自身插件的级别，插件就再也无法抢占它了。
      check: pods("", "*").all(p, p.metadata.namespace == "kube-system" || p.spec.priority < get("priorityclass", "critical").value)
    - problem:
        en: Another workload outranks production's ingesters, so it can preempt them again.
        zh: 有工作负载的优先级比生产环境的 ingester 还高，它们仍然可能被抢占。
      check: >-
        pods("app=ingester").all(i,
        pods("", "*").all(p, p.metadata.namespace == "kube-system" || p.spec.priority <= i.spec.priority))
    - problem:
        en: "`((batch))` ranks as high as a service that must not wait. Whichever pod is created first gets the room."
        zh: "`((batch))` 的优先级不比那些不能等的服务低，谁的 Pod 先创建，位置就归谁。"
      check: >-
        pods("app=((batch))").all(b,
        (pods("app=ingester", "((customer))") + pods("app=load-test")).all(p, b.spec.priority < p.spec.priority))
    - problem:
        en: The class for work that can wait no longer ranks below the class for ordinary services.
        zh: 可以等待的任务所用的 PriorityClass，不再低于普通服务的 PriorityClass。
      check: >-
        get("priorityclass", "low").value < get("priorityclass", "medium").value
