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
