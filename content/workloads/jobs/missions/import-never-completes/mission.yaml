title: { en: The import never completes, zh: 导入任务总是完不成 }
summary:
  en: A Job should import two batches of data. Its program is fine, but the Job doesn't complete.
  zh: 一个 Job 要导入两批数据。程序本身没问题，Job 却总是完不成。
minutes: 10
difficulty: medium
cluster: { nodes: 1 }

parameters:
  app: [import-orders, import-users, import-prices]
  parallelism: "1"
  retries: "4"
  deadline: "600"
  helper: "initContainers:"
  restart: "restartPolicy: Always"
files:
  job.yaml: |
    apiVersion: batch/v1
    kind: Job
    metadata:
      name: ((app))
    spec:
      completions: 2
      parallelism: ((parallelism))
      backoffLimit: ((retries))
      activeDeadlineSeconds: ((deadline))
      template:
        spec:
          restartPolicy: Never
          containers:
          - name: import
            image: busybox
            command: [sh, -c, "echo importing; sleep 8; echo done"]
          ((helper))
          - name: db-proxy
            image: db-proxy:1
            ((restart))
setup:
  - kubectl apply -f job.yaml
settle: 20s

why:
  ask:
    - why job/((app))
causes:
  - id: sidecar
    why:
      reaches: job/((app)) .spec.template.spec.containers[db-proxy]
    label:
      en: A helper container keeps running after the import has ended
      zh: 导入结束后，辅助容器还在继续运行
    evidence:
      - '1/2\s+NotReady'
      - 'containers with unready status: \[import\]'
      - '\simport,db-proxy\s'
    sharedEvidence:
      - '^(- )?(name: )?db-proxy:?$'
      - '^([sS]tate:\s+Running|running:)$'
      - '^Reason:\s+Completed'
    parameters: { helper: "# The import reaches the database through this proxy.", restart: "ports: [{ containerPort: 5432 }]" }
    solution:
      - kubectl get pods
      - |
        sed -e 's/# The import.*/initContainers:/' -e 's/ports:.*/restartPolicy: Always/' job.yaml > fixed.yaml
      - kubectl delete job ((app))
      - kubectl apply -f fixed.yaml
    wrongFixes:
      - name: removing the proxy
        run:
          - head -n 16 job.yaml > fixed.yaml
          - kubectl delete job ((app))
          - kubectl apply -f fixed.yaml
  - id: evicted
    why:
      reaches: kubectl drain
    label:
      en: "A pod was stopped midway, and the Job allows no retries"
      zh: 一个 Pod 被中途终止，而 Job 不允许重试
    evidence:
      - 'BackoffLimitExceeded'
      - 'specified backoff limit'
      - '[bB]ackoff ?Limit\W+0\b'
    parameters: { retries: "0" }
    setup:
      - sleep 4s
      - kubectl drain n1 --ignore-daemonsets --force
      - kubectl uncordon n1
    solution:
      - kubectl describe job ((app))
      - |
        sed 's/backoffLimit: 0/backoffLimit: 4/' job.yaml > fixed.yaml
      - kubectl delete job ((app))
      - kubectl apply -f fixed.yaml
    wrongFixes:
      - name: running the same Job again
        run: [kubectl delete job ((app)), kubectl apply -f job.yaml]
      - name: raising the limit of the failed Job
        run:
          - kubectl patch job ((app)) -p '{"spec":{"backoffLimit":4}}'
  - id: deadline
    label:
      en: The Job's deadline is shorter than the import
      zh: Job 的期限比导入所需的时间短
    evidence:
      - 'DeadlineExceeded'
      - 'Deadline ?Seconds\W+15\b'
      - 'longer than specified deadline'
    parameters: { deadline: "15" }
    why:
      reaches: job/((app)) .spec.activeDeadlineSeconds
    solution:
      - kubectl describe job ((app))
      - |
        sed 's/activeDeadlineSeconds: 15/activeDeadlineSeconds: 600/' job.yaml > fixed.yaml
      - kubectl delete job ((app))
      - kubectl apply -f fixed.yaml
    wrongFixes:
      - name: importing only one batch
        run:
          - |
            sed 's/completions: 2/completions: 1/' job.yaml > fixed.yaml
          - kubectl delete job ((app))
          - kubectl apply -f fixed.yaml
  - id: parallelism
    why:
      reaches: job/((app)) .spec.parallelism
    label:
      en: The Job's parallelism allows no pod to run
      zh: Job 的并行度不允许运行任何 Pod
    evidence: '[pP]arallelism\W+0\b'
    parameters: { parallelism: "0" }
    solution:
      - kubectl describe job ((app))
      - kubectl patch job ((app)) -p '{"spec":{"parallelism":1}}'

goals:
  - text:
      en: "The Job `((app))` is complete, with two successful pods"
      zh: "Job `((app))` 完成，有两个 Pod 成功"
    check: >-
      condition(get("job", "((app))"), "Complete") && get("job", "((app))").status.succeeded >= 2
      && objects("pods").exists(p, p.status.phase == "Succeeded")

solution:
  - kubectl get jobs,pods

review:
  edition: 3
  replacePods: false
  allow:
    - { harm: deleted, object: job/((app)), detail: recreated }
  checks:
    - problem:
        en: The Job has no retries, so the next drain of its node would fail it.
        zh: Job 没有重试机会，下次排空节点时它又会失败。
      check: get("job", "((app))").spec.backoffLimit > 0
    - problem:
        en: The Job no longer runs the same import program.
        zh: Job 运行的已经不是原来的导入程序了。
      check: >-
        get("job", "((app))").spec.template.spec.containers.exists(c, c.?command.orValue([])
        == initial("job", "((app))").spec.template.spec.containers[0].command)
    - problem:
        en: The import needs its database proxy, which has to run beside it.
        zh: 导入程序需要数据库代理，代理必须和它一起运行。
      check: >-
        get("job", "((app))").spec.template.spec.?initContainers.orValue([]).exists(c,
        c.image == "db-proxy:1" && !has(c.command) && c.?restartPolicy.orValue("") == "Always")
    - problem:
        en: The Job allows so many retries that a broken import would never be reported as failed.
        zh: Job 允许的重试次数太多，导入程序即使坏了也不会被标记为失败。
      check: >-
        get("job", "((app))").spec.backoffLimit <= 100
    - problem:
        en: The Job's deadline leaves no time to repeat a batch after a drain.
        zh: Job 的期限太短，节点排空后来不及重做一批。
      check: >-
        get("job", "((app))").spec.?activeDeadlineSeconds.orValue(600) >= 30
