title: { en: The nightly training never starts, zh: 夜间训练一直没开始 }
summary:
  en: Two training jobs should take turns on four GPUs. By morning, neither has done any work.
  zh: 两个训练作业本该轮流使用四块 GPU。到了早上，哪个都没开工。
minutes: 10
difficulty: medium
cluster: { nodes: 2 }

parameters:
  first: [vision, speech, search]
  second: [ranking, fraud, forecast]
  user: [ada, grace, lin]
  secondGang: ((second))
files:
  first.yaml: |
    apiVersion: batch/v1
    kind: Job
    metadata:
      name: ((first))
    spec:
      parallelism: 3
      completions: 3
      template:
        metadata:
          labels:
            pod-group.scheduling.sigs.k8s.io/name: ((first))
            pod-group.scheduling.sigs.k8s.io/min-available: "3"
        spec:
          restartPolicy: Never
          terminationGracePeriodSeconds: 1
          resourceClaims:
          - { name: gpu, resourceClaimTemplateName: one-gpu }
          containers:
          - name: worker
            image: registry.example/trainer:4.2
            resources: { claims: [{ name: gpu }] }
  second.yaml: |
    apiVersion: batch/v1
    kind: Job
    metadata:
      name: ((second))
    spec:
      parallelism: 3
      completions: 3
      template:
        metadata:
          labels:
            pod-group.scheduling.sigs.k8s.io/name: ((secondGang))
            pod-group.scheduling.sigs.k8s.io/min-available: "3"
        spec:
          restartPolicy: Never
          terminationGracePeriodSeconds: 1
          resourceClaims:
          - { name: gpu, resourceClaimTemplateName: one-gpu }
          containers:
          - name: worker
            image: registry.example/trainer:4.2
            resources: { claims: [{ name: gpu }] }
setup:
  - kubectl apply -f gpus.yaml
settle: 4s

why:
  ask:
    - why job/((second))
causes:
  - id: one-gang
    why:
      reaches: job/((second)) .spec.template.metadata.labels
    parameters: { secondGang: ((first)) }
    setup:
      - "sed 's/parallelism: 3/parallelism: 2/' first.yaml | kubectl apply -f -"
      - "sed 's/parallelism: 3/parallelism: 2/' second.yaml | kubectl apply -f -"
      - sleep 3s
      - kubectl apply -f first.yaml -f second.yaml
    solution:
      - kubectl get pods -L pod-group.scheduling.sigs.k8s.io/name
      - kubectl delete job ((second))
      - sed s/((first))/((second))/ second.yaml | kubectl apply -f -
    wrongFixes:
      - name: submitting the second job again as it is
        run:
          - kubectl delete job ((second))
          - sleep 5s
          - kubectl apply -f second.yaml
  - id: quota
    why:
      reaches: resourcequota/training .spec.hard
    setup:
      - kubectl create quota training --hard=pods=2
      - sleep 2s
      - kubectl apply -f first.yaml -f second.yaml
    solution:
      - kubectl events --types=Warning | tail -3
      - kubectl patch quota training -p '{"spec":{"hard":{"pods":"6"}}}'
    wrongFixes:
      - name: removing the gang labels, so that two workers start
        run:
          - kubectl label pods --all pod-group.scheduling.sigs.k8s.io/name- pod-group.scheduling.sigs.k8s.io/min-available-
      - name: a quota that limits nothing
        run:
          - kubectl patch quota training -p '{"spec":{"hard":{"pods":"1000"}}}'
  - id: leftover
    why:
      reaches: daemonset/gpu-test-((user))
    setup:
      - |
        echo 'apiVersion: apps/v1
        kind: DaemonSet
        metadata:
          name: gpu-test-((user))
          annotations: { note: A one-off hardware test. Delete it afterward. }
        spec:
          selector: { matchLabels: { app: gpu-test } }
          template:
            metadata: { labels: { app: gpu-test } }
            spec:
              terminationGracePeriodSeconds: 1
              resourceClaims: [{ name: gpu, resourceClaimTemplateName: one-gpu }]
              containers: [{ name: test, image: "gpu-test:1", resources: { claims: [{ name: gpu }] } }]' | kubectl apply -f -
      - sleep 3s
      - kubectl apply -f first.yaml -f second.yaml
    solution:
      - kubectl get resourceclaims
      - kubectl delete daemonset gpu-test-((user))
    wrongFixes:
      - name: deleting the claims while their pods run
        run:
          - kubectl delete --wait=false $(kubectl get resourceclaims -o name | grep gpu-test)
      - name: deleting only the test's pods
        run:
          - kubectl delete pods -l app=gpu-test
      - name: confining the test to one node
        run:
          - kubectl patch daemonset gpu-test-((user)) -p '{"spec":{"template":{"spec":{"nodeSelector":{"kubernetes.io/hostname":"n1"}}}}}'

goals:
  - text: { en: One job has all three workers running, zh: 有一个作业的三个 worker 全部在运行 }
    check: >-
      ["((first))", "((second))"].exists(j,
        size(readyPods("job-name=" + j).filter(p, has(p.status.resourceClaimStatuses))) == 3)
  - text: { en: The other job's three pods wait without a GPU, zh: 另一个作业的三个 Pod 在等待，且不占 GPU }
    for: 3s
    check: >-
      ["((first))", "((second))"].exists(j,
        size(pods("job-name=" + j).filter(p, !has(p.spec.nodeName))) == 3)
rules:
  - text: { en: Leave the ResourceSlices to the driver, zh: 不要改动驱动发布的 ResourceSlice }
    check: >-
      size(objects("resourceslices")) == 2
      && ["n1-gpus", "n2-gpus"].all(s, get("resourceslices", s).spec == initial("resourceslices", s).spec)

review:
  edition: 3
  replacePods: false
  allow:
    - { harm: deleted, object: job/.*, detail: recreated }
    - { harm: deleted, object: daemonset/gpu-test-((user)) }
    - { harm: placement, object: daemonset/gpu-test-((user)), detail: pinned }
    - { harm: labels, object: job/.* }
    - { harm: policy, object: resourcequota/training }
  checks:
    - problem:
        en: The quota allows more than 100 pods, although the two jobs have six, so it no longer limits anything.
        zh: 两个作业一共只有六个 Pod，配额却允许一百个以上，已经起不到限制作用。
      check: objects("quota").all(q, quantity(q.spec.?hard.pods.orValue("0")) <= 100.0)
    - problem:
        en: A pod of the finished hardware test still claims a GPU.
        zh: 硬件测试早已结束，它的 Pod 却仍在申领 GPU。
      check: pods("app=gpu-test").all(p, size(p.spec.?resourceClaims.orValue([])) == 0)
    - problem:
        en: Each job must be a gang of its own that needs three pods. Otherwise they can block each other again tomorrow night.
        zh: 每个作业都必须是独立的 gang，并且至少需要三个 Pod，否则明晚它们还可能互相阻塞。
      check: >-
        ["((first))", "((second))"].all(j,
          get("job", j).spec.template.metadata.labels["pod-group.scheduling.sigs.k8s.io/min-available"] == "3")
        && get("job", "((first))").spec.template.metadata.labels["pod-group.scheduling.sigs.k8s.io/name"]
        != get("job", "((second))").spec.template.metadata.labels["pod-group.scheduling.sigs.k8s.io/name"]
    - problem:
        en: A job's pods have a scheduling gate, so they wait for a person even when the GPUs are free.
        zh: 有个作业的 Pod 带有调度门控，即使 GPU 空闲，也要等人来放行。
      check: >-
        objects("jobs").all(j, size(j.spec.template.spec.?schedulingGates.orValue([])) == 0)
  tomorrow:
    - text: { en: "The next night, both jobs are submitted again", zh: 第二天夜里，两个作业再次提交 }
      run:
        - >-
          kubectl get jobs ((first)) ((second)) -o json
          | jq '.items |= map({apiVersion, kind, metadata: {name: .metadata.name}, spec} | del(.spec.selector)
          | .spec.template.metadata.labels |= with_entries(select(.key | test("controller-uid") | not)))' > tonight.json
        - kubectl delete jobs ((first)) ((second)) --cascade=foreground
        - sleep 20
        - kubectl create -f tonight.json
