title: { en: Drain for an upgrade, zh: 排空节点以便升级 }
summary:
  en: Reboot the node that runs all of your pods, without an outage.
  zh: 所有 Pod 都在同一个节点上，请在不中断服务的前提下重启它。
minutes: 10
difficulty: medium
order: 5
cluster: { addons: [raft, standby, autoscaler] }
standardFiles: true

setup:
  - kubectl cordon n2 n3
  - kubectl apply -f guestbook.yaml
  - kubectl expose deployment guestbook --port=80 --target-port=8080
  - sleep 10
  - kubectl uncordon n2 n3

goals:
  - text:
      en: A PodDisruptionBudget protects two pods
      zh: 用 PodDisruptionBudget 保住两个 Pod
    check: objects("pdb").exists(b, b.status.expectedPods > 0 && b.status.desiredHealthy >= 2)
    step: true
  - text:
      en: "`n1` is cordoned and empty"
      zh: "`n1` 已封锁并排空"
    check: >-
      get("node", "n1").spec.unschedulable
      && pods("app=guestbook").all(p, p.spec.?nodeName.orValue("") != "n1")
    step: true
  - text:
      en: Reboot `n1`
      zh: 重启 `n1`
    check: fault("power-off", "n1")
    step: true
  - text:
      en: "`n1` is back and accepts pods"
      zh: "`n1` 启动完毕并恢复调度"
    check: >-
      !fault("power-off", "n1") && condition(get("node", "n1"), "Ready")
      && !get("node", "n1").spec.?unschedulable.orValue(false)
rules:
  - text:
      en: At least two pods are always ready
      zh: 任何时候都至少有两个 Pod 就绪
    check: size(readyPods("app=guestbook")) >= 2
  - text:
      en: No acknowledged write is lost
      zh: 已确认的写入不能丢失
    check: lostWrites() == 0

why:
  ask:
    - why $(kubectl get pods -o name | head -1) .spec.nodeName
  reaches: kubectl cordon
solution:
  - kubectl create pdb guestbook --selector=app=guestbook --min-available=2
  - kubectl drain n1 --timeout=2m
  - ssh n1 sudo reboot
  - sleep 20
  - ssh n1 systemctl is-active kubelet
  - kubectl uncordon n1
wrongFixes:
  - name: a drain without a budget
    run: [kubectl drain n1]

review:
  edition: 3
  allow:
    - { harm: nodes, object: node/n1, detail: cordoned }
    - { harm: fault, object: n1, detail: power-off }
  checks:
    - problem:
        en: The next drain would be stuck or unprotected. It needs exactly one budget, which keeps two pods and lets one go.
        zh: 下一次 drain 要么会卡住，要么没有保护。应当恰好有一个 PodDisruptionBudget：既保住两个 Pod，又允许驱逐一个。
      check: >-
        size(objects("pdb").filter(b, b.status.expectedPods > 0)) == 1
        && objects("pdb").exists(b, b.status.desiredHealthy >= 2 && b.status.disruptionsAllowed >= 1)
  tomorrow:
    - text: { en: The next release goes out, zh: 发布下一个版本 }
      run:
        - kubectl rollout restart deployment/guestbook
        - kubectl rollout status deployment/guestbook --timeout=90s
