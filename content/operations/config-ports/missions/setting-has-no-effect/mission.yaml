title: { en: The new setting has no effect, zh: 改了配置却不生效 }
summary:
  en: The ConfigMap was changed and the pods were restarted, but they use the old value.
  zh: ConfigMap 改了，Pod 也重启了，用的却还是旧值。
minutes: 8
difficulty: easy
cluster: { nodes: 1 }

parameters:
  app: [shop, billing, catalog, tickets]
  setting: [POOL_SIZE, BATCH_SIZE, WORKER_COUNT]
  old: { from: 4, to: 12 }
  new: { from: 32, to: 96 }
  key: ((setting))
  sources: "[{ configMapRef: { name: defaults } }, { configMapRef: { name: ((app)) } }]"
  env: "[{ name: TZ, value: UTC }]"
manifests: |
  apiVersion: v1
  kind: ConfigMap
  metadata: { name: defaults }
  data: { ((setting)): "((old))", LOG_FORMAT: json }
  ---
  apiVersion: v1
  kind: ConfigMap
  metadata: { name: ((app)) }
  data: { ((key)): "((new))", CURRENCY: EUR }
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
          image: ((app)):1.0
          envFrom: ((sources))
          env: ((env))
settle: 3s

why:
  ask:
    - why deployment/((app)) .env.((setting))
causes:
  - id: env-wins
    label:
      en: A value in the container's `env` overrides the ConfigMap
      zh: 容器 `env` 里写死的值覆盖了 ConfigMap
    evidence:
      - '^((setting)):\s\s+((old))$'
      - 'name\W+((setting))("|$)'
      - '^value: "((old))"$'
    why:
      reaches: deployment/((app)) .spec.template.spec.containers[server].env[((setting))]
    parameters:
      env: '[{ name: TZ, value: UTC }, { name: ((setting)), value: "((old))" }]'
    solution:
      - kubectl describe deployment ((app))
      - kubectl set env deployment/((app)) ((setting))-
  - id: order
    label:
      en: "Another ConfigMap comes later in `envFrom`, and overrides it"
      zh: 另一个 ConfigMap 在 `envFrom` 里排在后面，覆盖了它
    evidence:
      - 'Variables from:\s+((app))\s'
      - '"name":"((app))"\}\},\{"configMapRef"'
    sharedEvidence:
      - '^defaults\s+ConfigMap'
      - '^name: defaults$'
      - '^((setting)): "((old))"$'
    why:
      reaches: deployment/((app)) .spec.template.spec.containers[server].envFrom
    parameters:
      sources: "[{ configMapRef: { name: ((app)) } }, { configMapRef: { name: defaults } }]"
    solution:
      - kubectl describe deployment ((app))
      - kubectl describe configmap defaults
      - kubectl patch deployment ((app)) --type=json -p '[{"op":"move","from":"/spec/template/spec/containers/0/envFrom/1","path":"/spec/template/spec/containers/0/envFrom/0"}]'
    rightFixes:
      - name: importing the ConfigMap again under a prefix, and referring to that
        run:
          - kubectl patch deployment ((app)) --type=json -p '[{"op":"add","path":"/spec/template/spec/containers/0/envFrom/-","value":{"prefix":"OWN_","configMapRef":{"name":"((app))"}}}]'
          - kubectl set env deployment/((app)) '((setting))=$(OWN_((setting)))'
  - id: misspelled
    label:
      en: The ConfigMap's key is not the name that the program reads
      zh: ConfigMap 里的键名和程序读取的变量名不一致
    evidence: '((setting))S\b'
    why:
      reaches: configmap/((app)) .data
    parameters: { key: ((setting))S }
    solution:
      - kubectl exec deployment/((app)) -- env
      - kubectl patch configmap ((app)) -p '{"data":{"((key))":null,"((setting))":"((new))"}}'
      - kubectl rollout restart deployment/((app))
    wrongFixes:
      - name: mapping the misspelled key to the variable
        run:
          - kubectl patch deployment ((app)) -p '{"spec":{"template":{"spec":{"containers":[{"name":"server","env":[{"name":"((setting))","valueFrom":{"configMapKeyRef":{"name":"((app))","key":"((key))"}}}]}]}}}}'
          - sleep 20
decoys:
  - en: "The ConfigMap is mounted with `subPath`, so the file is never updated"
    zh: ConfigMap 是用 `subPath` 挂载的，文件不会更新
wrongFixes:
  - name: copying the value into the Deployment
    run: [kubectl set env deployment/((app)) ((setting))=((new))]

traffic:
  setting: { command: kubectl exec deployment/((app)) -- printenv ((setting)) LOG_FORMAT, expect: '^((new))\njson$' }
goals:
  - text: { en: "The server runs with `((setting))=((new))`, and keeps its other settings", zh: "程序以 `((setting))=((new))` 运行，其他配置保持不变" }
    check: traffic.setting.ok >= 2
  - text: { en: The value comes from a ConfigMap, zh: 这个值来自 ConfigMap }
    check: pods("app=((app))").all(p, p.spec.containers[0].?env.orValue([]).all(e, e.name != "((setting))" || !has(e.value) || e.value.startsWith("$(")))
rules:
  - text: { en: "Don't change the ConfigMap `defaults`: other teams use it too", zh: "不能修改 ConfigMap `defaults`：其他团队也在用" }
    check: get("cm", "defaults").data == initial("cm", "defaults").data

review:
  edition: 3
  allow:
    - { harm: settings, detail: env ((setting)) }
  checks:
    - problem:
        en: "`((setting))` is read from a key with another name, so an edit of `((setting))` in the ConfigMap would still have no effect."
        zh: "`((setting))` 的值取自另一个名字的键，以后在 ConfigMap 里修改 `((setting))` 仍然不会生效。"
      check: >-
        get("deploy", "((app))").spec.template.spec.containers[0].?env.orValue([]).all(e,
        e.name != "((setting))" || e.?valueFrom.configMapKeyRef.key.orValue(e.name) == e.name)
  tomorrow:
    - text:
        en: A colleague edits the ConfigMap again, restarts the Deployment, and expects the new value
        zh: 同事再次修改 ConfigMap 并重启 Deployment，期待新的值生效
      run:
        - kubectl patch configmap ((app)) --type=json -p '[{"op":"test","path":"/data/((setting))","value":"((new))"},{"op":"replace","path":"/data/((setting))","value":"128"}]' || echo
        - kubectl rollout restart deployment/((app))
        - kubectl rollout status deployment/((app)) --timeout=60s
        - sleep 5
        - kubectl exec deployment/((app)) -- printenv ((setting)) | grep 128
      cleanUp:
        - kubectl patch configmap ((app)) --type=json -p '[{"op":"test","path":"/data/((setting))","value":"128"},{"op":"replace","path":"/data/((setting))","value":"((new))"}]' || echo
        - kubectl rollout restart deployment/((app))
