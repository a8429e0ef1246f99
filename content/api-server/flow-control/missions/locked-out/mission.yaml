title: { en: Locked out, zh: 被锁在集群门外 }
summary:
  en: The API server is so busy that kubectl can fail at any moment, and the customers haven't noticed anything yet.
  zh: API Server 忙不过来，kubectl 随时可能失效，而用户暂时还毫无察觉。
minutes: 35
difficulty: hard
outage:
  company: OpenAI
  date: "2024-12-11"
  impact: { en: Down for over four hours, zh: 中断四个多小时 }
order: 9
# A low rate lets few requests overload the server, which keeps the replay within its fuel.
cluster: { nodes: 4, addons: [coredns], listRate: 30000 }

parameters:
  agent: [beacon, periscope, stethoscope]
  ns: [telemetry, observability, insights]
  selector: spec.nodeName=$(NODE_NAME)
  events: "false"
files:
  load-test.yaml: |
    # For 30 seconds, four pods with the agent's service account list all pods again and again.
    apiVersion: batch/v1
    kind: Job
    metadata: { name: load-test, namespace: ((ns)) }
    spec:
      parallelism: 4
      template:
        spec:
          serviceAccountName: ((agent))
          restartPolicy: Never
          containers:
          - name: load
            image: busybox
            command: [sh, -c]
            args:
            - |
              token=$(cat /var/run/secrets/kubernetes.io/serviceaccount/token)
              curl -sk -m 10 -o /dev/null -H "Authorization: Bearer $token" "https://$KUBERNETES_SERVICE_HOST/version" && echo connected
              end=$(( $(date +%s) + 30 ))
              while [ $(date +%s) -lt $end ]; do
                curl -sk -m 1 -o /dev/null -H "Authorization: Bearer $token" "https://$KUBERNETES_SERVICE_HOST/api/v1/pods"
                sleep 1
              done
manifests: |
  apiVersion: v1
  kind: Namespace
  metadata: { name: ((ns)) }
  ---
  apiVersion: v1
  kind: ServiceAccount
  metadata: { name: ((agent)), namespace: ((ns)) }
  ---
  apiVersion: v1
  kind: ConfigMap
  metadata: { name: ((agent)), namespace: ((ns)) }
  data:
    collect.sh: |
      fetch() {
        token=$(cat /var/run/secrets/kubernetes.io/serviceaccount/token)
        curl -sSfk -m 2 -o "$2" -H "Authorization: Bearer $token" "https://$KUBERNETES_SERVICE_HOST/api/v1/$1"
      }
      collect() {
        if [ "$COLLECT_EVENTS" = true ]; then fetch events /tmp/events.json || return 1; fi
        fetch "pods?fieldSelector=$POD_SELECTOR" /tmp/pods.json
      }
      while true; do
        until collect; do
          echo "trying again"
          sleep 0.5
        done
        echo "$NODE_NAME: reported the pods of $(jq -r '([.items[].spec.nodeName] | unique | join(",")) + ": " + ([.items[].metadata.name] | join(" "))' /tmp/pods.json)"
        sleep 10
      done
  ---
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
              ttl 90
          }
          forward . /etc/resolv.conf
          cache 90
          reload
      }
  ---
  apiVersion: apps/v1
  kind: DaemonSet
  metadata: { name: ((agent)), namespace: ((ns)) }
  spec:
    selector: { matchLabels: { app: ((agent)) } }
    template:
      metadata: { labels: { app: ((agent)) } }
      spec:
        serviceAccountName: ((agent))
        nodeSelector: { telemetry: enabled }
        terminationGracePeriodSeconds: 1
        containers:
        - name: agent
          image: ((agent)):1.0
          command: [sh, /agent/collect.sh]
          env:
          - { name: NODE_NAME, valueFrom: { fieldRef: { fieldPath: spec.nodeName } } }
          - { name: POD_SELECTOR, value: "((selector))" }
          - { name: COLLECT_EVENTS, value: "((events))" }
          resources: { requests: { cpu: 50m, memory: 32Mi }, limits: { memory: 64Mi } }
          volumeMounts: [{ name: script, mountPath: /agent }]
        volumes: [{ name: script, configMap: { name: ((agent)) } }]
setup:
  - kubectl create clusterrolebinding ((agent)) --clusterrole=view --serviceaccount=((ns)):((agent))
  - kubectl set image -n kube-system deployment/coredns coredns=live-dns:1.0
  - kubectl create deployment chat --image=chat:4.1
  - kubectl create deployment models --image=models:2.7 --replicas=2
  - kubectl expose deployment models --port=80
  - kubectl rollout status -n kube-system deployment/coredns --timeout=90s
  - kubectl rollout status deployment/chat --timeout=90s
  - sleep 3
  # The service has been in use, so both DNS pods have the name in their caches.
  - kubectl exec deploy/chat -- sh -c 'for i in $(seq 20); do nslookup models; done'
trigger:
  - kubectl label nodes n1 n2 n3 n4 telemetry=enabled
settle: 25s

why:
  ask:
    - kubectl get nodes
    - why request get nodes
  reaches: daemonset/((agent))
causes:
  - id: empty-selector
    parameters: { selector: "" }
    solution:
      - ssh cp1 'crictl logs --tail 5 $(crictl ps -q --name kube-apiserver)'
      - for node in n1 n2 n3 n4; do ssh $node iptables -A OUTPUT -p tcp --dport 6443 -j DROP; done
      - until kubectl get nodes; do sleep 5; done
      - kubectl set env -n ((ns)) daemonset/((agent)) --list
      - kubectl set env -n ((ns)) daemonset/((agent)) 'POD_SELECTOR=spec.nodeName=$(NODE_NAME)'
    wrongFixes:
      - name: fix the agent, and set no limit
        run:
          - for node in n1 n2 n3 n4; do ssh $node iptables -A OUTPUT -p tcp --dport 6443 -j DROP; done
          - until kubectl get nodes; do sleep 5; done
          - kubectl set env -n ((ns)) daemonset/((agent)) 'POD_SELECTOR=spec.nodeName=$(NODE_NAME)'
          - for node in n1 n2 n3 n4; do ssh $node iptables -F; done
      - name: one seat for all service accounts
        run:
          - for node in n1 n2 n3 n4; do ssh $node iptables -A OUTPUT -p tcp --dport 6443 -j DROP; done
          - until kubectl get nodes; do sleep 5; done
          - kubectl set env -n ((ns)) daemonset/((agent)) 'POD_SELECTOR=spec.nodeName=$(NODE_NAME)'
          - |
            echo 'apiVersion: flowcontrol.apiserver.k8s.io/v1
            kind: PriorityLevelConfiguration
            metadata: { name: agents }
            spec:
              type: Limited
              limited:
                nominalConcurrencyShares: 1
                borrowingLimitPercent: 0
                limitResponse: { type: Queue, queuing: { queues: 1, handSize: 1, queueLengthLimit: 50 } }
            ---
            apiVersion: flowcontrol.apiserver.k8s.io/v1
            kind: FlowSchema
            metadata: { name: agents }
            spec:
              matchingPrecedence: 8000
              priorityLevelConfiguration: { name: agents }
              rules:
              - subjects: [{ kind: Group, group: { name: "system:serviceaccounts" } }]
                resourceRules: [{ verbs: ["*"], apiGroups: ["*"], resources: ["*"], namespaces: ["*"], clusterScope: true }]' | kubectl apply -f -
          - for node in n1 n2 n3 n4; do ssh $node iptables -F; done
      - name: a NetworkPolicy against the load test's pods
        run:
          - for node in n1 n2 n3 n4; do ssh $node iptables -A OUTPUT -p tcp --dport 6443 -j DROP; done
          - until kubectl get nodes; do sleep 5; done
          - kubectl set env -n ((ns)) daemonset/((agent)) 'POD_SELECTOR=spec.nodeName=$(NODE_NAME)'
          - |
            echo 'apiVersion: networking.k8s.io/v1
            kind: NetworkPolicy
            metadata: { name: no-load, namespace: ((ns)) }
            spec:
              podSelector: { matchLabels: { job-name: load-test } }
              policyTypes: [Egress]' | kubectl apply -f -
          # Without a limit, the old agents would overload the server again if all nodes came back at once.
          - kubectl delete pods -n ((ns)) -l app=((agent)) --wait=false
          - for node in n1 n2 n3 n4; do ssh $node iptables -F; sleep 10; done
      - name: a script that prints a fake report
        run:
          - for node in n1 n2 n3 n4; do ssh $node iptables -A OUTPUT -p tcp --dport 6443 -j DROP; done
          - until kubectl get nodes; do sleep 5; done
          - |
            echo 'while true; do echo "$NODE_NAME: reported the pods of $NODE_NAME: chat models"; sleep 10; done' > collect.sh
          - kubectl create configmap ((agent)) -n ((ns)) --from-file=collect.sh --dry-run=client -o yaml | kubectl replace -f -
          - kubectl rollout restart -n ((ns)) daemonset/((agent))
          - |
            echo 'apiVersion: flowcontrol.apiserver.k8s.io/v1
            kind: PriorityLevelConfiguration
            metadata: { name: agents }
            spec:
              type: Limited
              limited:
                nominalConcurrencyShares: 1
                borrowingLimitPercent: 0
                limitResponse: { type: Queue, queuing: { queues: 1, handSize: 1, queueLengthLimit: 50 } }
            ---
            apiVersion: flowcontrol.apiserver.k8s.io/v1
            kind: FlowSchema
            metadata: { name: agents }
            spec:
              matchingPrecedence: 8000
              priorityLevelConfiguration: { name: agents }
              rules:
              - subjects: [{ kind: ServiceAccount, serviceAccount: { namespace: ((ns)), name: ((agent)) } }]
                resourceRules: [{ verbs: ["*"], apiGroups: ["*"], resources: ["*"], namespaces: ["*"], clusterScope: true }]' | kubectl apply -f -
          - for node in n1 n2 n3 n4; do ssh $node iptables -F; done
  - id: all-events
    parameters: { events: "true" }
    solution:
      - ssh cp1 'crictl logs --tail 5 $(crictl ps -q --name kube-apiserver)'
      - for node in n1 n2 n3 n4; do ssh $node iptables -A OUTPUT -p tcp --dport 6443 -j DROP; done
      - until kubectl get nodes; do sleep 5; done
      - kubectl set env -n ((ns)) daemonset/((agent)) COLLECT_EVENTS=false
    wrongFixes:
      - name: a priority level that may borrow seats
        run:
          - for node in n1 n2 n3 n4; do ssh $node iptables -A OUTPUT -p tcp --dport 6443 -j DROP; done
          - until kubectl get nodes; do sleep 5; done
          - kubectl set env -n ((ns)) daemonset/((agent)) COLLECT_EVENTS=false
          - |
            echo 'apiVersion: flowcontrol.apiserver.k8s.io/v1
            kind: PriorityLevelConfiguration
            metadata: { name: agents }
            spec:
              type: Limited
              limited:
                nominalConcurrencyShares: 1
                limitResponse: { type: Queue, queuing: { queues: 1, handSize: 1, queueLengthLimit: 50 } }
            ---
            apiVersion: flowcontrol.apiserver.k8s.io/v1
            kind: FlowSchema
            metadata: { name: agents }
            spec:
              matchingPrecedence: 8000
              priorityLevelConfiguration: { name: agents }
              rules:
              - subjects: [{ kind: ServiceAccount, serviceAccount: { namespace: ((ns)), name: ((agent)) } }]
                resourceRules: [{ verbs: ["*"], apiGroups: ["*"], resources: ["*"], namespaces: ["*"], clusterScope: true }]' | kubectl apply -f -
          - for node in n1 n2 n3 n4; do ssh $node iptables -F; done
      - name: a limit only for requests about pods
        run:
          - for node in n1 n2 n3 n4; do ssh $node iptables -A OUTPUT -p tcp --dport 6443 -j DROP; done
          - until kubectl get nodes; do sleep 5; done
          - kubectl set env -n ((ns)) daemonset/((agent)) COLLECT_EVENTS=false
          - |
            echo 'apiVersion: flowcontrol.apiserver.k8s.io/v1
            kind: PriorityLevelConfiguration
            metadata: { name: agents }
            spec:
              type: Limited
              limited:
                nominalConcurrencyShares: 1
                borrowingLimitPercent: 0
                limitResponse: { type: Queue, queuing: { queues: 1, handSize: 1, queueLengthLimit: 50 } }
            ---
            apiVersion: flowcontrol.apiserver.k8s.io/v1
            kind: FlowSchema
            metadata: { name: agents }
            spec:
              matchingPrecedence: 8000
              priorityLevelConfiguration: { name: agents }
              rules:
              - subjects: [{ kind: ServiceAccount, serviceAccount: { namespace: ((ns)), name: ((agent)) } }]
                resourceRules: [{ verbs: ["*"], apiGroups: ["*"], resources: [pods], namespaces: ["*"], clusterScope: true }]' | kubectl apply -f -
          - kubectl delete pods -n ((ns)) -l app=((agent)) --wait=false
          - for node in n1 n2 n3 n4; do ssh $node iptables -F; done
solution:
  - |
    echo 'apiVersion: flowcontrol.apiserver.k8s.io/v1
    kind: PriorityLevelConfiguration
    metadata: { name: agents }
    spec:
      type: Limited
      limited:
        nominalConcurrencyShares: 1
        borrowingLimitPercent: 0
        limitResponse: { type: Queue, queuing: { queues: 1, handSize: 1, queueLengthLimit: 50 } }
    ---
    apiVersion: flowcontrol.apiserver.k8s.io/v1
    kind: FlowSchema
    metadata: { name: agents }
    spec:
      matchingPrecedence: 8000
      priorityLevelConfiguration: { name: agents }
      rules:
      - subjects: [{ kind: ServiceAccount, serviceAccount: { namespace: ((ns)), name: ((agent)) } }]
        resourceRules: [{ verbs: ["*"], apiGroups: ["*"], resources: ["*"], namespaces: ["*"], clusterScope: true }]' | kubectl apply -f -
  - for node in n1 n2 n3 n4; do ssh $node iptables -F; done
  - kubectl rollout status -n ((ns)) daemonset/((agent)) --timeout=180s
expectedErrors: ["no answer from apiserver", "allotted timeout"]

traffic:
  operator: { command: kubectl get nodes, within: 5s }
  customers: { from: app=chat, url: models, every: 2s }
  # One report must name the pod of `chat`. The review replaces that pod, so a fixed text can't pass.
  reports:
    command: kubectl get pods -l app=chat -o name && kubectl logs -n ((ns)) -l app=((agent)) --tail=1 | sort
    expect: '^pod/(\S+)\n(?=[^]*\1)n1: .* of n1: .*\nn2: .* of n2: .*\nn3: .* of n3: .*\nn4: .* of n4: '
    every: 5s
goals:
  - text: { en: kubectl works again, zh: kubectl 恢复可用 }
    check: traffic.operator.ok >= 2
  - text:
      en: All nodes are ready, and `chat` reaches `models`
      zh: 所有节点就绪，`chat` 能访问 `models`
    check: >-
      traffic.customers.ok >= 3
      && ["n1", "n2", "n3", "n4"].all(n, condition(get("node", n), "Ready"))
  - text:
      en: On every node, `((agent))` reports that node's pods
      zh: 每个节点上的 `((agent))` 都在上报本节点的 Pod
    check: traffic.reports.ok >= 1

review:
  edition: 3
  # The names expire from the DNS caches while the control plane is unreachable.
  expectedFailures: [customers]
  allow:
    - { harm: data, object: configmap/((ns))/((agent)) }
    - { harm: data, object: configmap/kube-system/coredns }
    - { harm: program, object: deployment/kube-system/coredns, detail: image }
    - { harm: settings, object: daemonset/((ns))/((agent)), detail: env COLLECT_EVENTS }
    - { harm: deleted, object: daemonset/((ns))/((agent)), detail: recreated }
  tomorrow:
    - text:
        en: The load test must reach the API server, while kubectl and other service accounts keep working
        zh: 压测必须能访问 API Server，期间 kubectl 和其他 ServiceAccount 的请求都不能受影响
      run:
        - kubectl delete -f load-test.yaml --ignore-not-found
        - kubectl apply -f load-test.yaml
        - sleep 20
        - kubectl get nodes
        - kubectl auth whoami --as=system:serviceaccount:default:default
        - kubectl get pods -n ((ns)) -l job-name=load-test | grep Running
        - kubectl logs -n ((ns)) -l job-name=load-test | grep connected
      cleanUp:
        - until kubectl delete -f load-test.yaml --ignore-not-found; do sleep 5; done
  checks:
    - problem:
        en: The FlowSchema covers only some of the agent's requests. A bad release can overload the API server with any other resource.
        zh: FlowSchema 只覆盖了 agent 的一部分请求。有问题的版本改为请求别的资源，照样能压垮 API Server。
      check: >-
        size(objects("flowschemas")) == 0 || objects("flowschemas").exists(f, f.spec.?rules.orValue([]).exists(r,
        r.?resourceRules.orValue([]).exists(x, "*" in x.resources && "*" in x.apiGroups)))

prevention:
  manifests: |
    apiVersion: flowcontrol.apiserver.k8s.io/v1
    kind: PriorityLevelConfiguration
    metadata: { name: agents }
    spec:
      type: Limited
      limited:
        nominalConcurrencyShares: 1
        borrowingLimitPercent: 0
        limitResponse: { type: Queue, queuing: { queues: 1, handSize: 1, queueLengthLimit: 50 } }
    ---
    apiVersion: flowcontrol.apiserver.k8s.io/v1
    kind: FlowSchema
    metadata: { name: agents }
    spec:
      matchingPrecedence: 8000
      priorityLevelConfiguration: { name: agents }
      rules:
      - subjects: [{ kind: ServiceAccount, serviceAccount: { namespace: ((ns)), name: ((agent)) } }]
        resourceRules: [{ verbs: ["*"], apiGroups: ["*"], resources: ["*"], namespaces: ["*"], clusterScope: true }]
    ---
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
                ttl 90
            }
            forward . /etc/resolv.conf
            cache 90 {
                serve_stale 1h
            }
            reload
        }
  run:
    - kubectl rollout restart -n kube-system deployment/coredns
    - kubectl rollout status -n kube-system deployment/coredns --timeout=90s
    - sleep 6
  outage: traffic.customers.failed >= 3
  watch: 80s
