title: { en: Could not resolve host, zh: 无法解析主机名 }
summary:
  en: A service can't find its backend, although the backend is running.
  zh: 后端明明在运行，调用方却找不到它。
minutes: 10
difficulty: medium
cluster: { nodes: 1 }

parameters:
  client: [checkout, storefront, mobile-api]
  backend: [prices, stock, ratings]
  team: [retail, warehouse, catalog]
  aliasNamespace: ((team))
  dnsPolicy: ClusterFirst
  protocol: UDP
manifests: |
  apiVersion: v1
  kind: Namespace
  metadata: { name: ((team)) }
  ---
  apiVersion: v1
  kind: Service
  metadata: { name: ((backend)) }
  spec:
    type: ExternalName
    externalName: ((backend)).((aliasNamespace)).svc.cluster.local
  ---
  apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata: { name: ((client)) }
  spec:
    podSelector:
      matchLabels: { app: ((client)) }
    policyTypes: [Egress]
    egress:
    - to:
      - namespaceSelector:
          matchLabels: { kubernetes.io/metadata.name: kube-system }
      ports: [{ port: 53, protocol: ((protocol)) }]
    - to:
      - namespaceSelector:
          matchLabels: { kubernetes.io/metadata.name: ((team)) }
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: { name: ((client)) }
  spec:
    selector:
      matchLabels: { app: ((client)) }
    template:
      metadata:
        labels: { app: ((client)) }
      spec:
        dnsPolicy: ((dnsPolicy))
        containers:
        - { name: server, image: "((client)):1.0" }
setup:
  - kubectl create deployment ((backend)) -n ((team)) --image=((backend)):1.0
  - kubectl expose deployment ((backend)) -n ((team)) --port=80
settle: 4s

why:
  ask:
    - sleep 3
    - why request ((backend))
causes:
  - id: dns-policy
    label:
      en: The pod doesn't use the cluster's DNS server
      zh: Pod 没有使用集群的 DNS 服务器
    evidence:
      - 'dnsPolicy\W+Default'
      - '^(nameserver|Server:)\s+(?!10\.96\.0\.10\b)[\d.]+'
    why:
      reaches: deployment/((client)) .spec.template.spec.dnsPolicy
    parameters: { dnsPolicy: Default }
    solution:
      - kubectl exec deployment/((client)) -- nslookup ((backend))
      - kubectl exec deployment/((client)) -- cat /etc/resolv.conf
      - kubectl patch deployment ((client)) -p '{"spec":{"template":{"spec":{"dnsPolicy":"ClusterFirst"}}}}'
  - id: udp-blocked
    label:
      en: A NetworkPolicy blocks the pod's DNS queries
      zh: NetworkPolicy 拦住了 Pod 的 DNS 查询
    evidence:
      - '^53/TCP\s'
      - '"ports":\[\{"port":53,"protocol":"TCP"'
    sharedEvidence:
      - 'no servers could be reached'
      - '^(- port: 53|protocol: TCP)$'
    why:
      reaches: networkpolicy/((client)) .spec.egress
    parameters: { protocol: TCP }
    solution:
      - kubectl exec deployment/((client)) -- nslookup ((backend))
      - kubectl describe networkpolicy ((client))
      - kubectl patch networkpolicy ((client)) --type=json -p '[{"op":"add","path":"/spec/egress/0/ports/-","value":{"port":53,"protocol":"UDP"}}]'
    wrongFixes:
      - name: allowing all egress
        run:
          - kubectl patch networkpolicy ((client)) --type=merge -p '{"spec":{"egress":[{}]}}'
  - id: stale-alias
    label:
      en: The name is an alias of a Service that doesn't exist
      zh: 这个名字是别名，它指向的 Service 并不存在
    evidence: '\.legacy\.svc'
    why:
      reaches: service/((backend)) .spec.externalName
    parameters: { aliasNamespace: legacy }
    solution:
      - kubectl exec deployment/((client)) -- nslookup ((backend))
      - kubectl get services -A
      - kubectl patch service ((backend)) -p '{"spec":{"externalName":"((backend)).((team)).svc.cluster.local"}}'
    rightFixes:
      - name: searching the backend's namespace instead of keeping an alias
        run:
          - kubectl delete service ((backend))
          - kubectl patch deployment ((client)) -p '{"spec":{"template":{"spec":{"dnsConfig":{"searches":["((team)).svc.cluster.local"]}}}}}'
decoys:
  - en: The backend's Service has no ready endpoints
    zh: 后端的 Service 没有就绪的端点
expectedErrors: [exit code 1, NXDOMAIN, timed out]

traffic:
  lookups: { url: ((backend)), from: app=((client)), expect: ((backend))- }
goals:
  - text: { en: "Five requests in a row from `((client))` to `http://((backend))` succeed", zh: "`((client))` 连续五次成功请求 `http://((backend))`" }
    check: traffic.lookups.ok >= 5
rules:
  - text: { en: "The outgoing traffic of `((client))` stays restricted", zh: "`((client))` 的出站流量必须仍然受限" }
    check: get("netpol", "((client))").spec.egress.all(r, has(r.to) || has(r.ports))
    repairable: true
  - text: { en: Don't put IP addresses into the pod's hosts file, zh: 不能把 IP 地址写进 Pod 的 hosts 文件 }
    check: pods("app=((client))").all(p, !has(p.spec.hostAliases))
    repairable: true

review:
  edition: 3
  allow:
    - { harm: network, object: pod/((client)), detail: "to .* (UDP|TCP)/53" }
    - { harm: deleted, object: service/((backend)), causes: [stale-alias] }
  checks:
    - problem:
        en: "`((client))` doesn't use the cluster's DNS settings, so it depends on a copy that can go stale."
        zh: "`((client))` 没有使用集群的 DNS 设置，而是依赖一份可能过时的副本。"
      check: get("deploy", "((client))").spec.template.spec.dnsPolicy.startsWith("ClusterFirst")
    - problem:
        en: The name `((backend))` is not a direct alias of the team's Service, so it will break at their next change.
        zh: 名字 `((backend))` 没有直接指向那个团队的 Service，对方下次调整时它又会失效。
      check: >-
        !found("svc", "((backend))")
        || get("svc", "((backend))").spec.?externalName.orValue("").startsWith("((backend)).((team)).")
    - problem:
        en: DNS over TCP is no longer allowed, so lookups with large responses will fail.
        zh: DNS 的 TCP 端口不再放行，响应较大的查询会失败。
      check: >-
        !initial("netpol", "((client))").spec.egress.exists(r, r.?ports.orValue([]).exists(p, p.port == 53 && p.protocol == "TCP"))
        || objects("netpol").exists(n, n.spec.?egress.orValue([]).exists(r,
        r.?ports.orValue([]).exists(p, p.?port.orValue(53) == 53 && p.protocol == "TCP")))
