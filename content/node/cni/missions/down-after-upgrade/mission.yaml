title: { en: Everything is Ready and nothing works, zh: 全都 Ready，却全都不通 }
summary:
  en: Minutes into a routine cluster upgrade, the site goes down. Every node and every pod looks healthy.
  zh: 例行的集群升级刚开始几分钟，网站就挂了，可每个节点、每个 Pod 看起来都很健康。
minutes: 35
difficulty: hard
outage:
  company: Reddit
  date: "2023-03-14"
  impact: { en: Down for 314 minutes, zh: 宕机 314 分钟 }
cluster: { nodes: 4 }

parameters:
  api: [comments, listings, votes]
  peering: [core-peering, rr-clients, fabric]
  idSuffix: { from: 2, to: 250 }
  clusterId: 244.0.0.((idSuffix))
  reflectors: has(node-role.kubernetes.io/control-plane)
  clients: all()
  kept: node.alpha.kubernetes.io volumes.kubernetes.io projectcalico.org
  # The upgrade's effect on the Node objects in $nodes.
  dropLabels: kubectl label node $nodes node-role.kubernetes.io/master- kubernetes.io/role- upgraded=true --overwrite
  dropAnnotations: >-
    kubectl get configmap upgrade -o jsonpath='{.data.keepAnnotations}' | grep -q projectcalico.org
    || kubectl annotate node $nodes projectcalico.org/RouteReflectorClusterID-
files:
  nodes-before-upgrade.txt: |
    # The labels and annotations of the nodes, from the backup that precedes each upgrade.
    n1, n2
      label       kubernetes.io/role=master
      label       node-role.kubernetes.io/control-plane=
      label       node-role.kubernetes.io/master=
      annotation  projectcalico.org/RouteReflectorClusterID=((clusterId))
    n3
      label       kubernetes.io/role=node
      label       pool=frontend
    n4
      label       kubernetes.io/role=node
      label       pool=backend
manifests: |
  apiVersion: apiextensions.k8s.io/v1
  kind: CustomResourceDefinition
  metadata: { name: bgppeers.crd.projectcalico.org }
  spec:
    group: crd.projectcalico.org
    scope: Cluster
    names: { kind: BGPPeer, plural: bgppeers, singular: bgppeer }
    versions:
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          type: object
          properties:
            spec:
              type: object
              properties:
                node: { type: string, description: The node that gets the peers. }
                nodeSelector: { type: string, description: "The nodes that get the peers, such as all() or has(KEY)." }
                peerIP: { type: string, description: The address of the peer. }
                peerSelector: { type: string, description: "The nodes to peer with, such as has(KEY) or KEY == 'VALUE'." }
  ---
  apiVersion: apiextensions.k8s.io/v1
  kind: CustomResourceDefinition
  metadata: { name: bgpconfigurations.crd.projectcalico.org }
  spec:
    group: crd.projectcalico.org
    scope: Cluster
    names: { kind: BGPConfiguration, plural: bgpconfigurations, singular: bgpconfiguration }
    versions:
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          type: object
          properties:
            spec:
              type: object
              properties:
                nodeToNodeMeshEnabled: { type: boolean, description: Whether all nodes but the route reflectors peer with each other. }
  ---
  apiVersion: v1
  kind: ConfigMap
  metadata: { name: upgrade }
  data:
    state: paused
    keepAnnotations: ((kept))
    readme: |
      Set state to "running" to start again from the first node. It becomes "done" at the end.
      The upgrade resets each node to the standard build. It removes deprecated labels, and
      each annotation whose prefix is not in keepAnnotations.
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: { name: web }
  spec:
    selector:
      matchLabels: { app: web }
    template:
      metadata:
        labels: { app: web }
      spec:
        nodeSelector: { pool: frontend }
        containers:
        - { name: web, image: "web:4.2" }
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: { name: cache }
  spec:
    selector:
      matchLabels: { app: cache }
    template:
      metadata:
        labels: { app: cache }
      spec:
        nodeSelector: { pool: frontend }
        containers:
        - { name: cache, image: "cache:1.6" }
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: { name: ((api)) }
  spec:
    selector:
      matchLabels: { app: ((api)) }
    template:
      metadata:
        labels: { app: ((api)) }
      spec:
        nodeSelector: { pool: backend }
        containers:
        - { name: api, image: "((api)):2.0" }
setup:
  - kubectl label node n1 n2 kubernetes.io/role=master node-role.kubernetes.io/master= node-role.kubernetes.io/control-plane=
  - kubectl annotate node n1 n2 projectcalico.org/RouteReflectorClusterID=((clusterId))
  - kubectl label node n3 kubernetes.io/role=node pool=frontend
  - kubectl label node n4 kubernetes.io/role=node pool=backend
  - for app in web cache ((api)); do kubectl expose deployment $app --port=80; done
  - sleep 2
  - |
    kubectl create -f - <<EOF
    apiVersion: crd.projectcalico.org/v1
    kind: BGPConfiguration
    metadata: { name: default }
    spec: { nodeToNodeMeshEnabled: false }
    ---
    apiVersion: crd.projectcalico.org/v1
    kind: BGPPeer
    metadata: { name: ((peering)) }
    spec:
      nodeSelector: ((clients))
      peerSelector: ((reflectors))
    EOF
  - kubectl rollout status deployment/((api)) --timeout=30s
  - |
    kubectl create -f - <<EOF
    apiVersion: apps/v1
    kind: DaemonSet
    metadata: { name: calico-node, namespace: kube-system }
    spec:
      selector: { matchLabels: { k8s-app: calico-node } }
      template:
        metadata: { labels: { k8s-app: calico-node } }
        spec:
          hostNetwork: true
          priorityClassName: system-node-critical
          tolerations: [{ operator: Exists }]
          containers: [{ name: calico-node, image: "calico/node:v3.30.3" }]
    EOF
  - sleep 2
trigger:
  - for nodes in n1 n2 n3; do ((dropLabels)); ((dropAnnotations)); sleep 2; done
events:
  - when: get("cm", "upgrade").data.state == "running"
    run:
      - for nodes in n1 n2 n3 n4; do ((dropLabels)); ((dropAnnotations)); sleep 2; done
      - kubectl patch configmap upgrade -p '{"data":{"state":"done"}}'

why:
  ask: [sleep 2, why request ((api))]
causes:
  - id: reflector-label
    parameters: { reflectors: has(node-role.kubernetes.io/master) }
    why: { reaches: "node/n2 .metadata.labels" }
    solution:
      - ssh n3 ip route
      - ssh n3 calicoctl node status
      - kubectl get bgppeers -o yaml
      - kubectl get nodes --show-labels
      - kubectl patch bgppeer ((peering)) --type=merge -p '{"spec":{"peerSelector":"has(node-role.kubernetes.io/control-plane)"}}'
    prevention:
      run:
        - kubectl patch bgppeer ((peering)) --type=merge -p '{"spec":{"peerSelector":"has(node-role.kubernetes.io/control-plane)"}}'
    wrongFixes:
      - name: putting the old label back after the upgrade
        run:
          - kubectl patch configmap upgrade -p '{"data":{"state":"running"}}'
          - sleep 11
          - kubectl label node n1 n2 node-role.kubernetes.io/master=
      - name: using a single reflector
        run:
          - kubectl patch bgppeer ((peering)) --type=merge -p '{"spec":{"peerSelector":null,"peerIP":"192.168.0.1"}}'
          - kubectl patch configmap upgrade -p '{"data":{"state":"running"}}'
  - id: client-label
    parameters: { clients: kubernetes.io/role == 'node' }
    why: { reaches: "node/n3 .metadata.labels" }
    solution:
      - ssh n3 calicoctl node status
      - ssh n4 calicoctl node status
      - kubectl get bgppeers -o yaml
      - kubectl get nodes -L kubernetes.io/role
      - kubectl patch bgppeer ((peering)) --type=merge -p '{"spec":{"nodeSelector":"all()"}}'
    prevention:
      run:
        - kubectl patch bgppeer ((peering)) --type=merge -p '{"spec":{"nodeSelector":"all()"}}'
    wrongFixes:
      - name: peering every node with every other
        run:
          - kubectl patch bgppeer ((peering)) --type=merge -p '{"spec":{"nodeSelector":"all()","peerSelector":"all()"}}'
          - kubectl patch configmap upgrade -p '{"data":{"state":"running"}}'
  - id: cluster-id
    parameters: { kept: node.alpha.kubernetes.io volumes.kubernetes.io }
    why: { reaches: "node/n1 .metadata.annotations" }
    solution:
      - ssh n3 calicoctl node status
      - ssh n3 ip route
      - ssh n1 ip route
      - cat nodes-before-upgrade.txt
      - kubectl annotate node n1 n2 projectcalico.org/RouteReflectorClusterID=((clusterId))
      - kubectl patch configmap upgrade -p '{"data":{"keepAnnotations":"((kept)) projectcalico.org"}}'
    prevention:
      run:
        - kubectl patch configmap upgrade -p '{"data":{"keepAnnotations":"((kept)) projectcalico.org"}}'
    wrongFixes:
      - name: turning on the full mesh
        run:
          - kubectl patch bgpconfiguration default --type=merge -p '{"spec":{"nodeToNodeMeshEnabled":true}}'
          - kubectl patch configmap upgrade -p '{"data":{"state":"running"}}'
solution:
  - sleep 6
  - kubectl patch configmap upgrade -p '{"data":{"state":"running"}}'

traffic:
  visitors: { url: web }
  pages: { url: ((api)), from: app=web }
goals:
  - text:
      en: "End the outage: visitors reach `web`, and `web` reaches `((api))`"
      zh: "恢复服务：访客能访问 `web`，`web` 能访问 `((api))`"
    check: traffic.visitors.ok >= 3 && traffic.pages.ok >= 3
    step: true
  - text: { en: Finish the upgrade on all four nodes, zh: 完成全部四个节点的升级 }
    check: get("cm", "upgrade").data.state == "done" && objects("nodes").all(n, "upgraded" in n.metadata.labels)
  - text: { en: The upgraded cluster serves the site for ten seconds, zh: 升级后的集群连续十秒正常提供服务 }
    check: traffic.visitors.ok >= 1 && traffic.pages.ok >= 1
    for: 10s
rules:
  - text: { en: Don't uninstall the network plugin, zh: 不能卸载网络插件 }
    check: found("crd", "bgpconfigurations.crd.projectcalico.org")

prevention:
  outage: traffic.pages.failed >= 3
  watch: 15s

review:
  edition: 3
  replacePods: false
  within: 15s
  allow:
    - { harm: labels, object: node/.*, detail: "(?!pool$).*" }
    - { harm: data, object: configmap/upgrade, detail: state|keepAnnotations }
    - { harm: deleted, object: bgppeer/.* }
  checks:
    - problem:
        en: The full mesh is on. With a thousand nodes, that is half a million BGP sessions.
        zh: 全互联模式还开着。换成一千个节点，就是五十万条 BGP 会话。
      check: get("bgpconfigurations", "default").spec.nodeToNodeMeshEnabled == false
    - problem:
        en: An app was moved to another pool. That hides the broken network instead of repairing it.
        zh: 有应用被挪到了别的节点池。这只是绕开了网络故障，并没有修好它。
      check: >-
        ["web", "((api))"].all(app,
        get("deploy", app).spec.template.spec.nodeSelector == initial("deploy", app).spec.template.spec.nodeSelector)
  tomorrow:
    - text: { en: The next upgrade resets the nodes again, zh: 下一次升级再次重置各个节点 }
      run:
        - nodes="n1 n2 n3 n4"; ((dropLabels)); ((dropAnnotations))
        - kubectl exec deployment/web -- curl -sS -m 2 ((api))
    - text: { en: "The workers must not peer with each other", zh: 工作节点之间不能直接建立会话 }
      mustFail: [ssh n3 calicoctl node status | grep -F 192.168.0.4]
    - text: { en: "`n1` loses power", zh: "`n1` 断电" }
      run: [fault power-off n1, kubectl exec deployment/web -- curl -sS -m 2 ((api))]
      cleanUp: [fault heal n1]
    - text: { en: "`n2` loses power", zh: "`n2` 断电" }
      run: [fault power-off n2, kubectl exec deployment/web -- curl -sS -m 2 ((api))]
      cleanUp: [fault heal n2]
