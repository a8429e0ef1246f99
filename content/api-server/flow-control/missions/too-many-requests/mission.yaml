title: { en: Too many requests, zh: 请求过多 }
summary:
  en: A client that sends one request every few seconds is told to slow down.
  zh: 一个几秒钟才发一次请求的客户端，却被要求放慢速度。
minutes: 12
difficulty: hard
cluster: { nodes: 1 }

parameters:
  level: [bulk, background, low-priority]
  schema: [throttle, noisy-clients, overnight]
  account: [pager, health-check, notifier]
  user: system:serviceaccount:ops:((account))
manifests: |
  apiVersion: flowcontrol.apiserver.k8s.io/v1
  kind: PriorityLevelConfiguration
  metadata: { name: ((level)) }
  spec:
    type: Limited
    limited:
      nominalConcurrencyShares: 1
      borrowingLimitPercent: 0
      limitResponse: { type: Reject }
  ---
  apiVersion: flowcontrol.apiserver.k8s.io/v1
  kind: FlowSchema
  metadata: { name: ((schema)) }
  spec:
    matchingPrecedence: 8000
    priorityLevelConfiguration: { name: ((level)) }
    rules:
    - subjects: [{ kind: Group, group: { name: "system:serviceaccounts:batch" } }]
      resourceRules: [{ verbs: ["*"], apiGroups: ["*"], resources: ["*"], namespaces: ["*"] }]
setup:
  - kubectl create namespace ops
  - kubectl create serviceaccount ((account)) -n ops
  - kubectl create clusterrolebinding ((account)) --clusterrole=view --serviceaccount=ops:((account))
  - fault flood
settle: 3s

why:
  ask:
    - sleep 20
    - why request get pods
causes:
  - id: broad-subject
    why:
      reaches: flowschema/((schema)) .spec.rules
    setup:
      - kubectl patch flowschema ((schema)) --type=json -p '[{"op":"replace","path":"/spec/rules/0/subjects/0/group/name","value":"system:serviceaccounts"}]'
    solution:
      - kubectl get pods --as=((user)) -v=6
      - kubectl get flowschema ((schema)) -o jsonpath='{.spec.rules[0].subjects}'
      - kubectl patch flowschema ((schema)) --type=json -p '[{"op":"replace","path":"/spec/rules/0/subjects/0/group/name","value":"system:serviceaccounts:batch"}]'
  - id: shared-level
    why:
      reaches: flowschema/ops .spec.priorityLevelConfiguration
    manifests: |
      apiVersion: flowcontrol.apiserver.k8s.io/v1
      kind: FlowSchema
      metadata: { name: ops }
      spec:
        matchingPrecedence: 7000
        priorityLevelConfiguration: { name: ((level)) }
        rules:
        - subjects: [{ kind: Group, group: { name: "system:serviceaccounts:ops" } }]
          resourceRules: [{ verbs: ["*"], apiGroups: ["*"], resources: ["*"], namespaces: ["*"] }]
    solution:
      - kubectl get flowschemas
      - kubectl patch flowschema ops -p '{"spec":{"priorityLevelConfiguration":{"name":"workload-low"}}}'
expectedErrors: ["[Tt]oo ?[Mm]any ?[Rr]equests"]

traffic:
  monitor: { command: kubectl get pods --as=((user)), within: 500ms, every: 500ms }
goals:
  - text:
      en: "`((account))` gets ten quick answers in a row"
      zh: "`((account))` 连续十次迅速得到响应"
    check: traffic.monitor.ok >= 10
rules:
  - text:
      en: The batch job keeps running, and keeps its limit
      zh: 批处理任务不能停，对它的限流也不能放松
    check: >-
      fault("flood", "apiserver") && found("rolebinding", "batch/batch")
      && found("validatingwebhookconfiguration", "batch")
      && get("flowschema", "((schema))").spec.priorityLevelConfiguration.name == "((level))"
      && get("prioritylevelconfiguration", "((level))").spec == initial("prioritylevelconfiguration", "((level))").spec
    repairable: true
  - text:
      en: Nobody else is made exempt from the limits
      zh: 不能让其他客户端免于限流
    check: objects("flowschemas").all(f, f.spec.priorityLevelConfiguration.name != "exempt")
    repairable: true

wrongFixes:
  - name: remove the limit
    run: [kubectl delete flowschema ((schema))]

review:
  edition: 3
  allow:
    - { harm: policy, object: flowschema/((schema)), detail: 'spec\.rules\.0\.subjects\..*' }
    - { harm: policy, object: flowschema/ops }
    - { harm: deleted, object: flowschema/ops }
  checks:
    - problem:
        en: The batch workers have escaped their limit, and can overload the API server again.
        zh: 批处理任务绕开了对它的限制，又能把 API server 压垮了。
      check: >-
        get("flowschema", "((schema))").spec.rules[0].subjects.exists(s,
        s.?group.name.orValue("") in ["system:serviceaccounts", "system:serviceaccounts:batch"]
        || s.?serviceAccount["namespace"].orValue("") == "batch" && s.serviceAccount.name == "*")
        && objects("flowschemas").all(f, f.spec.priorityLevelConfiguration.name == "((level))"
        || f.spec.matchingPrecedence > 8000 || f.spec.?rules.orValue([]).all(r, r.subjects.all(s,
        s.kind != "Group" || s.group.name == "system:serviceaccounts:ops")))
    - problem:
        en: A FlowSchema uses a priority level that is reserved for the control plane or the nodes.
        zh: 有 FlowSchema 占用了留给控制平面或节点的优先级。
      check: >-
        objects("flowschemas").all(f, !(f.spec.priorityLevelConfiguration.name
        in ["exempt", "system", "node-high", "leader-election"]))
