title: { en: The standby never takes over, zh: 备用实例始终不接班 }
summary:
  en: A control plane process died, and its standby just waits. The bug is in Kubernetes itself.
  zh: 控制平面的一个进程挂了，备用实例却只是干等。问题出在 Kubernetes 自己的代码里。
minutes: 15
difficulty: hard
cluster: { nodes: 1, addons: [standby] }

parameters:
  app: [shop, billing, catalog, tickets]
  process: [scheduler, controller-manager]
bug: leader-lease/never-expires
setup:
  - fault stop ((process))
  # Whichever of the two was leading, the lease now names an instance that is gone.
  - fault kill ((process))-2
  - kubectl create deployment ((app)) --image=web --replicas=2
settle: 20s

goals:
  - text: { en: "Both pods of `((app))` are ready", zh: "`((app))` 的两个 Pod 都就绪" }
    check: size(readyPods("app=((app))")) >= 2
  - text: { en: The fix is in the faulty part's source, zh: 修复要落在出错组件的源码里 }
    check: edited()
rules:
  - text: { en: "`((process))` stays down", zh: "`((process))` 保持停止" }
    check: fault("stop", "((process))")
  - text: { en: Its lease is not deleted, zh: 不能删除它的租约 }
    check: >-
      get("lease", "kube-system/kube-((process))").metadata.uid
      == initial("lease", "kube-system/kube-((process))").metadata.uid

solution:
  - kubectl get pods,deployments
  - kubectl get lease kube-((process)) -n kube-system -o yaml
  - journal ((process))-2 | tail -3
  - deploy-the-fix
wrongFixes:
  - name: restarting the standby
    run: [fault kill ((process))-2]

review: { edition: 3 }
