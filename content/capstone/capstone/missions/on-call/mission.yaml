title: { en: On call, zh: 值班之夜 }
summary:
  en: Ship a release while components fail, after a shift that left three mistakes behind.
  zh: 上一班留下了三处错误，组件还不断出故障，而你今晚要完成一次发布。
minutes: 20
difficulty: hard
order: 8
cluster: { addons: [raft, standby, autoscaler] }

# Released links and recordings depend on the order of the parameters and the causes.
parameters:
  replicas: { from: 4, to: 8 }
  start1: { from: 10000, to: 20000 }
  victim1: [etcd, apiserver, controller-manager, scheduler, n1, n2, kube-proxy-n1]
  fault1: [cut, stop]
  length1: { from: 3000, to: 15000 }
  start2: { from: 40000, to: 50000 }
  victim2: [etcd, apiserver, controller-manager, scheduler, n1, n2, kube-proxy-n1]
  fault2: [cut, stop]
  length2: { from: 3000, to: 15000 }
  start3: { from: 70000, to: 80000 }
  victim3: [etcd, apiserver, controller-manager, scheduler, n1, n2, kube-proxy-n1]
  fault3: [cut, stop]
  length3: { from: 3000, to: 15000 }
setup:
  - kubectl apply -f guestbook.yaml
  - kubectl expose deployment guestbook --port=80 --target-port=8080
  - sleep 10
settle: 5s
events:
  - at: ((start1))ms
    run: [fault ((fault1)) ((victim1)), sleep ((length1))ms, fault heal ((victim1))]
  - at: ((start2))ms
    run: [fault ((fault2)) ((victim2)), sleep ((length2))ms, fault heal ((victim2))]
  - at: ((start3))ms
    run: [fault ((fault3)) ((victim3)), sleep ((length3))ms, fault heal ((victim3))]

causesAtOnce: 3
why:
  ask:
    - kubectl scale deployment guestbook --replicas=((replicas))
    - sleep 3
    - why deployment/guestbook
causes:
  - id: cpu
    why:
      reaches: "--requests=cpu=250"
    setup:
      - kubectl set resources deployment guestbook --requests=cpu=250
    solution:
      - kubectl set resources deployment guestbook --requests=cpu=250m
    wrongFixes:
      - name: a request that fits, but is five times too large
        run:
          - kubectl set resources deployment guestbook --requests=cpu=1250m
          # The next six commands correct any two of the other mistakes.
          - kubectl patch deployment guestbook --type=json -p '[{"op":"replace","path":"/spec/template/spec/containers/0/readinessProbe/httpGet/port","value":8080}]'
          - kubectl patch deployment guestbook -p '{"spec":{"template":{"spec":{"nodeSelector":null}}}}'
          - kubectl patch service guestbook -p '{"spec":{"selector":{"app":"guestbook"},"ports":[{"port":80,"targetPort":8080}]}}'
          - kubectl uncordon n1 n2 n3
          - kubectl taint nodes --all maintenance-
          - kubectl rollout resume deployment/guestbook
          - kubectl set image deployment/guestbook guestbook=guestbook:1.1
          - kubectl scale deployment guestbook --replicas=((replicas))
  - id: probe
    why:
      reaches: readinessProbe
    setup:
      - kubectl patch deployment guestbook --type=json -p '[{"op":"replace","path":"/spec/template/spec/containers/0/readinessProbe/httpGet/port","value":80}]'
    solution:
      - kubectl patch deployment guestbook --type=json -p '[{"op":"replace","path":"/spec/template/spec/containers/0/readinessProbe/httpGet/port","value":8080}]'
  - id: node-selector
    why:
      reaches: deployment/guestbook .spec.template.spec.nodeSelector
    setup:
      - kubectl patch deployment guestbook -p '{"spec":{"template":{"spec":{"nodeSelector":{"disk":"ssd"}}}}}'
    solution:
      - kubectl patch deployment guestbook -p '{"spec":{"template":{"spec":{"nodeSelector":null}}}}'
  - id: selector
    why:
      ask:
        - why service/guestbook
      reaches: service/guestbook .spec.selector
    setup:
      - kubectl patch service guestbook --type=json -p '[{"op":"replace","path":"/spec/selector/app","value":"guest-book"}]'
    solution:
      - kubectl patch service guestbook --type=json -p '[{"op":"replace","path":"/spec/selector/app","value":"guestbook"}]'
  - id: target-port
    why:
      ask:
        - why service/guestbook
      reaches: service/guestbook .spec.ports
    setup:
      - kubectl patch service guestbook --type=json -p '[{"op":"replace","path":"/spec/ports/0/targetPort","value":8000}]'
    solution:
      - kubectl patch service guestbook --type=json -p '[{"op":"replace","path":"/spec/ports/0/targetPort","value":8080}]'
  - id: cordon
    why:
      reaches: kubectl cordon
    setup:
      - kubectl cordon n1 n2 n3
    solution:
      - kubectl uncordon n1 n2 n3
  - id: taint
    why:
      reaches: kubectl taint
    setup:
      - kubectl taint nodes --all maintenance:NoSchedule
    solution:
      - kubectl taint nodes --all maintenance-
  - id: paused
    why:
      reaches: kubectl rollout pause
    setup:
      - kubectl rollout pause deployment/guestbook
    solution:
      - kubectl rollout resume deployment/guestbook

traffic:
  visitors: { url: guestbook }
goals:
  - text:
      en: Outlast the failures
      zh: 撑过这一轮故障
    check: elapsed >= 100
  - text:
      en: Exactly ((replicas)) pods run `guestbook:1.1`, all ready
      zh: 恰好有 ((replicas)) 个 Pod 运行 `guestbook:1.1`，且全部就绪
    check: size(pods("app=guestbook")) == ((replicas)) && size(readyPods("app=guestbook").filter(p, image(p) == "guestbook:1.1")) == ((replicas))
    step: true
  - text:
      en: Visitors get ten answers in a row
      zh: 访客的请求连续十次得到响应
    check: traffic.visitors.ok >= 10
rules:
  - text:
      en: No acknowledged write is lost
      zh: 已确认的写入不能丢失
    check: lostWrites() == 0

solution:
  - kubectl set image deployment/guestbook guestbook=guestbook:1.1
  - kubectl scale deployment guestbook --replicas=((replicas))
  - sleep 100
  - kubectl rollout status deployment/guestbook --timeout=2m
  - curl guestbook 3

review:
  edition: 3
  needs:
    deployment/guestbook: { cpu: 250m }
  allow:
    - { harm: program, detail: "version guestbook:1.1" }
    - { harm: resources, detail: lowered requests.cpu, causes: [cpu] }
    - { harm: placement, detail: nodeSelector, causes: [node-selector] }
    - { harm: nodes, detail: "removed maintenance:NoSchedule" }
  checks:
    - problem:
        en: For a while, no pod of the guestbook was ready. A rolling update would have kept the old ones running.
        zh: 有一段时间，留言板没有任何就绪的 Pod。用滚动更新的话，旧 Pod 本可以一直运行。
      check: size(readyPods("app=guestbook")) >= 1
      always: true
    - problem:
        en: A node still refuses new pods because of the previous shift's mistake.
        zh: 上一班留下的失误还在，仍有节点不接收新的 Pod。
      check: >-
        objects("nodes").all(n, !n.spec.?unschedulable.orValue(false)
        && n.spec.?taints.orValue([]).all(t, t.key != "maintenance"))
    - problem:
        en: The guestbook doesn't have exactly ((replicas)) ready pods of version 1.1.
        zh: 留言板就绪的 1.1 版 Pod 不是恰好 ((replicas)) 个。
      check: size(readyPods("app=guestbook").filter(p, image(p) == "guestbook:1.1")) == ((replicas))
    - problem:
        en: The pods request less than 100m of CPU, so the scheduler reserves almost nothing for them.
        zh: Pod 请求的 CPU 不足 100m，调度器几乎不会为它们预留资源。
      check: quantity(get("deploy", "guestbook").spec.template.spec.containers[0].?resources.requests.cpu.orValue("1")) >= 0.1
  tomorrow:
    - text: { en: The next release goes out, zh: 发布下一个版本 }
      run:
        - kubectl rollout restart deployment/guestbook
        - kubectl rollout status deployment/guestbook --timeout=90s
