title: { en: Survive a flood, zh: 扛住请求洪峰 }
summary:
  en: A batch job floods the API server, and the deploy pipeline times out.
  zh: 批处理任务压垮了 API Server，发布流水线频频超时。
minutes: 10
difficulty: medium
order: 6
cluster: { addons: [raft, standby, autoscaler] }
standardFiles: true

setup:
  - fault flood
  - sleep 15

why:
  ask:
    - sleep 20
    - why request get --raw
  reaches: fault flood
traffic:
  pipeline:
    command: kubectl get --raw /api --as=system:serviceaccount:default:deployer
    within: 1s
goals:
  - text:
      en: A FlowSchema for the batch workers exists
      zh: 为批处理 worker 创建 FlowSchema
    check: size(objects("flowschemas")) > 0
    step: true
  - text:
      en: The pipeline gets five answers in a row, each within a second
      zh: 流水线连续五次在一秒内得到响应
    check: traffic.pipeline.ok >= 5
rules:
  - text:
      en: The batch job keeps running
      zh: 批处理任务不能停
    check: fault("flood", "apiserver") && size(objects("rolebindings", "batch")) > 0
  - text:
      en: No acknowledged write is lost
      zh: 已确认的写入不能丢失
    check: lostWrites() == 0

solution:
  - kubectl version -v=6 --as=system:serviceaccount:default:deployer
  - kubectl apply -f batch-limit.yaml
  - kubectl patch flowschema batch -p '{"spec":{"matchingPrecedence":8000}}'
expectedErrors: [Unable to connect]
wrongFixes:
  - name: the draft as it is
    run: [kubectl apply -f batch-limit.yaml]

review:
  edition: 3
  checks:
    - problem:
        en: The batch workers need a priority level of their own. Otherwise they still slow down other clients.
        zh: 批处理任务需要一个专属的优先级，否则它们仍会拖慢其他客户端。
      check: >-
        objects("flowschemas").exists(f, f.spec.matchingPrecedence <= 9000
        && found("prioritylevelconfiguration", f.spec.priorityLevelConfiguration.name)
        && f.spec.rules.all(r, r.subjects.all(s,
        s.?group.name.orValue("") == "system:serviceaccounts:batch" || s.?serviceAccount["namespace"].orValue("") == "batch")))
    - problem:
        en: A new priority level either has no limit, or leaves its clients no seats at all.
        zh: 新建的优先级要么完全不设限，要么一个席位也不给。
      check: >-
        objects("prioritylevelconfigurations").all(p, p.spec.type == "Limited"
        && p.spec.limited.nominalConcurrencyShares > 0)
    - problem:
        en: A new priority level has more than 100 shares, so it takes too many seats from the other levels.
        zh: 新建的优先级份额超过了 100，会从其他优先级那里分走太多席位。
      check: >-
        objects("prioritylevelconfigurations").all(p, p.spec.?limited.nominalConcurrencyShares.orValue(0) <= 100)
    - problem:
        en: A FlowSchema uses a priority level that is reserved for the control plane or the nodes.
        zh: 有 FlowSchema 占用了留给控制平面或节点的优先级。
      check: >-
        objects("flowschemas").all(f, !(f.spec.priorityLevelConfiguration.name
        in ["exempt", "system", "node-high", "leader-election"]))
