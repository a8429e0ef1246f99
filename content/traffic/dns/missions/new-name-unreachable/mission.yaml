title: { en: Only the new Service is unreachable, zh: 唯独新建的 Service 访问不了 }
summary:
  en: A new Service has ready pods, and its cluster IP works. By name, the shop reaches every Service but this one.
  zh: 新建的 Service 有就绪的 Pod，集群 IP 也是通的。可商店按名字访问时，别的 Service 都行，唯独它不行。
minutes: 12
difficulty: medium
cluster: { nodes: 1, addons: [coredns] }

parameters:
  app: [reviews, coupons, search, wishlist]
  old: { from: 20, to: 250 }
setup:
  - kubectl create deployment shop --image=busybox -- sleep inf
  - kubectl create deployment catalog --image=nginx
  - kubectl expose deployment catalog --port=80
  - kubectl create deployment ((app)) --image=nginx
settle: 3s

why:
  ask:
    - kubectl exec deploy/shop -- curl -m 2 ((app))
    - why request ((app))
causes:
  - id: lost-rights
    why:
      reaches: kubectl delete clusterrolebinding system:coredns
    setup:
      - kubectl delete clusterrolebinding system:coredns
      - fault cut coredns && sleep 6s && fault heal
      - kubectl expose deployment ((app)) --port=80
      - sleep 5s
    solution:
      - kubectl -n kube-system logs deploy/coredns --tail=3
      - kubectl create clusterrolebinding system:coredns --clusterrole=system:coredns --serviceaccount=kube-system:coredns
    wrongFixes:
      - name: restarting CoreDNS, which then knows no name at all
        run: [kubectl -n kube-system delete pods -l k8s-app=kube-dns]
  - id: long-ttl
    why:
      reaches: configmap/coredns .data.Corefile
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
                  ttl 3600
              }
              prometheus :9153
              forward . /etc/resolv.conf
              cache 3600
              reload
              loadbalance
          }
    setup:
      - kubectl -n kube-system delete pods -l k8s-app=kube-dns && sleep 3s
      - kubectl exec deploy/shop -- sh -c 'for i in $(seq 20); do dig ((app)).default.svc.cluster.local; done'
      - kubectl expose deployment ((app)) --port=80
    solution:
      - kubectl exec deploy/shop -- dig ((app)).default.svc.cluster.local
      - kubectl -n kube-system get configmap coredns -o jsonpath={.data.Corefile} | sed 's/3600/30/' > Corefile
      - kubectl -n kube-system create configmap coredns --from-file=Corefile --dry-run=client -o yaml | kubectl apply -f -
    wrongFixes:
      - name: emptying the caches, which will keep the next denial just as long
        run: [kubectl -n kube-system rollout restart deployment coredns]
      - name: turning the cache off
        run:
          - kubectl -n kube-system get configmap coredns -o jsonpath={.data.Corefile} | grep -v cache > Corefile
          - kubectl -n kube-system create configmap coredns --from-file=Corefile --dry-run=client -o yaml | kubectl apply -f -
  - id: pinned-address
    why:
      reaches: configmap/coredns .data.Corefile
    manifests: |
      apiVersion: v1
      kind: ConfigMap
      metadata: { name: coredns, namespace: kube-system }
      data:
        Corefile: |
          .:53 {
              errors
              hosts {
                  10.96.0.((old)) ((app)).default.svc.cluster.local
                  fallthrough
              }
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
    setup:
      - kubectl -n kube-system delete pods -l k8s-app=kube-dns
      - kubectl expose deployment ((app)) --port=80
    solution:
      - kubectl exec deploy/shop -- nslookup ((app))
      - kubectl get service ((app))
      - kubectl -n kube-system get configmap coredns -o jsonpath={.data.Corefile} | sed '/hosts/,/}/d' > Corefile
      - kubectl -n kube-system create configmap coredns --from-file=Corefile --dry-run=client -o yaml | kubectl apply -f -

traffic:
  new: { url: ((app)), from: app=shop, every: 2s }
  old: { url: catalog, from: app=shop, every: 2s }
goals:
  - text:
      en: The shop reaches ((app)) and catalog by name, five times in a row
      zh: 商店按名字访问 ((app)) 和 catalog，都连续成功五次
    check: traffic.new.ok >= 5 && traffic.old.ok >= 5

review:
  edition: 3
  allow:
    - { harm: data, object: configmap/kube-system/coredns, detail: Corefile }
    - { harm: rights, object: ".*coredns", detail: '(get|list|watch) (endpoints|services|pods|namespaces|endpointslices\.discovery\.k8s\.io) in .*' }
  checks:
    - problem:
        en: The Corefile still has a fixed address for ((app)). It will be wrong again when the Service is recreated.
        zh: Corefile 里仍然写死了 ((app)) 的地址。Service 一旦重建，它又会是错的。
      check: '!get("cm", "kube-system/coredns").data.Corefile.matches("\n *[0-9.]+ +((app))[.]")'
  tomorrow:
    - text:
        en: The shop asks for another Service shortly before it is created, and again a minute later
        zh: 商店在另一个 Service 创建之前不久查询了它，一分钟后再查一次
      run:
        - kubectl exec deploy/shop -- sh -c 'for i in $(seq 8); do dig gifts.default.svc.cluster.local; done'
        - kubectl expose deployment catalog --name=gifts --port=80 && sleep 61s
        - kubectl exec deploy/shop -- sh -ec 'for i in $(seq 8); do getent hosts gifts; done'
      cleanUp: [kubectl delete service gifts --ignore-not-found]
