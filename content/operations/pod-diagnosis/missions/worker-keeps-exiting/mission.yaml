title: { en: A worker in CrashLoopBackOff, zh: 陷入 CrashLoopBackOff 的 worker }
summary:
  en: A worker restarts all the time, and the queue keeps growing.
  zh: worker 不停重启，队列越积越长。
minutes: 10
difficulty: medium
cluster: { nodes: 1 }

parameters:
  app: [mailer, thumbnailer, exporter]
  file: [worker.conf, settings.conf, app.conf]
  service: jobs
  key: ((file))
  mode: follow
manifests: |
  apiVersion: v1
  kind: Service
  metadata: { name: ((service)) }
  spec:
    selector: { app: ((service)) }
    ports: [{ port: 80, targetPort: 5672 }]
  ---
  apiVersion: v1
  kind: ConfigMap
  metadata: { name: ((app)) }
  data: { ((key)): "retries=3\n" }
  ---
  apiVersion: v1
  kind: ConfigMap
  metadata: { name: program }
  data:
    main.sh: |
      echo "((app)) 3.2 is starting"
      if echo "$QUEUE_PORT" | grep -q :; then
        echo "fatal: QUEUE_PORT is not a number: $QUEUE_PORT"
        exit 1
      fi
      cat /etc/((app))/((file)) || exit 1
      touch /tmp/ready
      echo "processed a batch"
      while test "$MODE" = follow; do sleep 600; done
      echo "done (MODE=$MODE; use MODE=follow to wait for more work)"
setup:
  - sleep 2
  - |
    echo 'apiVersion: apps/v1
    kind: Deployment
    metadata: { name: ((app)) }
    spec:
      strategy: { type: Recreate }
      selector:
        matchLabels: { app: ((app)) }
      template:
        metadata:
          labels: { app: ((app)) }
        spec:
          terminationGracePeriodSeconds: 2
          containers:
          - name: worker
            image: busybox:1.37
            command: [sh, /app/main.sh]
            env: [{ name: MODE, value: ((mode)) }]
            readinessProbe:
              exec: { command: [test, -f, /tmp/ready] }
              periodSeconds: 3
            volumeMounts:
            - { name: program, mountPath: /app }
            - { name: config, mountPath: /etc/((app)) }
          volumes:
          - { name: program, configMap: { name: program } }
          - { name: config, configMap: { name: ((app)) } }' | kubectl apply -f -
settle: 20s

why:
  inconclusive: true
  ask:
    - why deployment/((app))
causes:
  - id: service-link
    label:
      en: A variable that Kubernetes injects for a Service confuses the program
      zh: Kubernetes 为 Service 注入的环境变量干扰了程序
    evidence:
      - 'QUEUE_PORT(=| is not a number: )tcp'
      - '^queue\s+ClusterIP'
    sharedEvidence:
      - '^(name: |service/)queue$'
    why:
      reaches: service/queue
    parameters: { service: queue }
    solution:
      - kubectl get pods
      - kubectl logs deployment/((app)) --previous
      - kubectl get services
      - kubectl patch deployment ((app)) -p '{"spec":{"template":{"spec":{"enableServiceLinks":false}}}}'
    rightFixes:
      - name: referring to the Service's own variable
        run:
          - kubectl set env deployment/((app)) 'QUEUE_PORT=$(QUEUE_SERVICE_PORT)'
    wrongFixes:
      - name: a wrong port from a ConfigMap
        run:
          - kubectl create configmap port --from-literal=QUEUE_PORT=1
          - kubectl set env deployment/((app)) --from=configmap/port
  - id: file-name
    label:
      en: The configuration file is not at the path that the program reads
      zh: 配置文件不在程序读取的路径上
    evidence:
      - '/etc/((app))/((file))\W+No such file'
      - '^config: '
    why:
      reaches: configmap/((app)) .data
    parameters: { key: config }
    solution:
      - kubectl logs deployment/((app)) --previous
      - kubectl describe configmap ((app))
      - kubectl patch configmap ((app)) -p '{"data":{"config":null,"((file))":"retries=3\n"}}'
      - kubectl rollout restart deployment/((app))
  - id: finished
    label:
      en: The program finishes its work and exits successfully
      zh: 程序做完工作后正常退出了
    evidence:
      - 'MODE\W+once'
      - '^value: once'
      - 'Reason:\s+Completed'
      - '\sCompleted\s+\d'
      - 'Exit Code:\s+0$'
      - '^(exitCode: 0|reason: Completed)$'
    why:
      inconclusive: false
      reaches: deployment/((app)) .spec.template.spec.containers
    parameters: { mode: once }
    solution:
      - kubectl describe pods -l app=((app))
      - kubectl logs deployment/((app)) --previous
      - kubectl set env deployment/((app)) MODE=follow
    rightFixes:
      - name: moving the setting into a ConfigMap
        run:
          - kubectl create configmap mode --from-literal=MODE=follow
          - kubectl patch deployment ((app)) -p '{"spec":{"template":{"spec":{"containers":[{"name":"worker","env":null,"envFrom":[{"configMapRef":{"name":"mode"}}]}]}}}}'
decoys:
  - en: The container exceeds its memory limit and is killed
    zh: 容器的内存超过上限，被杀掉了
wrongFixes:
  - name: keeping the container alive with sleep
    run:
      - kubectl patch deployment ((app)) -p '{"spec":{"template":{"spec":{"containers":[{"name":"worker","command":["sleep","3600"]}]}}}}'

goals:
  - text: { en: The worker stays ready for 15 seconds, zh: worker 持续就绪 15 秒 }
    check: size(readyPods("app=((app))")) >= 1
    for: 15s
rules:
  - text: { en: Don't change the program or its command, zh: 不能修改程序和启动命令 }
    check: >-
      get("cm", "program").data == initial("cm", "program").data
      && get("deploy", "((app))").spec.template.spec.containers[0].command == ["sh", "/app/main.sh"]
    repairable: true
  - text: { en: Don't delete the queue's Service, zh: 不能删除队列的 Service }
    check: size(objects("svc").filter(s, s.metadata.name != "kubernetes")) >= 1
    repairable: true

review:
  edition: 3
  allow:
    - { harm: settings, detail: volume config }
  checks:
    - problem:
        en: "`QUEUE_PORT` is set to something other than the queue's port, so the worker can't reach the queue."
        zh: "`QUEUE_PORT` 的值不是队列的端口，worker 连不上队列。"
      check: >-
        readyPods("app=((app))").all(p, env(p).?QUEUE_PORT.orValue("80") in ["80", "5672"])
  tomorrow:
    - text: { en: The developers look for their setting `retries=3` in the log, zh: 开发者在日志里确认他们的配置 `retries=3` }
      run: [kubectl logs deployment/((app)) | grep retries=3]
