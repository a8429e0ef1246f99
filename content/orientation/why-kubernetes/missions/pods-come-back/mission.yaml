title: { en: The pods that won't go away, zh: 删不掉的 Pod }
summary:
  en: An old app was retired last week, but its pods return whenever you delete them.
  zh: 旧应用上周就下线了，可它的 Pod 每次删掉都会回来。
minutes: 5
cluster: { nodes: 2 }

parameters:
  old: [newsletter, coupons, surveys, reminders, wishlist]
  suffix: [canary, blue, trial, backup]
  team: [growth, sales, retail, partners]
setup:
  - kubectl create deployment shop --image=shop:3.2 --replicas=2
settle: 4s

why:
  ask:
    - why pod/$(kubectl get pods --no-headers -o custom-columns=N:.metadata.name,I:.spec.containers[0].image | grep ((old)):1.4 | head -1 | cut -d' ' -f1)
causes:
  - id: orphan
    label:
      en: A ReplicaSet was left behind when its Deployment was deleted
      zh: Deployment 删除后，它的 ReplicaSet 留了下来
    evidence:
      - '([rR]eplica[sS]et(\.apps)?)/((old))-'
      - '^((old))-\S+\s.*\sReplicaSet$'
      - '^((old))-\w+\s+(2\s+2\s+2\s+\d+[sm]|<none>)'
    sharedEvidence: '^[nN]ame:\s+((old))-\w+$'
    why:
      reaches: "--cascade=orphan"
    setup:
      - kubectl create deployment ((old)) --image=((old)):1.4 --replicas=2
      - sleep 2
      - kubectl delete deployment ((old)) --cascade=orphan
    solution:
      - kubectl get pods -o custom-columns=NAME:.metadata.name,IMAGE:.spec.containers[0].image,OWNER:.metadata.ownerReferences[0].kind
      - kubectl delete replicaset -l app=((old))
  - id: second-deployment
    label:
      en: A Deployment with another name runs the same image
      zh: 另一个名字不同的 Deployment 在运行同一个镜像
    evidence: '((team))-((suffix))\b'
    why:
      reaches: deployment/((team))-((suffix))
    setup:
      - kubectl create deployment ((team))-((suffix)) --image=((old)):1.4 --replicas=2
    solution:
      - kubectl get pods -o custom-columns=NAME:.metadata.name,IMAGE:.spec.containers[0].image,OWNER:.metadata.ownerReferences[0].kind
      - kubectl get replicaset -l app=((team))-((suffix)) -o jsonpath='{.items[*].metadata.ownerReferences}'
      - kubectl delete deployment ((team))-((suffix))
    wrongFixes:
      - name: delete the ReplicaSet
        run: [kubectl delete replicaset -l app=((team))-((suffix))]
  - id: daemonset
    label:
      en: A DaemonSet runs the image on every node
      zh: 有一个 DaemonSet 在每个节点上运行这个镜像
    evidence:
      - '((old))-((suffix))\b'
      - '^kind: DaemonSet$'
    why:
      reaches: daemonset/((old))-((suffix))
    manifests: |
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: { name: ((old))-((suffix)) }
      spec:
        selector: { matchLabels: { app: ((old)) } }
        template:
          metadata: { labels: { app: ((old)) } }
          spec:
            containers: [{ name: ((old)), image: "((old)):1.4" }]
    solution:
      - kubectl get pods -o custom-columns=NAME:.metadata.name,IMAGE:.spec.containers[0].image,OWNER:.metadata.ownerReferences[0].kind
      - kubectl delete daemonset ((old))-((suffix))
decoys:
  - en: A CronJob starts the pods again and again
    zh: 有一个 CronJob 在反复启动这些 Pod

goals:
  - text:
      en: No pod uses the image `((old)):1.4` for 10 seconds
      zh: 连续 10 秒没有 Pod 使用镜像 `((old)):1.4`
    check: '!pods("").exists(p, image(p) == "((old)):1.4")'
    for: 10s
rules:
  - text:
      en: The shop keeps its two pods
      zh: shop 的两个 Pod 必须保留
    check: get("deploy", "shop").spec.replicas >= 2

wrongFixes:
  - name: delete every workload
    run: ["kubectl delete deployment,replicaset,daemonset --all"]

review:
  edition: 3
  allow:
    - { harm: deleted, object: "(deployment|replicaset|daemonset)/(((old)).*|((team))-((suffix)))" }
    - { harm: availability, object: ".*/(((old)).*|((team))-((suffix)))" }
  checks:
    - problem:
        en: The object that creates these pods still exists, so one change can bring them back.
        zh: 创建这些 Pod 的对象还在，只要一次改动，它们就会回来。
      check: >-
        ["deployments", "replicasets", "daemonsets"].all(type,
        objects(type).all(o, o.spec.template.spec.containers[0].image != "((old)):1.4"))
