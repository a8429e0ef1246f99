# StatefulSets, DaemonSets, Jobs, CronJobs, ReplicationControllers and adoption.

- name: A StatefulSet gets its first pod, a claim and revisions
  files:
    db.yaml: |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: db}
      spec: {selector: {matchLabels: {app: a}}, template: {metadata: {labels: {app: a}}, spec: {containers: [{name: app, image: "app:1"}]}}, replicas: 2, serviceName: peers, volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]}
  steps:
    - kubectl: apply -f db.yaml
      output: |
        statefulset.apps/db created
    - kubectl: get statefulset db -o jsonpath='{.status} {.spec.volumeClaimTemplates} {.spec.updateStrategy} {.spec.persistentVolumeClaimRetentionPolicy}'
      until: "\"replicas\":1"
      output: |
        {"availableReplicas":0,"collisionCount":0,"currentReplicas":1,"currentRevision":"db-<hash>","observedGeneration":1,"replicas":1,"updateRevision":"db-<hash>","updatedReplicas":1} [{"apiVersion":"v1","kind":"PersistentVolumeClaim","metadata":{"name":"data"},"spec":{"accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"1Gi"}},"volumeMode":"Filesystem"},"status":{"phase":"Pending"}}] {"rollingUpdate":{"partition":0},"type":"RollingUpdate"} {"whenDeleted":"Retain","whenScaled":"Retain"}
    - kubectl: get pods -o jsonpath='{.items[*].metadata.labels} {.items[*].spec.hostname} {.items[*].spec.subdomain} {.items[*].spec.volumes[0]}'
      output: |
        {"app":"a","apps.kubernetes.io/pod-index":"0","controller-revision-hash":"db-<hash>","statefulset.kubernetes.io/pod-name":"db-0"} db-0 peers {"name":"data","persistentVolumeClaim":{"claimName":"data-db-0"}}
    - kubectl: set image statefulset/db app=app:2
      output: |
        statefulset.apps/db image updated
    - request: GET /apis/apps/v1/namespaces/$NS/controllerrevisions
      jsonpath: "{.items[*].revision}"
      until: "2"
      keep: "2"
      status: 200
      output: |
        2
    - kubectl: rollout undo statefulset/db
      output: |
        statefulset.apps/db rolled back
    - kubectl: rollout history statefulset/db
      until: "3"
      output: |
        statefulset.apps/db
        REVISION   CHANGE-CAUSE
        2   <none>
        3   <none>
    - kubectl: scale statefulset db --replicas=3
      output: |
        statefulset.apps/db scaled
    - kubectl: get statefulsets -o wide
      output: |
        NAME   READY   AGE   CONTAINERS   IMAGES
        db   0/3   <age>   app   app:1
    - request: PATCH /apis/apps/v1/namespaces/$NS/statefulsets/db
      headers: {content-type: "application/merge-patch+json"}
      body: {spec: {podManagementPolicy: Parallel}}
      keep: "(?<=\\nmessage: ).*"
      status: 422
      output: |
        'StatefulSet.apps "db" is invalid: spec: Forbidden: updates to statefulset spec for fields other than ''replicas'', ''ordinals'', ''template'', ''updateStrategy'', ''revisionHistoryLimit'', ''persistentVolumeClaimRetentionPolicy'' and ''minReadySeconds'' are forbidden'

- name: Invalid StatefulSets and DaemonSets are refused
  files:
    bad.yaml: |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: a.b}
      spec: {selector: {matchLabels: {app: a}}, template: {metadata: {labels: {app: a}}, spec: {containers: [{name: app, image: "app:1"}]}}}
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: policy}
      spec: {selector: {matchLabels: {app: a}}, template: {metadata: {labels: {app: a}}, spec: {containers: [{name: app, image: "app:1"}]}}, podManagementPolicy: Random, replicas: -1, ordinals: {start: -1}}
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: strategy}
      spec: {selector: {matchLabels: {app: a}}, template: {metadata: {labels: {app: a}}, spec: {containers: [{name: app, image: "app:1"}]}}, updateStrategy: {type: OnDelete, rollingUpdate: {partition: 1}}}
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: recreate}
      spec: {selector: {matchLabels: {app: a}}, template: {metadata: {labels: {app: a}}, spec: {containers: [{name: app, image: "app:1"}]}}, updateStrategy: {type: Recreate}}
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: service}
      spec: {selector: {matchLabels: {app: a}}, template: {metadata: {labels: {app: a}}, spec: {containers: [{name: app, image: "app:1"}]}}, serviceName: Peers, persistentVolumeClaimRetentionPolicy: {whenScaled: Keep}}
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: labels}
      spec: {selector: {matchLabels: {app: b}}, template: {metadata: {labels: {app: a}}, spec: {containers: [{name: app, image: "app:1"}], restartPolicy: Never}}}
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: unselective}
      spec: {selector: null, template: {metadata: {labels: {app: a}}, spec: {containers: [{name: app, image: "app:1"}]}}}
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: imageless}
      spec: {selector: {matchLabels: {app: a}}, template: {metadata: {labels: {app: a}}, spec: {containers: [{name: app}]}}, replicas: 0}
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: sizeless}
      spec: {selector: {matchLabels: {app: a}}, template: {metadata: {labels: {app: a}}, spec: {containers: [{name: app, image: "app:1"}]}}, replicas: 0, volumeClaimTemplates: [{metadata: {name: data}, spec: {}}]}
      ---
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: {name: unselective}
      spec: {selector: null, template: {metadata: {labels: {app: a}}, spec: {containers: [{name: app, image: "app:1"}]}}}
      ---
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: {name: empty}
      spec: {selector: {}, template: {metadata: {labels: {app: a}}, spec: {containers: [{name: app, image: "app:1"}]}}}
      ---
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: {name: once}
      spec: {selector: {matchLabels: {app: a}}, template: {metadata: {labels: {app: a}}, spec: {containers: [{name: app, image: "app:1"}], restartPolicy: OnFailure, activeDeadlineSeconds: 5}}}
      ---
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: {name: both}
      spec: {selector: {matchLabels: {app: a}}, template: {metadata: {labels: {app: a}}, spec: {containers: [{name: app, image: "app:1"}]}}, updateStrategy: {rollingUpdate: {maxSurge: 1}}}
      ---
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: {name: neither}
      spec: {selector: {matchLabels: {app: a}}, template: {metadata: {labels: {app: a}}, spec: {containers: [{name: app, image: "app:1"}]}}, updateStrategy: {rollingUpdate: {maxUnavailable: 0}}}
      ---
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: {name: recreate}
      spec: {selector: {matchLabels: {app: a}}, template: {metadata: {labels: {app: a}}, spec: {containers: [{name: app, image: "app:1"}]}}, updateStrategy: {type: Recreate}}
  steps:
    - kubectl: create -f bad.yaml
      fails: true
      output: |
        Error from server (Invalid): error when creating "bad.yaml": StatefulSet.apps "a.b" is invalid: metadata.name: Invalid value: "a.b": must not contain dots
        Error from server (Invalid): error when creating "bad.yaml": StatefulSet.apps "policy" is invalid: [spec.podManagementPolicy: Invalid value: "Random": must be 'OrderedReady' or 'Parallel', spec.replicas: Invalid value: -1: must be greater than or equal to 0, spec.ordinals.start: Invalid value: -1: must be greater than or equal to 0]
        Error from server (Invalid): error when creating "bad.yaml": StatefulSet.apps "strategy" is invalid: spec.updateStrategy.rollingUpdate: Invalid value: {"Partition":1,"MaxUnavailable":null}: only allowed for updateStrategy 'RollingUpdate'
        Error from server (Invalid): error when creating "bad.yaml": StatefulSet.apps "recreate" is invalid: spec.updateStrategy: Invalid value: {"Type":"Recreate","RollingUpdate":null}: must be 'RollingUpdate' or 'OnDelete'
        Error from server (Invalid): error when creating "bad.yaml": StatefulSet.apps "service" is invalid: [spec.persistentVolumeClaimRetentionPolicy.whenScaled: Unsupported value: "Keep": supported values: "Retain", "Delete", spec.serviceName: Invalid value: "Peers": a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-', and must start and end with an alphanumeric character (e.g. 'my-name',   or '123-abc', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?')]
        Error from server (Invalid): error when creating "bad.yaml": StatefulSet.apps "labels" is invalid: [spec.template.metadata.labels: Invalid value: {"app":"a"}: `selector` does not match template `labels`, spec.template.spec.restartPolicy: Unsupported value: "Never": supported values: "Always"]
        Error from server (Invalid): error when creating "bad.yaml": StatefulSet.apps "unselective" is invalid: [spec.selector: Required value, spec.template.metadata.labels: Invalid value: {"app":"a"}: `selector` does not match template `labels`]
        Error from server (Invalid): error when creating "bad.yaml": StatefulSet.apps "imageless" is invalid: spec.template.spec.containers[0].image: Required value
        Error from server (Invalid): error when creating "bad.yaml": StatefulSet.apps "sizeless" is invalid: [spec.volumeClaimTemplates[0].spec.accessModes: Required value: at least 1 access mode is required, spec.volumeClaimTemplates[0].spec.resources[storage]: Required value]
        Error from server (Invalid): error when creating "bad.yaml": DaemonSet.apps "unselective" is invalid: spec.template.metadata.labels: Invalid value: {"app":"a"}: `selector` does not match template `labels`
        Error from server (Invalid): error when creating "bad.yaml": DaemonSet.apps "empty" is invalid: spec.selector: Invalid value: {}: empty selector is invalid for daemonset
        Error from server (Invalid): error when creating "bad.yaml": DaemonSet.apps "once" is invalid: [spec.template.spec.restartPolicy: Unsupported value: "OnFailure": supported values: "Always", spec.template.spec.activeDeadlineSeconds: Forbidden: activeDeadlineSeconds in DaemonSet is not Supported]
        Error from server (Invalid): error when creating "bad.yaml": DaemonSet.apps "both" is invalid: spec.updateStrategy.rollingUpdate.maxSurge: Invalid value: 1: may not be set when maxUnavailable is non-zero
        Error from server (Invalid): error when creating "bad.yaml": DaemonSet.apps "neither" is invalid: spec.updateStrategy.rollingUpdate.maxUnavailable: Required value: cannot be 0 when maxSurge is 0
        Error from server (Invalid): error when creating "bad.yaml": DaemonSet.apps "recreate" is invalid: spec.updateStrategy: Unsupported value: {"Type":"Recreate","RollingUpdate":null}: supported values: "RollingUpdate", "OnDelete"

- name: A DaemonSet without nodes is complete
  files:
    agent.yaml: |
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: {name: agent}
      spec: {selector: {matchLabels: {app: a}}, template: {metadata: {labels: {app: a}}, spec: {containers: [{name: app, image: "app:1"}], nodeSelector: {disk: ssd}}}}
  steps:
    - kubectl: apply -f agent.yaml
      output: |
        daemonset.apps/agent created
    - kubectl: get daemonset agent -o jsonpath='{.status} {.spec.updateStrategy}'
      until: observedGeneration
      output: |
        {"currentNumberScheduled":0,"desiredNumberScheduled":0,"numberMisscheduled":0,"numberReady":0,"observedGeneration":1} {"rollingUpdate":{"maxSurge":0,"maxUnavailable":1},"type":"RollingUpdate"}
    - kubectl: get daemonsets,controllerrevisions
      output: |
        NAME   DESIRED   CURRENT   READY   UP-TO-DATE   AVAILABLE   NODE SELECTOR   AGE
        daemonset.apps/agent   0   0   0   0   0   disk=ssd   <age>

        NAME   CONTROLLER   REVISION   AGE
        controllerrevision.apps/agent-<hash>   daemonset.apps/agent   1   <age>
    - kubectl: rollout status daemonset/agent
      output: |
        daemon set "agent" successfully rolled out
    - request: PATCH /apis/apps/v1/namespaces/$NS/daemonsets/agent
      headers: {content-type: "application/merge-patch+json"}
      body: {spec: {selector: {matchLabels: {app: b}}, template: {metadata: {labels: {app: b}}}}}
      keep: "(?<=\\nmessage: ).*"
      status: 422
      output: |
        'DaemonSet.apps "agent" is invalid: spec.selector: Invalid value: {"matchLabels":{"app":"b"}}: field is immutable'

- name: An Indexed Job runs, is suspended, and fails at its deadline
  files:
    sum.yaml: |
      apiVersion: batch/v1
      kind: Job
      metadata: {name: sum}
      spec: {template: {spec: {restartPolicy: Never, containers: [{name: app, image: "app:1"}]}}, completions: 3, parallelism: 2, completionMode: Indexed}
  steps:
    - kubectl: apply -f sum.yaml
      output: |
        job.batch/sum created
    - kubectl: get job sum -o jsonpath='{.status} {.metadata.labels} {.spec.selector} {.spec.manualSelector} {.spec.podReplacementPolicy}'
      until: "\"active\":2"
      output: |
        {"active":2,"ready":0,"startTime":"<time>","terminating":0,"uncountedTerminatedPods":{}} {"batch.kubernetes.io/controller-uid":"<uid>","batch.kubernetes.io/job-name":"sum","controller-uid":"<uid>","job-name":"sum"} {"matchLabels":{"batch.kubernetes.io/controller-uid":"<uid>"}} false TerminatingOrFailed
    - kubectl: get pods -o jsonpath='{.items[1].metadata.name} {.items[1].metadata.finalizers} {.items[1].spec.hostname} {.items[1].spec.containers[0].env}'
      output: |
        sum-1-<random> ["batch.kubernetes.io/job-tracking"] sum-1 [{"name":"JOB_COMPLETION_INDEX","valueFrom":{"fieldRef":{"apiVersion":"v1","fieldPath":"metadata.labels['batch.kubernetes.io/job-completion-index']"}}}]
    - request: PATCH /apis/batch/v1/namespaces/$NS/jobs/sum
      headers: {content-type: "application/merge-patch+json"}
      body: {spec: {completions: 5, completionMode: Indexed}}
      keep: "(?<=\\nmessage: ).*"
      status: 422
      output: |
        'Job.batch "sum" is invalid: spec.completions: Invalid value: 5: can only be modified in tandem with spec.parallelism'
    - request: PATCH /apis/batch/v1/namespaces/$NS/jobs/sum
      headers: {content-type: "application/merge-patch+json"}
      body: {spec: {template: {spec: {restartPolicy: OnFailure}}}}
      keep: "field: .*|field is immutable"
      status: 422
      output: |
        field: spec.template
        field is immutable
        field is immutable
    - request: PATCH /apis/batch/v1/namespaces/$NS/jobs/sum
      headers: {content-type: "application/merge-patch+json"}
      body: {spec: {suspend: true}}
      jsonpath: "{.spec.suspend}"
      status: 200
      output: |
        true
    - request: GET /api/v1/namespaces/$NS/pods
      jsonpath: "{.items}"
      until: "^\\[\\]"
      status: 200
      output: |
        []
    - kubectl: get jobs
      until: Suspended
      output: |
        NAME   STATUS   COMPLETIONS   DURATION   AGE
        sum   Suspended   0/3   <age>   <age>
    - request: PATCH /apis/batch/v1/namespaces/$NS/jobs/sum
      headers: {content-type: "application/merge-patch+json"}
      body: {spec: {suspend: false}}
      jsonpath: "{.spec.suspend}"
      status: 200
      output: |
        false
    - request: GET /apis/batch/v1/namespaces/$NS/jobs/sum
      jsonpath: "{.status.conditions[*].reason} {.status.active}"
      until: "2"
      status: 200
      output: |
        JobResumed 2
    - request: PATCH /apis/batch/v1/namespaces/$NS/jobs/sum
      headers: {content-type: "application/merge-patch+json"}
      body: {spec: {activeDeadlineSeconds: 1}}
      jsonpath: "{.spec.activeDeadlineSeconds}"
      status: 200
      output: |
        1
    - request: GET /apis/batch/v1/namespaces/$NS/jobs/sum
      jsonpath: "{.status.conditions[*].type} {.status.conditions[*].reason} {.status.failed}"
      until: Failed
      status: 200
      output: |
        Suspended FailureTarget Failed JobResumed DeadlineExceeded DeadlineExceeded 2

- name: Invalid Jobs and CronJobs are refused
  files:
    bad.yaml: |
      apiVersion: batch/v1
      kind: Job
      metadata: {name: always}
      spec: {template: {spec: {containers: [{name: app, image: "app:1"}]}}}
      ---
      apiVersion: batch/v1
      kind: Job
      metadata: {name: negative}
      spec: {template: {spec: {restartPolicy: Never, containers: [{name: app, image: "app:1"}]}}, parallelism: -1, backoffLimit: -1}
      ---
      apiVersion: batch/v1
      kind: Job
      metadata: {name: indexed}
      spec: {template: {spec: {restartPolicy: Never, containers: [{name: app, image: "app:1"}]}}, completionMode: Indexed, parallelism: 2}
      ---
      apiVersion: batch/v1
      kind: Job
      metadata: {name: mode}
      spec: {template: {spec: {restartPolicy: Never, containers: [{name: app, image: "app:1"}]}}, completionMode: Sorted}
      ---
      apiVersion: batch/v1
      kind: Job
      metadata: {name: manual}
      spec: {template: {spec: {restartPolicy: Never, containers: [{name: app, image: "app:1"}]}}, manualSelector: true}
      ---
      apiVersion: batch/v1
      kind: CronJob
      metadata: {name: short}
      spec: {schedule: "* * *", jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: app, image: "app:1"}]}}}}}
      ---
      apiVersion: batch/v1
      kind: CronJob
      metadata: {name: minute}
      spec: {schedule: "61 * * * *", jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: app, image: "app:1"}]}}}}}
      ---
      apiVersion: batch/v1
      kind: CronJob
      metadata: {name: sunday}
      spec: {schedule: "0 0 * * 7", jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: app, image: "app:1"}]}}}}}
      ---
      apiVersion: batch/v1
      kind: CronJob
      metadata: {name: word}
      spec: {schedule: "0 0 L * *", jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: app, image: "app:1"}]}}}}}
      ---
      apiVersion: batch/v1
      kind: CronJob
      metadata: {name: step}
      spec: {schedule: "*/0 * * * *", jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: app, image: "app:1"}]}}}}}
      ---
      apiVersion: batch/v1
      kind: CronJob
      metadata: {name: often}
      spec: {schedule: "@often", jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: app, image: "app:1"}]}}}}}
      ---
      apiVersion: batch/v1
      kind: CronJob
      metadata: {name: prefix}
      spec: {schedule: "TZ=UTC 0 0 * * *", jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: app, image: "app:1"}]}}}}}
      ---
      apiVersion: batch/v1
      kind: CronJob
      metadata: {name: none}
      spec: {schedule: "", jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: app, image: "app:1"}]}}}}}
      ---
      apiVersion: batch/v1
      kind: CronJob
      metadata: {name: zone}
      spec: {schedule: "0 0 1 1 *", jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: app, image: "app:1"}]}}}}, timeZone: Mars/Olympus}
      ---
      apiVersion: batch/v1
      kind: CronJob
      metadata: {name: policy}
      spec: {schedule: "0 0 1 1 *", jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: app, image: "app:1"}]}}}}, concurrencyPolicy: Queue, failedJobsHistoryLimit: -1}
      ---
      apiVersion: batch/v1
      kind: CronJob
      metadata: {name: xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx}
      spec: {schedule: "0 0 1 1 *", jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: app, image: "app:1"}]}}}}}
      ---
      apiVersion: batch/v1
      kind: CronJob
      metadata: {name: always}
      spec: {schedule: "0 0 1 1 *", jobTemplate: {spec: {template: {spec: {containers: [{name: app, image: "app:1"}]}}}}}
  steps:
    - kubectl: create -f bad.yaml
      fails: true
      output: |
        Error from server (Invalid): error when creating "bad.yaml": Job.batch "always" is invalid: spec.template.spec.restartPolicy: Required value: valid values: "OnFailure", "Never"
        Error from server (Invalid): error when creating "bad.yaml": Job.batch "negative" is invalid: [spec.parallelism: Invalid value: -1: must be greater than or equal to 0, spec.backoffLimit: Invalid value: -1: must be greater than or equal to 0]
        Error from server (Invalid): error when creating "bad.yaml": Job.batch "indexed" is invalid: spec.completions: Required value: when completion mode is Indexed
        Error from server (Invalid): error when creating "bad.yaml": Job.batch "mode" is invalid: spec.completionMode: Unsupported value: "Sorted": supported values: "NonIndexed", "Indexed"
        Error from server (Invalid): error when creating "bad.yaml": Job.batch "manual" is invalid: [spec.selector: Required value, spec.template.metadata.labels: Invalid value: null: `selector` does not match template `labels`]
        Error from server (Invalid): error when creating "bad.yaml": CronJob.batch "short" is invalid: spec.schedule: Invalid value: "* * *": expected exactly 5 fields, found 3: [* * *]
        Error from server (Invalid): error when creating "bad.yaml": CronJob.batch "minute" is invalid: spec.schedule: Invalid value: "61 * * * *": end of range (61) above maximum (59): 61
        Error from server (Invalid): error when creating "bad.yaml": CronJob.batch "sunday" is invalid: spec.schedule: Invalid value: "0 0 * * 7": end of range (7) above maximum (6): 7
        Error from server (Invalid): error when creating "bad.yaml": CronJob.batch "word" is invalid: spec.schedule: Invalid value: "0 0 L * *": failed to parse int from L: strconv.Atoi: parsing "L": invalid syntax
        Error from server (Invalid): error when creating "bad.yaml": CronJob.batch "step" is invalid: spec.schedule: Invalid value: "*/0 * * * *": step of range should be a positive number: */0
        Error from server (Invalid): error when creating "bad.yaml": CronJob.batch "often" is invalid: spec.schedule: Invalid value: "@often": unrecognized descriptor: @often
        Error from server (Invalid): error when creating "bad.yaml": CronJob.batch "prefix" is invalid: spec.schedule: Invalid value: "TZ=UTC 0 0 * * *": cannot use TZ or CRON_TZ in schedule, use timeZone field instead
        Error from server (Invalid): error when creating "bad.yaml": CronJob.batch "none" is invalid: spec.schedule: Required value
        Error from server (Invalid): error when creating "bad.yaml": CronJob.batch "zone" is invalid: spec.timeZone: Invalid value: "Mars/Olympus": unknown time zone Mars/Olympus
        Error from server (Invalid): error when creating "bad.yaml": CronJob.batch "policy" is invalid: [spec.concurrencyPolicy: Unsupported value: "Queue": supported values: "Allow", "Forbid", "Replace", spec.failedJobsHistoryLimit: Invalid value: -1: must be greater than or equal to 0]
        Error from server (Invalid): error when creating "bad.yaml": CronJob.batch "xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx" is invalid: metadata.name: Invalid value: "xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx": must be no more than 52 characters
        Error from server (Invalid): error when creating "bad.yaml": CronJob.batch "always" is invalid: spec.jobTemplate.spec.template.spec.restartPolicy: Required value: valid values: "OnFailure", "Never"

- name: A CronJob is listed
  files:
    report.yaml: |
      apiVersion: batch/v1
      kind: CronJob
      metadata: {name: report}
      spec: {schedule: "@yearly", jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: app, image: "app:1"}]}}}}, timeZone: Etc/UTC}
  steps:
    - kubectl: apply -f report.yaml
      output: |
        cronjob.batch/report created
    - kubectl: get cronjobs -o wide
      output: |
        NAME   SCHEDULE   TIMEZONE   SUSPEND   ACTIVE   LAST SCHEDULE   AGE   CONTAINERS   IMAGES   SELECTOR
        report   @yearly   Etc/UTC   False   0   <none>   <age>   app   app:1   <none>
    - request: GET /apis/batch/v1/namespaces/$NS/cronjobs/report
      jsonpath: "{.spec.jobTemplate.spec.backoffLimit} {.spec.concurrencyPolicy} {.status}"
      status: 200
      output: |
        Allow {}

- name: A ReplicaSet adopts a pod, and releases it when its label changes
  files:
    a.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: stray, labels: {app: a}}
      spec: {containers: [{name: app, image: "app:1"}]}
      ---
      apiVersion: apps/v1
      kind: ReplicaSet
      metadata: {name: web}
      spec: {selector: {matchLabels: {app: a}}, template: {metadata: {labels: {app: a}}, spec: {containers: [{name: app, image: "app:1"}]}}, replicas: 2}
  steps:
    - kubectl: apply -f a.yaml
      output: |
        pod/stray created
        replicaset.apps/web created
    - kubectl: get pod stray -o jsonpath='{.metadata.ownerReferences}'
      until: web
      output: |
        [{"apiVersion":"apps/v1","blockOwnerDeletion":true,"controller":true,"kind":"ReplicaSet","name":"web","uid":"<uid>"}]
    - request: PATCH /api/v1/namespaces/$NS/pods/stray
      headers: {content-type: "application/merge-patch+json"}
      body: {metadata: {labels: {app: b}}}
      jsonpath: "{.metadata.labels}"
      status: 200
      output: |
        {"app":"b"}
    - request: GET /api/v1/namespaces/$NS/pods/stray
      jsonpath: "owners: {.metadata.ownerReferences}"
      until: "owners:\\s*$"
      status: 200
      output: |
        owners:

- name: A ReplicationController takes its selector from its template
  files:
    rc.yaml: |
      apiVersion: v1
      kind: ReplicationController
      metadata: {name: old}
      spec: {template: {metadata: {labels: {app: a}}, spec: {containers: [{name: app, image: "app:1"}]}}}
      ---
      apiVersion: v1
      kind: ReplicationController
      metadata: {name: bare}
      spec: {}
  steps:
    - kubectl: create -f rc.yaml
      fails: true
      output: |
        replicationcontroller/old created
        The ReplicationController "bare" is invalid:
        * spec.selector: Required value
        * spec.template: Required value
    - kubectl: scale rc old --replicas=2
      output: |
        replicationcontroller/old scaled
    - kubectl: get rc -o wide
      until: "2 +2"
      output: |
        NAME   DESIRED   CURRENT   READY   AGE   CONTAINERS   IMAGES   SELECTOR
        old   2   2   0   <age>   app   app:1   app=a
    - request: GET /api/v1/namespaces/$NS/replicationcontrollers/old/scale
      jsonpath: "{.status}"
      status: 200
      output: |
        {"replicas":2,"selector":"app=a"}
