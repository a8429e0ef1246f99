title: { en: The security patch never arrives, zh: 安全补丁迟迟没有生效 }
summary:
  en: A database's template has had the new version for hours, but its members still run the old one.
  zh: 数据库的模板几小时前就换成了新版本，成员却还在运行旧版本。
minutes: 10
difficulty: medium
cluster: { nodes: 1 }

parameters:
  app: [accounts, catalog, sessions, stock]
  strategy: "{ rollingUpdate: { partition: 0 } }"
manifests: |
  apiVersion: apps/v1
  kind: StatefulSet
  metadata: { name: ((app)) }
  spec:
    replicas: 3
    updateStrategy: ((strategy))
    selector: { matchLabels: { app: ((app)) } }
    template:
      metadata: { labels: { app: ((app)) } }
      spec:
        terminationGracePeriodSeconds: 1
        containers:
        - name: member
          image: guestbook:1.0
          command: [sh, -c, "while true; do sleep 600; done"]
          readinessProbe:
            exec: { command: [test, "!", -f, /tmp/maintenance] }
            periodSeconds: 2
            failureThreshold: 1
setup:
  - sleep 15s
settle: 10s

why:
  ask:
    - why statefulset/((app))
causes:
  - id: partition
    label:
      en: The update is limited to the members with high ordinals
      zh: 更新只作用于序号较大的成员
    evidence:
      - '[pP]artition\W+2\b'
      - 'partitioned roll out complete: 1 '
    why:
      reaches: statefulset/((app)) .spec.updateStrategy.rollingUpdate.partition
    parameters: { strategy: "{ rollingUpdate: { partition: 2 } }" }
    setup:
      - kubectl set image statefulset/((app)) member=guestbook:1.1
    solution:
      - kubectl get statefulset ((app)) -o jsonpath={.spec.updateStrategy}
      - kubectl patch statefulset ((app)) -p '{"spec":{"updateStrategy":{"rollingUpdate":{"partition":0}}}}'
    wrongFixes:
      - name: deleting the old pods, which come back with the old version
        run: [kubectl delete pod ((app))-1, sleep 10s, kubectl delete pod ((app))-0]
  - id: on-delete
    label:
      en: The update strategy replaces no pod by itself
      zh: 当前的更新策略不会自动替换任何 Pod
    evidence:
      - 'OnDelete'
      - 'only available for RollingUpdate'
    why:
      reaches: statefulset/((app)) .spec.updateStrategy.type
    parameters: { strategy: "{ type: OnDelete }" }
    setup:
      - kubectl set image statefulset/((app)) member=guestbook:1.1
    solution:
      - kubectl get statefulset ((app)) -o jsonpath={.spec.updateStrategy}
      - kubectl patch statefulset ((app)) -p '{"spec":{"updateStrategy":{"type":"RollingUpdate"}}}'
  - id: broken-pod
    label:
      en: "The rollout waits for a pod of an earlier, broken revision"
      zh: 之前的一个版本有问题，滚动更新卡在它留下的 Pod 上
    evidence:
      - 'guestbook:1\.l'
      - 'ErrImagePull|ImagePullBackOff'
    why:
      reaches: statefulset/((app)) .spec.podManagementPolicy
    setup:
      - kubectl set image statefulset/((app)) member=guestbook:1.l
      - sleep 8s
      - kubectl set image statefulset/((app)) member=guestbook:1.1
    solution:
      - kubectl get pods -o custom-columns=NAME:.metadata.name,IMAGE:.spec.containers[0].image
      - kubectl delete pod ((app))-2
    wrongFixes:
      - name: restarting the rollout, which waits for the same pod
        run: [kubectl rollout restart statefulset/((app))]
  - id: unready-member
    label:
      en: The rollout waits for a member that fails its readiness probe
      zh: 滚动更新在等一个没有通过就绪探针的成员
    evidence:
      - '((app))-0\s+0/1\s+Running'
      - 'Readiness probe failed'
    sharedEvidence:
      - '^ready: false$'
      - 'containers with unready status'
    why:
      reaches: statefulset/((app)) .spec.podManagementPolicy
    setup:
      - kubectl exec ((app))-0 -- touch /tmp/maintenance
      - sleep 5s
      - kubectl set image statefulset/((app)) member=guestbook:1.1
    solution:
      - kubectl get pods
      - kubectl describe pod ((app))-0
      - kubectl exec ((app))-0 -- rm /tmp/maintenance
    wrongFixes:
      - name: deleting the highest pod while another member is down
        run: [kubectl delete pod ((app))-2]

goals:
  - text: { en: All three members are ready with version 1.1, zh: 三个成员都以 1.1 版本就绪 }
    check: size(readyPods("app=((app))").filter(p, image(p) == "guestbook:1.1")) == 3
rules:
  - text: { en: At least two members stay ready, zh: 至少保持两个成员就绪 }
    check: size(readyPods("app=((app))")) >= 2

review:
  edition: 3
  checks:
    - problem:
        en: The next release would not reach all members by itself.
        zh: 下一次发布仍然不会自动更新所有成员。
      check: >-
        [get("sts", "((app))").spec.updateStrategy].all(s,
        s.type == "RollingUpdate" && s.?rollingUpdate.partition.orValue(0) == 0)
