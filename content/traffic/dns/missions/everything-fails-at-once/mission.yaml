title: { en: Everything fails at once, zh: 所有服务同时出错 }
summary:
  en: The product pages fail, and so do apps that have nothing to do with them.
  zh: 商品页面报错，与它毫不相干的应用也一起出了问题。
minutes: 30
difficulty: hard
outage:
  company: Zalando
  date: "2019-01-07"
  impact: { en: Product pages failed for over an hour, zh: 商品页报错一个多小时 }
order: 9
cluster:
  nodes: 2
  addons: [coredns]
  usage:
    - { image: registry.k8s.io/coredns/coredns, memory: 20Mi, perRequest: 700Ki, heldFor: 10s }
    # The node cache stands for dnsmasq, which has a fixed number of slots.
    - { image: node-cache/coredns, memory: 8Mi }

parameters:
  app: [storefront, product-pages, showroom]
  extra: [reviews, outfits, size-advice]
  ns: [catalog, products, assortment]
files:
  node-cache.yaml: |
    # A draft of a DNS cache for every node. Nothing sends queries to it yet.
    apiVersion: v1
    kind: ConfigMap
    metadata: { name: node-cache, namespace: kube-system }
    data:
      Corefile: |
        .:53 {
            errors
            ready
            cache 30 {
                disable denial cluster.local
            }
            forward . 10.96.0.11
            reload
        }
    ---
    apiVersion: apps/v1
    kind: DaemonSet
    metadata: { name: node-cache, namespace: kube-system }
    spec:
      selector: { matchLabels: { k8s-app: node-cache } }
      template:
        metadata: { labels: { k8s-app: node-cache } }
        spec:
          priorityClassName: system-node-critical
          dnsPolicy: Default
          containers:
          - name: cache
            image: node-cache/coredns:1.12.1
            args: [-conf, /etc/coredns/Corefile]
            resources: { requests: { memory: 32Mi }, limits: { memory: 32Mi } }
            readinessProbe: { httpGet: { path: /ready, port: 8181 }, periodSeconds: 3 }
            volumeMounts: [{ name: config, mountPath: /etc/coredns }]
          volumes: [{ name: config, configMap: { name: node-cache } }]
  load-test.yaml: |
    # Two pods look up one name again and again, for about 20 seconds.
    apiVersion: batch/v1
    kind: Job
    metadata: { name: load-test }
    spec:
      parallelism: 2
      template:
        spec:
          restartPolicy: Never
          containers:
          - name: load
            image: busybox
            command: [sh, -c, "for i in $(seq 50); do nslookup prices.((ns)).svc.cluster.local; sleep 0.4; done"]
manifests: |
  apiVersion: v1
  kind: Namespace
  metadata: { name: ((ns)) }
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: { name: ((extra)), namespace: ((ns)) }
  spec:
    strategy: { type: Recreate }
    selector: { matchLabels: { app: ((extra)) } }
    template:
      metadata: { labels: { app: ((extra)) } }
      spec:
        containers:
        - { name: server, image: "guestbook:1.0", readinessProbe: { tcpSocket: { port: 8080 }, periodSeconds: 2 } }
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: { name: ((app)) }
  spec:
    replicas: 0
    selector: { matchLabels: { app: ((app)) } }
    template:
      metadata: { labels: { app: ((app)) } }
      spec:
        terminationGracePeriodSeconds: 1
        containers:
        - name: pages
          image: ((app)):3.2
          env:
          - { name: PRICES, value: prices.((ns)).svc.cluster.local }
          - { name: EXTRAS, value: ((extra)).((ns)).svc.cluster.local }
          - { name: TRIES, value: "20" }
          command: [sh, -c]
          args:
          - |
            fetch() {
              for try in $(seq $TRIES); do
                curl -sSf -m 0.3 -o /dev/null "$1" && return 0
                sleep 0.1
              done
              return 1
            }
            while true; do
              if ! fetch "$PRICES"; then echo "page failed"
              elif fetch "$EXTRAS"; then echo "page served"
              else echo "page served without ((extra))"
              fi
              sleep 6
            done
setup:
  - kubectl set resources -n kube-system deployment/coredns --requests=memory=100Mi --limits=memory=100Mi
  - kubectl create deployment prices -n ((ns)) --image=prices:5.0
  - kubectl expose deployment prices -n ((ns)) --port=80
  - kubectl expose deployment ((extra)) -n ((ns)) --port=80 --target-port=8080
  - kubectl create deployment checkout --image=checkout:2.4
  - kubectl create deployment payments --image=payments:1.9
  - kubectl expose deployment payments --port=80
  - kubectl rollout status -n kube-system deployment/coredns --timeout=90s
  - kubectl rollout status -n ((ns)) deployment/((extra)) --timeout=90s
  - sleep 6
  - kubectl scale deployment ((app)) --replicas=2
  - kubectl rollout status deployment/((app)) --timeout=90s
settle: 30s

why:
  ask:
    - while kubectl exec deploy/checkout -- curl -m 2 payments; do sleep 2; done
    - why request payments
  reaches: deployment/coredns .spec.template.spec.containers[coredns].resources
  inconclusive: true
causes:
  - id: policy
    trigger:
      - |
        echo 'apiVersion: networking.k8s.io/v1
        kind: NetworkPolicy
        metadata: { name: ((extra)), namespace: ((ns)) }
        spec:
          podSelector: { matchLabels: { app: ((extra)) } }
          ingress:
          - from: [{ podSelector: { matchLabels: { app: ((app)) } } }]
            ports: [{ port: 8080 }]' | kubectl apply -f -
    solution:
      - kubectl get pods -n kube-system -l k8s-app=kube-dns
      - kubectl set resources -n kube-system deployment/coredns --limits=memory=500Mi --requests=memory=500Mi
      - kubectl describe networkpolicy -n ((ns))
      - >-
        kubectl patch networkpolicy -n ((ns)) ((extra)) --type=json
        -p '[{"op":"add","path":"/spec/ingress/0/from/0/namespaceSelector","value":{"matchLabels":{"kubernetes.io/metadata.name":"default"}}}]'
  - id: port
    trigger:
      - kubectl patch service -n ((ns)) ((extra)) --type=json -p '[{"op":"replace","path":"/spec/ports/0/port","value":8080}]'
    solution:
      - kubectl get pods -n kube-system -l k8s-app=kube-dns
      - kubectl set resources -n kube-system deployment/coredns --limits=memory=500Mi --requests=memory=500Mi
      - kubectl get services -n ((ns))
      - kubectl patch service -n ((ns)) ((extra)) --type=json -p '[{"op":"replace","path":"/spec/ports/0/port","value":80}]'
    wrongFixes:
      - name: a cache that doesn't keep negative answers
        run:
          - kubectl set resources -n kube-system deployment/coredns --limits=memory=500Mi --requests=memory=500Mi
          - kubectl patch service -n ((ns)) ((extra)) --type=json -p '[{"op":"replace","path":"/spec/ports/0/port","value":80}]'
          - kubectl expose -n kube-system deployment/coredns --name=kube-dns-upstream --port=53 --protocol=UDP --cluster-ip=10.96.0.11
          - kubectl apply -f node-cache.yaml
          - kubectl patch service -n kube-system kube-dns -p '{"spec":{"selector":{"k8s-app":"node-cache"},"internalTrafficPolicy":"Local"}}'
      - name: a cache that keeps every answer for an hour
        run:
          - kubectl set resources -n kube-system deployment/coredns --limits=memory=500Mi --requests=memory=500Mi
          - kubectl patch service -n ((ns)) ((extra)) --type=json -p '[{"op":"replace","path":"/spec/ports/0/port","value":80}]'
          - kubectl rollout status -n kube-system deployment/coredns --timeout=90s
          - kubectl expose -n kube-system deployment/coredns --name=kube-dns-upstream --port=53 --protocol=UDP --cluster-ip=10.96.0.11
          - sed 's/disable denial cluster.local/denial 9984 3600 3600/' node-cache.yaml | kubectl apply -f -
          - kubectl rollout status -n kube-system daemonset/node-cache --timeout=90s
          - kubectl patch service -n kube-system kube-dns -p '{"spec":{"selector":{"k8s-app":"node-cache"},"internalTrafficPolicy":"Local"}}'
  - id: release
    trigger:
      - kubectl set image -n ((ns)) deployment/((extra)) server=guestbook:2.0
    solution:
      - kubectl get pods -n kube-system -l k8s-app=kube-dns
      - kubectl set resources -n kube-system deployment/coredns --limits=memory=500Mi --requests=memory=500Mi
      - kubectl get pods -n ((ns))
      - kubectl rollout undo -n ((ns)) deployment/((extra))
    wrongFixes:
      - name: only add memory and roll back
        run:
          - kubectl set resources -n kube-system deployment/coredns --limits=memory=500Mi --requests=memory=500Mi
          - kubectl rollout undo -n ((ns)) deployment/((extra))
    rightFixes:
      - name: as much memory as Zalando gave it
        run:
          - kubectl set resources -n kube-system deployment/coredns --limits=memory=2000Mi --requests=memory=2000Mi
          - kubectl rollout undo -n ((ns)) deployment/((extra))
          - kubectl rollout status -n kube-system deployment/coredns --timeout=90s
          - kubectl expose -n kube-system deployment/coredns --name=kube-dns-upstream --port=53 --protocol=UDP --cluster-ip=10.96.0.11
          - grep -v 'disable denial' node-cache.yaml | kubectl apply -f -
          - kubectl rollout status -n kube-system daemonset/node-cache --timeout=90s
          - kubectl patch service -n kube-system kube-dns -p '{"spec":{"selector":{"k8s-app":"node-cache"},"internalTrafficPolicy":"Local"}}'
solution:
  - kubectl rollout status -n kube-system deployment/coredns --timeout=90s
  - kubectl expose -n kube-system deployment/coredns --name=kube-dns-upstream --port=53 --protocol=UDP --cluster-ip=10.96.0.11
  - grep -v 'disable denial' node-cache.yaml | kubectl apply -f -
  - kubectl rollout status -n kube-system daemonset/node-cache --timeout=90s
  - kubectl patch service -n kube-system kube-dns -p '{"spec":{"selector":{"k8s-app":"node-cache"},"internalTrafficPolicy":"Local"}}'

# The final dots keep these requests from adding much to the DNS load.
traffic:
  checkout: { from: app=checkout, url: payments, every: 2s }
  pages: { from: app=((app)), url: prices.((ns)).svc.cluster.local., every: 2s }
  extras: { from: app=((app)), url: ((extra)).((ns)).svc.cluster.local., every: 2s }
goals:
  - text:
      en: "`checkout` reaches `payments` for 20 seconds without a failure"
      zh: "`checkout` 连续 20 秒都能访问 `payments`"
    check: traffic.checkout.ok >= 10
  - text:
      en: "`((app))` reaches both of its backends"
      zh: "`((app))` 能访问它的两个后端"
    check: traffic.pages.ok >= 3 && traffic.extras.ok >= 3
  - text:
      en: Every pod's DNS queries go to a cache on its own node
      zh: 每个 Pod 的 DNS 查询都先发给本节点上的缓存
    check: >-
      get("svc", "kube-system/kube-dns").spec.internalTrafficPolicy == "Local"
      && get("svc", "kube-system/kube-dns").spec.selector.all(key,
      get("svc", "kube-system/kube-dns").spec.selector[key] == get("ds", "kube-system/node-cache").spec.template.metadata.labels[key])
      && get("ds", "kube-system/node-cache").status.numberReady == 2
    for: 5s

review:
  edition: 3
  needs:
    deployment/kube-system/coredns: { memory: 512Mi }
    daemonset/kube-system/node-cache: { memory: 32Mi }
  allow:
    - { harm: duplicate, object: daemonset/kube-system/node-cache }
    - { harm: program, object: deployment/((ns))/((extra)), detail: 'version guestbook:1\.[01]' }
    - { harm: network, object: pod/((ns))/((extra)), detail: from default/((app)) TCP/8080 }
    - { harm: data, object: configmap/kube-system/coredns }
    - { harm: interface, object: service/((ns))/((extra)), detail: port TCP/8080, causes: [port] }
  checks:
    - problem:
        en: CoreDNS still has too little memory for a spike of queries that no cache can answer. Give it at least 200Mi.
        zh: 一旦出现缓存挡不住的查询高峰，CoreDNS 的内存仍然不够用。至少给它 200Mi。
      check: >-
        quantity(get("deploy", "kube-system/coredns").spec.template.spec.containers[0].resources.limits.memory)
        >= quantity("200Mi")
    - problem:
        en: The settings of `((app))` have changed, although the apps were to stay as they are.
        zh: "`((app))` 的配置被改动了，而任务要求不改动应用。"
      check: >-
        get("deploy", "((app))").spec.template.spec.containers[0].env
        == initial("deploy", "((app))").spec.template.spec.containers[0].env
  tomorrow:
    - text:
        en: The load test runs, and each CoreDNS pod must stay below 60Mi
        zh: 运行压测，期间每个 CoreDNS Pod 的内存都必须低于 60Mi
      run:
        - kubectl delete -f load-test.yaml --ignore-not-found
        - kubectl apply -f load-test.yaml
        - sleep 15
        - kubectl get pods -l job-name=load-test | grep Running
        - kubectl top pods -n kube-system -l k8s-app=kube-dns --no-headers | awk '$3 + 0 >= 60 { print $1 " uses " $3; exit 1 }'
      cleanUp:
        - kubectl delete -f load-test.yaml --ignore-not-found

prevention:
  run:
    - kubectl expose -n kube-system deployment/coredns --name=kube-dns-upstream --port=53 --protocol=UDP --cluster-ip=10.96.0.11
    - grep -v 'disable denial' node-cache.yaml | kubectl apply -f -
    - kubectl rollout status -n kube-system daemonset/node-cache --timeout=90s
    - kubectl patch service -n kube-system kube-dns -p '{"spec":{"selector":{"k8s-app":"node-cache"},"internalTrafficPolicy":"Local"}}'
  outage: traffic.checkout.failed >= 2 && traffic.pages.failed >= 2
  watch: 20s
