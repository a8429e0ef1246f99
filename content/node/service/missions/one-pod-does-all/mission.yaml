title: { en: One pod does all the work, zh: 活全让一个 Pod 干了 }
summary:
  en: A Service has several ready pods, and only one gets requests. The bug is in Kubernetes itself.
  zh: Service 有好几个就绪的 Pod，收到请求的却只有一个。问题出在 Kubernetes 自己的代码里。
minutes: 10
difficulty: easy
cluster: { nodes: 2 }

parameters:
  app: [shop, billing, catalog, tickets]
  replicas: [3, 4]
bug: kube-proxy/always-the-first
setup:
  - kubectl create deployment ((app)) --image=web --replicas=((replicas))
  - kubectl expose deployment ((app)) --port=80
settle: 4s

traffic:
  spread:
    command: curl ((app)) 12
    expect: 'Hello from (\S+) [^]*Hello from (?!\1 )'
goals:
  - text: { en: "Requests to `((app))` reach different pods", zh: "发给 `((app))` 的请求落到不同的 Pod 上" }
    check: traffic.spread.ok >= 3
  - text: { en: The fix is in the faulty part's source, zh: 修复要落在出错组件的源码里 }
    check: edited()

solution:
  - curl ((app)) 6
  - kubectl describe service ((app))
  - deploy-the-fix
wrongFixes:
  - name: more replicas
    run: [kubectl scale deployment ((app)) --replicas=6]

review:
  edition: 3
  tomorrow:
    - text: { en: "The app grows to six pods, and each gets requests", zh: 应用扩容到六个 Pod，每个都要收到请求 }
      run:
        - kubectl scale deployment ((app)) --replicas=6
        - kubectl rollout status deployment/((app)) --timeout=90s
        - sleep 3s
        - >-
          curl ((app)) 120 | grep -o 'Hello from [^ ]*' | sort -u | wc -l | grep -x 6
      cleanUp:
        - kubectl scale deployment ((app)) --replicas=((replicas))
