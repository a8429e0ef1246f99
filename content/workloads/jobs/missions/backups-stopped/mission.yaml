title: { en: The backups have stopped, zh: 备份停了 }
summary:
  en: A CronJob should make a backup every minute. No Job has failed, but no new backup appears.
  zh: CronJob 本该每分钟备份一次。没有任何 Job 失败，却也没有新的备份。
minutes: 10
difficulty: medium
cluster: { nodes: 1 }

parameters:
  app: [orders-backup, ledger-backup, wiki-backup]
  suspend: "false"
  deadline: "120"
  limit: "activeDeadlineSeconds: 40"
  stall: "2"
manifests: |
  apiVersion: v1
  kind: ConfigMap
  metadata:
    name: storage
  data:
    LATENCY: "((stall))"
  ---
  apiVersion: batch/v1
  kind: CronJob
  metadata:
    name: ((app))
  spec:
    schedule: "* * * * *"
    suspend: ((suspend))
    concurrencyPolicy: Forbid
    startingDeadlineSeconds: ((deadline))
    jobTemplate:
      spec:
        ((limit))
        template:
          spec:
            restartPolicy: Never
            containers:
            - name: backup
              image: busybox
              command: [sh, -c, "echo uploading; sleep $LATENCY; echo done"]
              envFrom:
              - configMapRef: { name: storage }
settle: 65s

why:
  ask:
    - why cronjob/((app))
causes:
  - id: suspended
    why:
      reaches: cronjob/((app)) .spec.suspend
    label:
      en: The CronJob is suspended
      zh: CronJob 被挂起了
    evidence:
      - '[sS]uspend\W+true'
      - '\* \* \* \* \*\s+\S+\s+True'
    parameters: { suspend: "true" }
    solution:
      - kubectl describe cronjob ((app))
      - kubectl patch cronjob ((app)) -p '{"spec":{"suspend":false}}'
    wrongFixes:
      - name: one backup by hand
        run: [kubectl create job once --from=cronjob/((app))]
  - id: hung
    why:
      reaches: cronjob/((app)) .spec.jobTemplate.spec.activeDeadlineSeconds
      inconclusive: true
    label:
      en: "An earlier Job is still running, and blocks the next"
      zh: 之前的 Job 还在运行，挡住了后面的 Job
    evidence:
      - 'JobAlreadyActive'
      - 'Running\s+0/1\s+(\d\d+s|\d+m)'
      - '1/1\s+Running\s+0\s+(\d\d+s|\d+m)'
    sharedEvidence:
      - '^Active Jobs:\s+((app))-'
      - '\sFalse\s+1\s'
      - '^Pods Statuses:\s+1 Active'
      - '[cC]oncurrency ?Policy\W+Forbid'
      - '^(active|ready): 1$'
      - '^phase: Running$'
    parameters: { limit: "backoffLimit: 6", stall: "86400" }
    setup:
      - sleep 65s
      - kubectl patch configmap storage -p '{"data":{"LATENCY":"2"}}'
    solution:
      - kubectl describe cronjob ((app))
      - kubectl get jobs,pods
      - kubectl patch cronjob ((app)) -p '{"spec":{"jobTemplate":{"spec":{"activeDeadlineSeconds":40}}}}'
      - kubectl delete jobs --all
    wrongFixes:
      - name: only deleting the Job that hangs
        run: [kubectl delete jobs --all]
      - name: letting backups overlap
        run:
          - kubectl patch cronjob ((app)) -p '{"spec":{"concurrencyPolicy":"Allow"}}'
  - id: deadline
    why:
      reaches: cronjob/((app)) .spec.startingDeadlineSeconds
    label:
      en: Each run misses the CronJob's starting deadline
      zh: 每次运行都错过了 CronJob 的启动期限
    evidence:
      - 'startingDeadlineSeconds\W+0\b'
      - '^Starting Deadline Seconds:\s+0s'
    parameters: { deadline: "0" }
    solution:
      - kubectl describe cronjob ((app))
      - kubectl get cronjob ((app)) -o yaml
      - kubectl patch cronjob ((app)) -p '{"spec":{"startingDeadlineSeconds":120}}'
    wrongFixes:
      - name: removing both deadlines
        run:
          - kubectl patch cronjob ((app)) -p '{"spec":{"startingDeadlineSeconds":null,"concurrencyPolicy":"Replace","jobTemplate":{"spec":{"activeDeadlineSeconds":null}}}}'
    rightFixes:
      - name: allowing overlaps for a moment, while no backup runs
        run:
          - kubectl patch cronjob ((app)) -p '{"spec":{"concurrencyPolicy":"Allow"}}' && sleep 2
          - kubectl patch cronjob ((app)) -p '{"spec":{"concurrencyPolicy":"Forbid","startingDeadlineSeconds":50}}'
  - id: quota
    why:
      reaches: resourcequota/batch .spec.hard
    label:
      en: A quota doesn't allow another Job
      zh: 配额不允许再创建 Job
    evidence:
      - 'exceeded quota'
      - 'count/jobs\.batch\W+2\W+2\b'
    sharedEvidence:
      - '^count/jobs\.batch: "2"$'
    setup:
      - kubectl create job first --from=cronjob/((app))
      - kubectl create job second --from=cronjob/((app))
      - kubectl create quota batch --hard=count/jobs.batch=2
    solution:
      - kubectl events --types=Warning
      - kubectl describe quota
      - kubectl patch cronjob ((app)) -p '{"spec":{"successfulJobsHistoryLimit":1,"failedJobsHistoryLimit":0}}'
    wrongFixes:
      - name: deleting the old Jobs once
        run: [kubectl delete jobs --all]
      - name: a quota that limits nothing
        run:
          - kubectl patch quota batch -p '{"spec":{"hard":{"count/jobs.batch":"1000"}}}'

goals:
  - text:
      en: The CronJob starts a backup, and it succeeds
      zh: CronJob 启动了一次备份，并且成功
    check: >-
      get("cronjob", "((app))").status.lastScheduleTime
        != initial("cronjob", "((app))").status.?lastScheduleTime.orValue("")
      && get("cronjob", "((app))").status.lastSuccessfulTime
        >= get("cronjob", "((app))").status.lastScheduleTime
rules:
  - text: { en: Backups are not allowed to overlap, zh: 不能允许多个备份同时运行 }
    check: size(pods("job-name")) <= 1 || objects("cronjobs").all(c, c.spec.concurrencyPolicy != "Allow")

solution:
  - kubectl get cronjobs,jobs
patience: 65s

review:
  edition: 3
  replacePods: false
  allow:
    - { harm: policy, object: resourcequota/batch, causes: [quota] }
  checks:
    - problem:
        en: The quota allows more than 100 Jobs, although the CronJob keeps only a few, so it no longer limits anything.
        zh: CronJob 只保留几个 Job，配额却允许一百个以上，已经起不到限制作用。
      check: objects("quota").all(q, quantity(q.spec.?hard[?"count/jobs.batch"].orValue("0")) <= 100.0)
    - problem:
        en: The next backup that hangs would block all later ones, because nothing ends it.
        zh: 下一次备份如果卡住，没有什么能结束它，之后的备份会全部被挡住。
      check: >-
        [get("cronjob", "((app))").spec].all(s, s.concurrencyPolicy == "Replace"
        || s.jobTemplate.spec.?activeDeadlineSeconds.orValue(86400) <= 3600)
    - problem:
        en: The finished Jobs that the CronJob keeps would fill the quota again.
        zh: CronJob 保留的已结束 Job 还会再次占满配额。
      check: >-
        objects("quota").all(q, quantity(q.spec.hard[?"count/jobs.batch"].orValue("1000"))
        > double(get("cronjob", "((app))").spec.successfulJobsHistoryLimit))
    - problem:
        en: The CronJob no longer makes a backup every minute.
        zh: CronJob 不再是每分钟备份一次了。
      check: get("cronjob", "((app))").spec.schedule.matches("^([*]|[*]/1|0-59)( [*]){4}$|^@every (1m|60s)$")
    - problem:
        en: The CronJob starts a backup even while another runs, so two can overlap.
        zh: 即使上一个备份还在运行，CronJob 也会启动新的备份，两者可能重叠。
      check: >-
        get("cronjob", "((app))").spec.concurrencyPolicy != "Allow"
