kind: try-it
title:
  en: Stop the active controller manager
  zh: 停掉正在工作的控制器管理器
minutes: 3
cluster: { nodes: 1, addons: [standby] }
setup:
  # Makes sure that the first replica leads.
  - fault stop controller-manager-2
  - kubectl create deployment web --image=web:1
  - kubectl rollout status deployment web
  - fault heal

goals:
  - text:
      en: See a change that no controller acts on
      zh: 看到一次没有控制器处理的修改
    ran: get deploy
    output: 1/3
  - text:
      en: See the standby hold the lease
      zh: 看到备用副本拿到租约
    ran: get lease
    output: controller-manager-2
  - text:
      en: See the Deployment catch up
      zh: 看到 Deployment 补齐副本
    ran: get deploy
    output: 3/3
