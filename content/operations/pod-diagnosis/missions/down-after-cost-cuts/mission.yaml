title: { en: Down after the cost cuts, zh: 降本之后，服务挂了 }
summary:
  en: Since its resources were trimmed, a service keeps restarting.
  zh: 资源配置被削减之后，服务不停重启。
minutes: 12
difficulty: medium
cluster:
  nodes: 1
  usage:
    - image: ((app))
      memory: 90Mi
      startup: 4s
      peak: ((peak))Mi
      leak: 40Mi
      maxGrowth: $(HEAP_SIZE)
      log:
        - "heap: grows to $(HEAP_SIZE) before it is collected (a quantity of at least 64Mi; an invalid value means no limit)"
        - building the search index
    - { image: schema-migration, memory: ((migration))Mi }

parameters:
  app: [shop, billing, catalog, tickets]
  peak: { from: 280, to: 360 }
  migration: { from: 140, to: 220 }
  heap: 96Mi
  memory: 400Mi
  cpu: 1
  initMemory: 256Mi
manifests: |
  apiVersion: v1
  kind: LimitRange
  metadata: { name: budget }
  spec: { limits: [{ type: Container, max: { memory: 512Mi } }] }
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
        initContainers:
        - name: migrate
          image: schema-migration:1.0
          command: [sh, -c, "echo reading the tables; sleep 2; echo the schema is up to date"]
          resources:
            requests: { memory: 64Mi }
            limits: { memory: ((initMemory)) }
        containers:
        - name: server
          image: ((app)):2.0
          env: [{ name: HEAP_SIZE, value: ((heap)) }]
          readinessProbe: { httpGet: { port: 8080 }, periodSeconds: 2 }
          livenessProbe: { httpGet: { port: 8080 }, initialDelaySeconds: 10, periodSeconds: 3 }
          resources:
            requests: { cpu: 50m, memory: 192Mi }
            limits: { cpu: ((cpu)), memory: ((memory)) }
settle: 30s

why:
  ask:
    - why deployment/((app))
causes:
  - id: peak
    why:
      reaches: deployment/((app)) .spec.template.spec.containers[server].resources
    parameters: { memory: 224Mi }
    solution:
      - kubectl describe pods -l app=((app))
      - kubectl logs deployment/((app)) --previous
      - kubectl set resources deployment ((app)) -c server --limits=memory=400Mi
    wrongFixes:
      - name: raising every limit
        run: ["kubectl set resources deployment ((app)) --limits=memory=512Mi,cpu=2"]
  - id: init
    why:
      inconclusive: true
      reaches: deployment/((app)) .spec.template.spec.initContainers[migrate]
    parameters: { initMemory: 96Mi }
    solution:
      - kubectl describe pods -l app=((app))
      - >-
        kubectl patch deployment ((app))
        -p '{"spec":{"template":{"spec":{"initContainers":[{"name":"migrate","resources":{"limits":{"memory":"256Mi"}}}]}}}}'
  - id: heap
    why:
      inconclusive: true
      reaches: deployment/((app)) .spec.template.spec.containers[server].env
    parameters: { heap: 1Gi }
    solution:
      - kubectl describe pods -l app=((app))
      - kubectl logs deployment/((app)) --previous
      - kubectl set env deployment/((app)) -c server HEAP_SIZE=256Mi
    wrongFixes:
      - name: the highest limit that the namespace allows
        run: [kubectl set resources deployment ((app)) -c server --limits=memory=512Mi]
    rightFixes:
      - name: taking the size from a ConfigMap
        run:
          - kubectl create configmap heap --from-literal=HEAP_SIZE=256Mi
          - kubectl set env deployment/((app)) -c server --from=configmap/heap
  - id: cpu
    why:
      reaches: deployment/((app)) .spec.template.spec.containers[server].resources
    parameters: { cpu: 100m }
    solution:
      - kubectl describe pods -l app=((app))
      - kubectl top pods
      - kubectl set resources deployment ((app)) -c server --limits=cpu=1
    wrongFixes:
      - name: more memory
        run: [kubectl set resources deployment ((app)) -c server --limits=memory=512Mi]
    rightFixes:
      - name: a request that equals the new limit
        run:
          - kubectl set resources deployment ((app)) -c server --requests=cpu=1 --limits=cpu=1

goals:
  - text: { en: The pod stays ready for 20 seconds, zh: Pod 持续就绪 20 秒 }
    check: size(readyPods("app=((app))")) >= 1
    for: 20s

review:
  edition: 3
  needs:
    # The server uses a whole CPU while it starts.
    deployment/((app)): { cpu: 1 }
  checks:
    - problem:
        en: More than one limit has changed. Put back those that were not the problem.
        zh: 改动的 limit 不止一个。请把与故障无关的改回去。
      check: >-
        [get("deploy", "((app))").spec.template.spec].all(s, size([
        quantity(s.containers[0].resources.?limits.?memory.orValue("0")) == quantity("((memory))"),
        quantity(s.containers[0].resources.?limits.?cpu.orValue("0")) == quantity("((cpu))"),
        quantity(s.initContainers[0].resources.?limits.?memory.orValue("0")) == quantity("((initMemory))")
        ].filter(same, !same)) <= 1)
    - problem:
        en: "`HEAP_SIZE` is below the 64Mi that the program needs under load. Mind the unit: `256m` is a fraction of a byte."
        zh: "`HEAP_SIZE` 低于程序在负载下所需的 64Mi。注意单位：`256m` 还不到一个字节。"
      check: >-
        readyPods("app=((app))").all(p, quantity(env(p).HEAP_SIZE) >= quantity("64Mi"))
  within: 70s
