always-mounts:
  killed-by: template.mounts
  mistake:
    en: The config volume is added even without config, so the pod refers to a ConfigMap that doesn't exist.
    zh: 没有配置时也添加了配置卷，Pod 引用了不存在的 ConfigMap。
  changes:
    - file: template.ts
      from: 'volumes: config ? [{ name: "config", configMap: { name } }] : [],'
      to: 'volumes: [{ name: "config", configMap: { name } }],'

any-error:
  killed-by: apply.errors
  mistake:
    en: Any failed read is treated as a missing object.
    zh: 把任何读取失败都当成了对象不存在。
  changes:
    - file: apply.ts
      from: |2
              if (!isNotFound(error)) throw error;
      to: ""

blames-everyone:
  killed-by: order.cycle
  mistake:
    en: The cycle error lists every stuck process, not just those on the cycle.
    zh: 报告循环依赖时列出了所有卡住的进程，而不只是环上的。
  changes:
    - file: order.ts
      from: if (wave.length === 0) throw new AppError("cycle", findCycle(waiting));
      to: if (wave.length === 0) throw new AppError("cycle", [...waiting.keys()]);

carries-on:
  killed-by: install.resume
  mistake:
    en: The next wave starts even after a timeout.
    zh: 超时之后仍继续安装下一批。
  changes:
    - file: install.ts
      from: if (cluster.clock.now() >= deadline) throw new AppError("timeout", [...waiting].map(nameOf));
      to: if (cluster.clock.now() >= deadline) return;

changes-manifest:
  killed-by: apply.repeat
  mistake:
    en: apply writes its annotation into the manifest that it was given.
    zh: apply 把注解直接写进了传入的清单。
  changes:
    - file: apply.ts
      from: "await (live ? client.update(next) : client.create(next));"
      to: |-
        Object.assign(manifest, next);
        await (live ? client.update(manifest) : client.create(manifest));

compares-live:
  killed-by: apply.repeat
  mistake:
    en: The manifest is compared with the live object, which always differs because the server adds defaults.
    zh: 拿清单与集群中的对象比较，而服务端会补默认值，两者总是不同。
  changes:
    - file: apply.ts
      from: if (live?.metadata?.annotations?.[applied] === digest) return;
      to: if (live && checksum(live) === digest) return;

config-last:
  killed-by: plan.config
  mistake:
    en: The ConfigMap comes after the workload, so pods restart before their new config exists.
    zh: ConfigMap 排在了工作负载之后，新配置还不存在，Pod 就重启了。
  changes:
    - file: plan.ts
      from: return [...support, main];
      to: return [main, ...support];

create-only:
  killed-by: apply.create
  mistake:
    en: Existing objects are never updated, so upgrades do nothing.
    zh: 已存在的对象从不更新，升级因此不起作用。
  changes:
    - file: apply.ts
      from: if (live?.metadata?.annotations?.[applied] === digest) return;
      to: if (live?.metadata?.uid) return;

drops-annotations:
  killed-by: apply.metadata
  mistake:
    en: An update erases the annotations that other tools added.
    zh: 更新时抹掉了其他工具添加的注解。
  changes:
    - file: apply.ts
      from: |2
              ...live?.metadata?.annotations,
      to: ""

exposes-database:
  killed-by: plan.services
  mistake:
    en: Every port is exposed outside the cluster, including the database's.
    zh: 所有端口都暴露到了集群外，包括数据库的。
  changes:
    - file: plan.ts
      from: 'if (port && process.public) support.push(service(`${name}-public`, { type: "LoadBalancer" }));'
      to: 'if (port) support.push(service(`${name}-public`, { type: "LoadBalancer" }));'

file-names-only:
  killed-by: template.checksum
  mistake:
    en: Only the config's file names are hashed, so editing a file restarts nothing.
    zh: 校验和只计算了配置的文件名，修改内容不会触发重启。
  changes:
    - file: template.ts
      from: 'annotations: config ? { "checksum/config": checksum(config) } : {},'
      to: 'annotations: config ? { "checksum/config": checksum(Object.keys(config)) } : {},'

first-dependency:
  killed-by: order.all
  mistake:
    en: A process waits only for its first dependency.
    zh: 进程只等待了它的第一个依赖。
  changes:
    - file: order.ts
      from: dependsOn.every((name) => !waiting.has(name)),
      to: dependsOn.slice(0, 1).every((name) => !waiting.has(name)),

fixed-job-name:
  killed-by: workload.job
  mistake:
    en: The Job always has the same name, so the next migration is rejected.
    zh: Job 的名称固定不变，下一次迁移会被拒绝。
  changes:
    - file: workload.ts
      from: "const metadata = { name: `${name}-${checksum(template)}` };"
      to: const metadata = { name };

ignores-typo:
  killed-by: order.names
  mistake:
    en: A misspelled dependency is treated as already started.
    zh: 拼错的依赖被当成了已经启动。
  changes:
    - file: order.ts
      from: if (!waiting.has(name)) throw new AppError("unknown-dependency", [name]);
      to: if (!waiting.has(name)) continue;

liveness-probe:
  killed-by: template.probe
  mistake:
    en: A liveness probe is used instead of a readiness probe, so a pod counts as ready before it listens.
    zh: 用了存活探针而不是就绪探针，Pod 还没开始监听就被视为就绪。
  changes:
    - file: template.ts
      from: "container.readinessProbe = { tcpSocket: { port } };"
      to: "container.livenessProbe = { tcpSocket: { port } };"

localhost:
  killed-by: template.addresses
  mistake:
    en: Dependencies are addressed as localhost instead of by their Service names.
    zh: 依赖的地址写成了 localhost，而不是 Service 名称。
  changes:
    - file: template.ts
      from: "value: `${other.name}:${other.port}`,"
      to: "value: `localhost:${other.port}`,"

no-claims:
  killed-by: workload.data
  mistake:
    en: The StatefulSet has no volumeClaimTemplates, so its pods get no disks.
    zh: StatefulSet 没有 volumeClaimTemplates，它的 Pod 得不到磁盘。
  changes:
    - file: workload.ts
      from: "spec: { ...spec, serviceName: name, volumeClaimTemplates: data ? [claim(data.size)] : [] },"
      to: "spec: { ...spec, serviceName: name, volumeClaimTemplates: [] },"

no-retry:
  killed-by: apply.conflict
  mistake:
    en: A conflict isn't retried, so apply fails when a controller writes at the same moment.
    zh: 冲突时没有重试，控制器恰好同时写入时，apply 就会失败。
  changes:
    - file: apply.ts
      from: await retryOnConflict(defaultRetry, attempt, cluster);
      to: await attempt();

no-wait:
  killed-by: install.waves
  mistake:
    en: The waves are applied in order, but without waiting for each to be ready.
    zh: 按顺序应用了各批，却没有等待它们就绪。
  changes:
    - file: install.ts
      from: |2
            await waitFor(cluster, wave, cluster.clock.now() + timeoutMs);
      to: ""

one-at-a-time:
  killed-by: order.waves
  mistake:
    en: Independent processes start one after another instead of in the same wave.
    zh: 互不依赖的进程被逐个启动，而不是放在同一批。
  changes:
    - file: order.ts
      from: waves.push(wave);
      to: waves.push(...wave.map((process) => [process]));

only-first-dash-replaced:
  killed-by: template.several-addresses
  mistake:
    en: Only the first dash in a dependency's name becomes an underscore, so a name with several dashes produces the wrong variable.
    zh: 依赖名称中只有第一个连字符换成了下划线，含多个连字符的名称会得到错误的变量名。
  changes:
    - file: template.ts
      from: 'name: `${other.name.toUpperCase().replaceAll("-", "_")}_ADDRESS`,'
      to: 'name: `${other.name.toUpperCase().replace("-", "_")}_ADDRESS`,'

overwrites-concurrent-change:
  killed-by: apply.concurrent
  mistake:
    en: The update has no resourceVersion, so it overwrites a concurrent change.
    zh: 更新时不带 resourceVersion，覆盖了别人同时做的修改。
  changes:
    - file: apply.ts
      from: ...manifest.metadata, annotations }
      to: "...manifest.metadata, annotations, resourceVersion: undefined }"

selects-all:
  killed-by: plan.selectors
  mistake:
    en: A Service selects every pod of the application, not just its own process's.
    zh: Service 选中了应用的所有 Pod，而不只是自己进程的。
  changes:
    - file: plan.ts
      from: "spec: { selector: labelsOf(app, process), ports: port ? [{ port }] : [], ...spec },"
      to: 'spec: { selector: { "app.kubernetes.io/instance": app.name }, ports: port ? [{ port }] : [], ...spec },'

service-links:
  killed-by: template.container
  mistake:
    en: Service links stay on, so the Service "api" sets API_PORT to a URL.
    zh: 没有把 enableServiceLinks 设为 false，Kubernetes 会为名为 api 的 Service 注入环境变量 API_PORT，其值是一个 URL。
  changes:
    - file: template.ts
      from: |2
              enableServiceLinks: false,
      to: ""

single-deployment:
  killed-by: workload.exclusive
  mistake:
    en: An exclusive process gets a Deployment, which runs two pods during an update.
    zh: 带 exclusive 的进程用了 Deployment，更新期间会同时运行两个 Pod。
  changes:
    - file: workload.ts
      from: if (!data && !atMostOne)
      to: if (!data)

stale-status:
  killed-by: install.ready
  mistake:
    en: observedGeneration isn't checked, so the previous version's status counts as ready.
    zh: 没有检查 observedGeneration，旧版本的状态也被当作就绪。
  changes:
    - file: install.ts
      from: |2
          if ((status?.observedGeneration ?? 0) < (metadata?.generation ?? 0)) return false;
      to: ""

two-databases:
  killed-by: workload.unsafe
  mistake:
    en: Several uncoordinated replicas of a database are allowed, although a StatefulSet doesn't replicate data.
    zh: 允许数据库运行多个互不协调的副本，而 StatefulSet 并不会复制数据。
  changes:
    - file: workload.ts
      from: const atMostOne = (data || exclusive) && !coordinated;
      to: const atMostOne = exclusive && !coordinated;

unsafe-check-before-once:
  killed-by: workload.rules
  mistake:
    en: The replica check comes before the check for the once flag, so a one-time task is rejected.
    zh: 先检查副本数再判断 once，一次性任务因此被拒绝。
  changes:
    - file: workload.ts
      from: |2
          const template = podTemplate(app, process);
      to: |2
          const template = podTemplate(app, process);
          const atMostOne = (data || exclusive) && !coordinated;
          if (atMostOne && replicas > 1) throw new AppError("unsafe-replicas", [name]);
    - file: workload.ts
      from: |2
          }
          const atMostOne = (data || exclusive) && !coordinated;
          if (atMostOne && replicas > 1) throw new AppError("unsafe-replicas", [name]);
      to: |2
          }

zero-replicas:
  killed-by: workload.stateless
  mistake:
    en: "replicas: 0 is replaced with 1, so a process that was scaled to zero starts."
    zh: replicas 为 0 时被替换成了 1，已缩容到零的进程又启动了。
  changes:
    - file: workload.ts
      from: "const spec = { replicas, selector: { matchLabels: labelsOf(app, process) }, template };"
      to: "const spec = { replicas: replicas || 1, selector: { matchLabels: labelsOf(app, process) }, template };"
