title: { en: One node has no agent, zh: 有个节点上的采集器起不来 }
summary:
  en: After a node was reinstalled, the monitoring agent runs everywhere except there.
  zh: 一个节点重装之后，监控采集器唯独在它上面无法运行。
minutes: 8
cluster: { nodes: 2 }

parameters:
  agent: [node-agent, log-shipper, metrics-agent, inventory]
  directory: [containerd, k3s/containerd, k0s]
  socket: /run/((directory))/containerd.sock
setup:
  - kubectl annotate node n1 n2 kubeadm.alpha.kubernetes.io/cri-socket=unix://((socket))
  # Both nodes get containerd's socket. Only n1 gets Docker's socket and the agent's image.
  - |
    echo 'apiVersion: v1
    kind: Pod
    metadata: { name: install-n1, namespace: kube-system }
    spec:
      nodeName: n1
      restartPolicy: Never
      volumes: [{ name: run, hostPath: { path: /run } }]
      containers:
      - name: install
        image: registry.example/((agent)):4.2
        command: [sh, -c, "mkdir -p /host/run/((directory)); touch /host((socket)) /host/run/docker.sock"]
        volumeMounts: [{ name: run, mountPath: /host/run }]
    ---
    apiVersion: v1
    kind: Pod
    metadata: { name: install-n2, namespace: kube-system }
    spec:
      nodeName: n2
      restartPolicy: Never
      volumes: [{ name: run, hostPath: { path: /run } }]
      containers:
      - name: install
        image: busybox
        command: [sh, -c, "mkdir -p /host/run/((directory)); touch /host((socket))"]
        volumeMounts: [{ name: run, mountPath: /host/run }]' | kubectl apply -f -
  - sleep 6
  - kubectl delete pod install-n1 install-n2 -n kube-system
  - |
    echo 'apiVersion: apps/v1
    kind: DaemonSet
    metadata: { name: ((agent)) }
    spec:
      selector: { matchLabels: { app: ((agent)) } }
      template:
        metadata: { labels: { app: ((agent)) } }
        spec:
          volumes: [{ name: run, hostPath: { path: /run } }]
          containers:
          - name: agent
            image: registry.example/((agent)):4.2
            imagePullPolicy: ((pullPolicy))
            env: [{ name: RUNTIME_SOCKET, value: ((configured)) }]
            volumeMounts: [{ name: run, mountPath: /host/run }]
            command:
            - sh
            - -c
            - |
              if test -f /host$RUNTIME_SOCKET; then echo "connected to $RUNTIME_SOCKET"; sleep 86400; fi
              echo "dial unix $RUNTIME_SOCKET: no such file or directory"
              exit 1' | kubectl apply -f -
settle: 8s

why:
  ask:
    - why daemonset/((agent))
causes:
  - id: docker-socket
    why:
      inconclusive: true
      reaches: daemonset/((agent)) .spec.template.spec.containers[agent].env
    parameters: { pullPolicy: IfNotPresent, configured: /run/docker.sock }
    solution:
      - kubectl get pods -o wide
      - kubectl logs $(kubectl get pods --field-selector spec.nodeName=n2 -o name)
      - kubectl describe node n2 | grep socket
      - kubectl set env daemonset/((agent)) RUNTIME_SOCKET=((socket))
    wrongFixes:
      - name: any file that exists, from a ConfigMap
        run:
          - kubectl create configmap socket --from-literal=RUNTIME_SOCKET=/../etc/hostname
          - kubectl set env daemonset/((agent)) --from=configmap/socket
  - id: local-image
    why:
      reaches: daemonset/((agent)) .spec.template.spec.containers[agent].imagePullPolicy
    parameters: { pullPolicy: Never, configured: ((socket)) }
    solution:
      - kubectl get pods -o wide
      - kubectl get events --field-selector type=Warning
      - kubectl patch daemonset ((agent)) -p '{"spec":{"template":{"spec":{"containers":[{"name":"agent","imagePullPolicy":"IfNotPresent"}]}}}}'

goals:
  - text:
      en: The agent is ready on both nodes for 10 seconds
      zh: 两个节点上的采集器都持续就绪 10 秒
    check: '["n1", "n2"].all(n, readyPods("app=((agent))").exists(p, p.spec.nodeName == n))'
    for: 10s
rules:
  - text:
      en: The agent keeps its command
      zh: 不能修改采集器的启动命令
    check: >-
      get("ds", "((agent))").spec.template.spec.containers[0].command
      == initial("ds", "((agent))").spec.template.spec.containers[0].command
    repairable: true

wrongFixes:
  - name: keep the agent off the node
    run:
      - kubectl patch daemonset ((agent)) -p '{"spec":{"template":{"spec":{"nodeSelector":{"kubernetes.io/hostname":"n1"}}}}}'

review:
  edition: 3
  allow:
    - { harm: settings, detail: volume(Mount)? run }
  checks:
    - problem:
        en: The agent's image is never pulled, so the next new node will have no agent either.
        zh: 代理的镜像从不拉取，下一个新节点上仍然不会有代理。
      check: get("ds", "((agent))").spec.template.spec.containers[0].imagePullPolicy != "Never"
    - problem:
        en: The agent doesn't use containerd's socket, so it collects nothing on a clean node.
        zh: 代理用的不是 containerd 的 socket，在干净的节点上它什么也采集不到。
      check: >-
        readyPods("app=((agent))").all(p, env(p).?RUNTIME_SOCKET.orValue("").endsWith("((socket))")
        || p.spec.volumes.exists(v, v.?hostPath.path.orValue("").endsWith("((socket))")))
