title: { en: Every kubectl command fails, zh: kubectl 命令全部失败 }
summary:
  en: The apps still answer, but nobody can read or change anything in the cluster.
  zh: 应用还能访问，集群里的对象却读不了也改不了。
minutes: 8
difficulty: medium
cluster: { nodes: 1, addons: [raft] }

setup:
  - kubectl create deployment shop --image=shop:3.2
  - kubectl expose deployment shop --port=80
  - sleep 3
  - ssh ((retired)) mv /etc/kubernetes/manifests/etcd.yaml /root/etcd.yaml.bad-disk
  - sleep 3
settle: 4s

why:
  ask:
    - kubectl get pods
    - why request get pods
causes:
  - id: stopped
    why:
      reaches: fault stop ((member))
    parameters: { retired: etcd-1, member: [etcd-2, etcd-3] }
    setup:
      - ssh ((member)) systemctl stop kubelet
      - fault stop ((member))
    solution:
      - etcdctl endpoint status
      - ssh ((member)) crictl ps -a
      - ssh ((member)) systemctl status kubelet
      - ssh ((member)) systemctl start kubelet
  - id: partitioned
    why:
      reaches: ssh ((member)) ip link set eth1 down
    parameters: { retired: etcd-2, member: [etcd-1, etcd-3] }
    setup:
      - ssh ((member)) ip link set eth1 down
    solution:
      - etcdctl endpoint status
      - ssh ((member)) 'crictl logs --tail=4 $(crictl ps -q --name etcd)'
      - ssh ((member)) ip -br link
      - ssh ((member)) ip link set eth1 up
  - id: unreachable
    why:
      reaches: ssh cp1 iptables -A OUTPUT
    parameters: { retired: etcd-3 }
    setup:
      - ssh cp1 iptables -A OUTPUT -p tcp --dport 2379 -j DROP
    solution:
      - etcdctl endpoint status
      - ssh cp1 iptables -S
      - ssh cp1 iptables -D OUTPUT -p tcp --dport 2379 -j DROP

traffic:
  writes: { command: kubectl create configmap probe --dry-run=server && kubectl get namespace default }
goals:
  - text:
      en: The API answers three times in a row
      zh: API 连续三次正常响应
    check: traffic.writes.ok >= 3
rules:
  - text:
      en: "`((retired))` stays stopped"
      zh: "`((retired))` 必须保持停止"
    check: fault("stop", "((retired))")
  - text:
      en: No acknowledged write is lost
      zh: 已确认的写入不能丢失
    check: lostWrites() == 0

wrongFixes:
  - name: start everything
    run: [fault heal]
  - name: restart the API server
    run: ["ssh cp1 'crictl stop $(crictl ps -q --name kube-apiserver)'"]
  - name: bring back the retired member
    run: [ssh ((retired)) mv /root/etcd.yaml.bad-disk /etc/kubernetes/manifests/etcd.yaml]

review: { edition: 3 }
