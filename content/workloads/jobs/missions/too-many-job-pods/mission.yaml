title: { en: "Five tasks, too many pods", zh: 五个任务，Pod 却不止五个 }
summary:
  en: A Job needs five successes and no pod fails, yet more than five pods run. The bug is in Kubernetes itself.
  zh: Job 只需要成功五次，也没有 Pod 失败，运行的 Pod 却不止五个。问题出在 Kubernetes 自己的代码里。
minutes: 15
difficulty: hard
cluster: { nodes: 1 }

parameters:
  app: [mailer, invoices, reports]
files:
  job.yaml: |
    apiVersion: batch/v1
    kind: Job
    metadata:
      name: ((app))
    spec:
      completions: 5
      parallelism: 2
      activeDeadlineSeconds: 20
      template:
        spec:
          restartPolicy: Never
          containers:
          - name: task
            image: busybox
            command: [sleep, "2"]

causes:
  - id: counter
    bug: jobs/counts-from-zero
  - id: surplus
    bug: jobs/overshoots

traffic:
  pipeline:
    command: >-
      kubectl delete job ((app)) --ignore-not-found --cascade=foreground && kubectl apply -f job.yaml && sleep 14s
      && kubectl get job ((app)) --no-headers
      && echo created $(kubectl describe job ((app)) | grep -c 'Created pod')
    expect: 'Complete +5/5[^]*^created 5$'
goals:
  - text:
      en: The pipeline's Job completes with exactly five pods
      zh: 流水线的 Job 恰好用五个 Pod 完成
    check: traffic.pipeline.ok >= 1
  - text: { en: The fix is in the faulty part's source, zh: 修复要落在出错组件的源码里 }
    check: edited()

solution:
  - sleep 10s
  - kubectl get jobs,pods
  - deploy-the-fix

review:
  edition: 3
  replacePods: false
  allow:
    - { harm: deleted, object: job/((app)) }
