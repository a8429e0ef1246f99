title: { en: Scaling has no effect, zh: 扩容毫无反应 }
summary:
  en: The API server accepts each change, and no controller acts on it. The bug is in Kubernetes itself.
  zh: API Server 接受了每一次修改，却没有控制器理会。问题出在 Kubernetes 自己的代码里。
minutes: 15
difficulty: hard
cluster: { nodes: 1 }

parameters:
  app: [shop, billing, catalog, tickets]
  peak: [3, 4, 5]
bug: workqueue/never-processed
setup:
  - kubectl create deployment ((app)) --image=web --replicas=2
settle: 3s

traffic:
  timetable:
    command: >-
      kubectl scale deployment ((app)) --replicas=((peak)) && sleep 4
      && kubectl get deployment ((app)) | grep ' ((peak))/((peak)) '
      && kubectl scale deployment ((app)) --replicas=2 && sleep 4
      && kubectl get deployment ((app)) | grep ' 2/2 '
goals:
  - text:
      en: "`((app))` follows the script up and down, twice in a row"
      zh: "`((app))` 连续两轮跟着脚本扩容、缩容"
    check: traffic.timetable.ok >= 2
  - text: { en: The fix is in the faulty part's source, zh: 修复要落在出错组件的源码里 }
    check: edited()

solution:
  - kubectl get deployments,replicasets,pods
  - journal controller-manager | tail -3
  - deploy-the-fix
wrongFixes:
  - name: restarting the controller manager
    run: [fault kill controller-manager, sleep 8, fault kill controller-manager]

review: { edition: 3 }
