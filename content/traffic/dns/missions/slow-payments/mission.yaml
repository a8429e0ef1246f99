title: { en: Every payment waits for seconds, zh: 每笔支付都要等上好几秒 }
summary:
  en: The payment provider responds in milliseconds, but each call loses seconds before it even connects.
  zh: 支付服务商几毫秒就能响应，可每次调用还没建立连接，就已经耗掉了好几秒。
minutes: 12
difficulty: medium
cluster: { nodes: 1, addons: [coredns] }

parameters:
  app: [checkout, billing, cashier]
  host: [pay.example.com, api.example.com, cards.example.com]
  policy: ClusterFirst
  config: "{}"
manifests: |
  apiVersion: apps/v1
  kind: Deployment
  metadata: { name: ((app)) }
  spec:
    selector: { matchLabels: { app: ((app)) } }
    template:
      metadata: { labels: { app: ((app)) } }
      spec:
        terminationGracePeriodSeconds: 1
        dnsPolicy: ((policy))
        dnsConfig: ((config))
        containers:
        - { name: app, image: busybox, command: [sleep, inf] }
setup:
  - kubectl create deployment orders --image=nginx
  - kubectl expose deployment orders --port=80
settle: 6s

why:
  ask:
    - kubectl exec deploy/((app)) -- getent hosts ((host))
    - why request ((host))
causes:
  - id: search-domain
    why:
      reaches: deployment/((app)) .spec.template.spec.dnsConfig.searches
    parameters: { config: "{ searches: [corp.internal] }" }
    manifests: |
      apiVersion: v1
      kind: ConfigMap
      metadata: { name: coredns, namespace: kube-system }
      data:
        Corefile: |
          .:53 {
              errors
              health
              ready
              kubernetes cluster.local {
                  pods insecure
                  ttl 30
              }
              prometheus :9153
              forward . /etc/resolv.conf
              cache 30
              reload
              loadbalance
          }
          corp.internal:53 {
              errors
              forward . 172.16.0.53
          }
    setup:
      - kubectl -n kube-system delete pods -l k8s-app=kube-dns
    solution:
      - kubectl exec deploy/((app)) -- cat /etc/resolv.conf
      - kubectl -n kube-system logs -l k8s-app=kube-dns --tail=2
      - kubectl patch deployment ((app)) -p '{"spec":{"template":{"spec":{"dnsConfig":{"options":[{"name":"ndots","value":"2"}]}}}}}'
    wrongFixes:
      - name: adding CoreDNS pods, which all wait for the same dead server
        run: [kubectl -n kube-system scale deployment coredns --replicas=3]
      - name: pinning the provider's address
        run:
          - kubectl patch deployment ((app)) -p '{"spec":{"template":{"spec":{"hostAliases":[{"ip":"192.0.2.10","hostnames":["((host))"]}]}}}}'
  - id: first-nameserver
    why:
      reaches: deployment/((app)) .spec.template.spec.dnsConfig.nameservers
    parameters:
      policy: None
      config: >-
        { nameservers: [169.254.20.10, 10.96.0.10],
        searches: [default.svc.cluster.local, svc.cluster.local, cluster.local],
        options: [{ name: ndots, value: "5" }] }
    solution:
      - kubectl exec deploy/((app)) -- cat /etc/resolv.conf
      - kubectl patch deployment ((app)) -p '{"spec":{"template":{"spec":{"dnsPolicy":"ClusterFirst","dnsConfig":null}}}}'
    wrongFixes:
      - name: using the node's name server, which knows no Services
        run:
          - kubectl patch deployment ((app)) -p '{"spec":{"template":{"spec":{"dnsPolicy":"Default","dnsConfig":null}}}}'
      - name: only moving the dead server to the end
        run:
          - kubectl patch deployment ((app)) --type=merge -p '{"spec":{"template":{"spec":{"dnsConfig":{"nameservers":["10.96.0.10","169.254.20.10"]}}}}}'
  - id: throttled
    why:
      reaches: deployment/coredns .spec.template.spec.containers[coredns].resources
    setup:
      - kubectl -n kube-system set resources deployment coredns --requests=cpu=20m --limits=cpu=20m
      - kubectl -n kube-system rollout status deployment coredns --timeout=60s
    solution:
      - kubectl -n kube-system top pods -l k8s-app=kube-dns
      - kubectl -n kube-system set resources deployment coredns --requests=cpu=100m --limits=cpu=1
    wrongFixes:
      - name: lowering ndots, which leaves each query as slow as before
        run:
          - kubectl patch deployment ((app)) -p '{"spec":{"template":{"spec":{"dnsConfig":{"options":[{"name":"ndots","value":"2"}]}}}}}'
      - name: reserving most of the node for DNS
        run:
          - kubectl -n kube-system set resources deployment coredns --requests=cpu=1500m --limits=cpu=2
    rightFixes:
      - name: a request that equals the new limit
        run:
          - kubectl -n kube-system set resources deployment coredns --requests=cpu=1 --limits=cpu=1

traffic:
  payments:
    command: kubectl exec deploy/((app)) -- getent hosts ((host))
    within: 400ms
  orders: { url: orders, from: app=((app)), every: 2s }
goals:
  - text:
      en: Five lookups of ((host)) in a row take under 400 ms each
      zh: 连续五次解析 ((host))，每次都不超过 400 ms
    check: traffic.payments.ok >= 5
  - text: { en: ((app)) still reaches orders by its short name, zh: ((app)) 仍能用短名字访问 orders }
    check: traffic.orders.ok >= 3

review:
  edition: 3
  needs:
    deployment/kube-system/coredns: { cpu: 250m }
  allow:
    - { harm: data, object: configmap/kube-system/coredns, detail: Corefile }
    - { harm: resources, object: deployment/kube-system/coredns, detail: removed limits.cpu }
  checks:
    - problem:
        en: The pods still list a name server that doesn't answer, so a lookup stalls whenever it is asked.
        zh: Pod 的配置里仍有一个不应答的 DNS 服务器，一旦轮到它，解析就会卡住。
      check: >-
        !("169.254.20.10" in get("deploy", "((app))").spec.template.spec.?dnsConfig.nameservers.orValue([]))
  tomorrow:
    - text: { en: A Service is looked up by its name and namespace, zh: 用“名字.命名空间”的形式解析一个 Service }
      run: [kubectl exec deploy/((app)) -- getent hosts orders.default]
