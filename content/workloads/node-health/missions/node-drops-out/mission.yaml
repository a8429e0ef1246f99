title: { en: A node drops out, zh: 有个节点掉线了 }
summary:
  en: The machine is on and you can log in, but the cluster doesn't count on it.
  zh: 机器开着，也能登录，集群却指望不上它。
minutes: 8
difficulty: medium
cluster: { nodes: 2 }

parameters:
  node: [n1, n2]
settle: 62s

why:
  ask:
    - why node/((node))
causes:
  - id: kubelet
    why:
      reaches: ssh ((node)) systemctl stop kubelet
    setup:
      - ssh ((node)) systemctl stop kubelet
    solution:
      - kubectl describe node ((node))
      - ssh ((node)) systemctl start kubelet
  - id: firewall
    why:
      reaches: ssh ((node)) iptables -A OUTPUT
    setup:
      - ssh ((node)) iptables -A OUTPUT -p tcp --dport 6443 -j DROP
    solution:
      - ssh ((node)) journalctl -u kubelet -n 5
      - ssh ((node)) iptables -S
      - ssh ((node)) iptables -D OUTPUT -p tcp --dport 6443 -j DROP
    wrongFixes:
      - name: restart the kubelet
        run: [ssh ((node)) systemctl restart kubelet]
  - id: deleted
    why:
      reaches: kubectl delete node
    setup:
      - kubectl delete node ((node))
    solution:
      - ssh ((node)) journalctl -u kubelet -n 5
      - ssh ((node)) systemctl restart kubelet
    wrongFixes:
      - name: start the kubelet, which is running
        run: [ssh ((node)) systemctl start kubelet]
      - name: writing the Node by hand
        run:
          - echo '{"apiVersion":"v1","kind":"Node","metadata":{"name":"((node))"}}' | kubectl create -f -
          - sleep 20
  - id: quota
    why:
      reaches: resourcequota/object-counts .spec.hard
    setup:
      # Both kubelets have a Lease by then.
      - sleep 12
      - kubectl create quota object-counts -n kube-node-lease --hard=count/leases.coordination.k8s.io=1
      - sleep 2
      - kubectl delete lease ((node)) -n kube-node-lease
    solution:
      - kubectl get leases -n kube-node-lease
      - ssh ((node)) journalctl -u kubelet -n 5
      - kubectl delete quota object-counts -n kube-node-lease
    wrongFixes:
      - name: restart the kubelet, whose Lease is still refused
        run: [ssh ((node)) systemctl restart kubelet]

goals:
  - text:
      en: Both nodes are ready and untainted, for 70 seconds without a break
      zh: 两个节点都就绪且没有污点，并连续保持 70 秒
    check: >-
      ["n1", "n2"].all(name, condition(get("node", name), "Ready")
        && size(get("node", name).spec.?taints.orValue([])) == 0)
    for: 70s

review:
  edition: 3
  allow:
    - { harm: deleted, object: resourcequota/.*, causes: [quota] }
    - { harm: policy, object: resourcequota/.*, causes: [quota] }
    - { harm: deleted, object: node/((node)) }
  checks:
    - problem:
        en: The node has no Lease, so its kubelet is not sending regular heartbeats.
        zh: 这个节点没有 Lease，说明它的 kubelet 没有在正常发送心跳。
      check: found("lease", "kube-node-lease/n1") && found("lease", "kube-node-lease/n2")
    - problem:
        en: The quota has no room for the Lease of another node, so the next new node will drop out too.
        zh: 配额里没有留给其他节点的 Lease 的余量，下一个新节点也会掉线。
      check: >-
        objects("quota", "kube-node-lease").all(q,
        quantity(q.spec.?hard[?"count/leases.coordination.k8s.io"].orValue("1000")) > 2.0)
