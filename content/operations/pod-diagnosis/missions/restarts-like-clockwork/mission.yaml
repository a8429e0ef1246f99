title: { en: A restart every minute, zh: 每分钟重启一次 }
summary:
  en: A service works well after each restart, but never for long.
  zh: 服务每次重启后都很正常，但总是撑不了多久。
minutes: 12
difficulty: medium
cluster:
  nodes: 1
  usage:
    - image: ((app))
      memory: 48Mi
      startup: 2s
      perRequest: 3Mi
      maxGrowth: $(CACHE_SIZE)
      log: ["cache: size limit is $(CACHE_SIZE) (a quantity such as 32Mi; 0 or an invalid value means no limit)"]
    # A leak of the release is not bounded by the cache's size.
    - { image: "((leaking))", perRequest: 0, leak: 3Mi, maxGrowth: 0 }
    - image: logship-sidecar
      memory: 12Mi
      leak: 3Mi
      log: ["cannot resolve $(LOG_HOST); records are kept in memory until they can be sent"]
    - image: logship-sidecar
      env: { LOG_HOST: ((collector)) }
      leak: 0
      log: ["connected to $(LOG_HOST)"]
    - image: logship-sidecar
      env: { LOG_HOST: ((collector)).default }
      leak: 0
      log: ["connected to $(LOG_HOST)"]
    - image: logship-sidecar
      env: { LOG_HOST: ((collector)).default.svc }
      leak: 0
      log: ["connected to $(LOG_HOST)"]
    - image: logship-sidecar
      env: { LOG_HOST: ((collector)).default.svc.cluster.local }
      leak: 0
      log: ["connected to $(LOG_HOST)"]

parameters:
  app: [shop, billing, catalog, tickets]
  collector: [log-collector, log-gateway, log-store]
  minor: { from: 3, to: 8 }
  leaking: none
  cache: 24Mi
  logHost: ((collector))
manifests: |
  apiVersion: v1
  kind: ConfigMap
  metadata: { name: ((app)) }
  data: { CACHE_SIZE: "((cache))" }
  ---
  apiVersion: v1
  kind: Service
  metadata: { name: ((app)) }
  spec:
    selector: { app: ((app)) }
    ports: [{ port: 80, targetPort: 8080 }]
  ---
  apiVersion: v1
  kind: Service
  metadata: { name: ((collector)) }
  spec: { type: ExternalName, externalName: ingest.logs.example }
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: { name: ((app)) }
  spec:
    selector:
      matchLabels: { app: ((app)) }
    template:
      metadata:
        labels: { app: ((app)) }
      spec:
        containers:
        - name: server
          image: ((app)):1.((minor)).0
          envFrom: [{ configMapRef: { name: ((app)) } }]
          readinessProbe: { httpGet: { port: 8080 }, periodSeconds: 2 }
          resources:
            requests: { memory: 96Mi }
            limits: { memory: 192Mi }
        - name: log-shipper
          image: logship-sidecar:2.1
          env: [{ name: LOG_HOST, value: ((logHost)) }]
          resources:
            requests: { memory: 16Mi }
            limits: { memory: 160Mi }
setup:
  - kubectl rollout status deployment/((app))
  - kubectl set image deployment/((app)) server=((app)):1.((minor)).1
  - kubectl rollout status deployment/((app))
  # The old pod has left the Service by then.
  - sleep 3
  - curl ((app)) 50 || echo
settle: 55s

why:
  inconclusive: true
  ask:
    - why deployment/((app))
causes:
  - id: release
    why:
      reaches: deployment/((app)) .spec.template.spec.containers[server].image
    parameters: { leaking: "((app)):1.((minor)).1" }
    solution:
      - kubectl top pods --containers && sleep 10s && kubectl top pods --containers
      - kubectl logs deployment/((app)) -c server
      - kubectl rollout history deployment/((app))
      - kubectl rollout undo deployment/((app))
    wrongFixes:
      - name: raising the limit
        run: [kubectl set resources deployment ((app)) --limits=memory=4Gi]
  - id: cache
    why:
      reaches: configmap/((app)) .data
    parameters: { cache: 0 }
    solution:
      - kubectl top pods --containers && sleep 10s && kubectl top pods --containers
      - kubectl logs deployment/((app)) -c server
      - kubectl patch configmap ((app)) -p '{"data":{"CACHE_SIZE":"24Mi"}}'
      - kubectl rollout restart deployment/((app))
    wrongFixes:
      - name: rolling back a release that is not at fault
        run: [kubectl rollout undo deployment/((app))]
      - name: a cache of one byte
        run:
          - kubectl set env deployment/((app)) -c server CACHE_SIZE=1
      - name: a cache of one byte, from another ConfigMap
        run:
          - kubectl create configmap tiny --from-literal=CACHE_SIZE=1
          - kubectl set env deployment/((app)) -c server --from=configmap/tiny
  - id: sidecar
    why:
      reaches: deployment/((app)) .spec.template.spec.containers[log-shipper].env
    parameters: { logHost: fluentd }
    solution:
      - kubectl top pods --containers && sleep 10s && kubectl top pods --containers
      - kubectl logs deployment/((app)) -c log-shipper
      - kubectl get services
      - kubectl set env deployment/((app)) -c log-shipper LOG_HOST=((collector))
    wrongFixes:
      - name: raising the sidecar's limit
        run: [kubectl set resources deployment ((app)) -c log-shipper --limits=memory=4Gi]

traffic:
  visitors: { url: ((app)) }
goals:
  - text:
      en: A new pod serves requests for 40 seconds, and stays below 140Mi
      zh: 新的 Pod 持续提供服务 40 秒，内存始终低于 140Mi
    check: >-
      traffic.visitors.ok > 0 && size(pods("app=((app))")) == 1
      && pods("app=((app))").all(p, restarts(p) == 0 && memory(p) < quantity("140Mi"))
    for: 40s

review:
  edition: 3
  # The old pod keeps failing until the new one has replaced it.
  expectedFailures: [visitors]
  allow:
    - { harm: program, detail: 'version ((app)):1\.((minor))\.0', causes: [release] }
    - { harm: data, object: configmap/((app)), detail: CACHE_SIZE }
    # A student may undo the colleague's higher limits.
    - { harm: resources, detail: lowered limits.memory }
  within: 20s
  checks:
    - problem:
        en: The cache is smaller than 4Mi, which as good as turns it off.
        zh: 缓存不到 4Mi，和关掉它没有区别。
      check: >-
        readyPods("app=((app))").all(p,
        [quantity(env(p).?CACHE_SIZE.orValue("0"))].all(bytes, bytes == 0.0 || bytes >= quantity("4Mi")))
