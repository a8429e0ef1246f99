title: { en: Deleted but still listed, zh: 删掉了，却还在列表里 }
summary:
  en: One client keeps seeing objects that kubectl says are gone. The bug is in Kubernetes itself.
  zh: kubectl 说对象已经没了，某个客户端却总能看到。问题出在 Kubernetes 自己的代码里。
minutes: 10
difficulty: medium
cluster: { nodes: 1 }

parameters:
  team: [reports, imports, backups]
  job: [nightly, hourly, weekly]
bug: watch-cache/deleted-stays
setup:
  - kubectl create namespace ((team))

traffic:
  # A restart of the API server can leave the lock behind, so a failed create must not end the round.
  worker:
    command: >-
      kubectl create configmap ((job))-lock -n ((team));
      kubectl delete configmap ((job))-lock -n ((team)) --wait=false
      && sleep 1
      && kubectl get --raw '/api/v1/namespaces/((team))/configmaps?resourceVersion=0' | grep -v ((job))-lock
    expect: '"items"'
goals:
  - text:
      en: The worker sees its lock disappear, three times in a row
      zh: worker 连续三次看到自己的锁消失
    check: traffic.worker.ok >= 3
  - text: { en: The fix is in the faulty part's source, zh: 修复要落在出错组件的源码里 }
    check: edited()

solution:
  - kubectl get configmaps -n ((team))
  - kubectl get --raw '/api/v1/namespaces/((team))/configmaps?resourceVersion=0'
  - deploy-the-fix
wrongFixes:
  - name: restarting the API server
    run: [fault kill apiserver]

review: { edition: 3 }
