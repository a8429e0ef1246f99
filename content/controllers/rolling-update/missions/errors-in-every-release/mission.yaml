title: { en: Every release drops requests, zh: 每次发布都丢请求 }
summary:
  en: The manifest is right for a release without downtime, yet requests fail. The bug is in Kubernetes itself.
  zh: 清单完全符合不停机发布的要求，请求却还是失败。问题出在 Kubernetes 自己的代码里。
minutes: 20
difficulty: hard
cluster: { nodes: 1 }

parameters:
  app: [shop, billing, catalog, tickets]
manifests: |
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: ((app))
  spec:
    replicas: 1
    selector:
      matchLabels: { app: ((app)) }
    template:
      metadata:
        labels: { app: ((app)) }
      spec:
        containers:
        - name: app
          image: guestbook:1.0
          readinessProbe:
            httpGet: { port: 8080 }
            periodSeconds: 1
setup:
  - kubectl expose deployment ((app)) --port=80 --target-port=8080
settle: 6s

causes:
  - id: available
    bug: rolling-update/trusts-size
  - id: rounding
    bug: rolling-update/rounds-up
  - id: proxy
    bug: kube-proxy/counts-unready

traffic:
  visitors: { url: ((app)), every: 250ms }
  pipeline:
    command: kubectl rollout restart deployment/((app)) && kubectl rollout status deployment/((app)) --timeout=20s
    every: 4s
goals:
  - text:
      en: For 20 seconds, releases continue and no request fails
      zh: 发布照常进行，连续 20 秒没有请求失败
    check: traffic.visitors.ok >= 80 && traffic.pipeline.ok >= 2
  - text: { en: The fix is in the faulty part's source, zh: 修复要落在出错组件的源码里 }
    check: edited()
rules:
  - text:
      en: The Deployment keeps its size and its strategy
      zh: 不能修改 Deployment 的副本数和更新策略
    check: >-
      get("deploy", "((app))").spec.replicas == 1
      && get("deploy", "((app))").spec.strategy == initial("deploy", "((app))").spec.strategy
    repairable: true

solution:
  - sleep 1
  - kubectl get pods,replicasets
  - curl ((app)) 4
  - deploy-the-fix

review: { edition: 3 }
