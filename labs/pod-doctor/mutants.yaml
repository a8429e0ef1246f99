137-is-oom:
  killed-by: exit.memory
  mistake:
    en: Every exit code 137 is reported as out of memory, although any SIGKILL produces it.
    zh: 把退出码 137 一律当作内存耗尽，但任何 SIGKILL 都会产生这个退出码。
  changes:
    - file: exit.ts
      from: 'if (exit?.reason === "OOMKilled") return { cause: "app.outOfMemory", evidence: describe(exit) };'
      to: 'if (exit?.exitCode === 137) return { cause: "app.outOfMemory", evidence: describe(exit) };'

any-image:
  killed-by: waiting.back-off
  mistake:
    en: The pull error of one image is used to explain the failure of another image.
    zh: 用一个镜像的拉取错误去解释另一个镜像的失败。
  changes:
    - file: waiting.ts
      from: const pulls = messagesOf(events, "Failed").filter((message) => message.includes(`"${image}"`));
      to: const pulls = messagesOf(events, "Failed").filter((message) => message.includes("image"));

blames-control-plane:
  killed-by: scheduling.control-plane
  mistake:
    en: The control plane's taint is reported as the cause, although those nodes are supposed to have it.
    zh: 把控制平面的污点当成根因，但这些节点本来就该带这个污点。
  changes:
    - file: scheduling.ts
      from: "for (const part of workers.length > 0 ? workers : parts) {"
      to: for (const part of parts) {

blames-sidecar:
  killed-by: pod.sidecar
  mistake:
    en: A failed Job is blamed on its sidecar, which was only stopped afterward.
    zh: 把 Job 的失败归咎于 sidecar，而它只是随后被停止的。
  changes:
    - file: diagnose.ts
      from: |2
            if (isInit && longRunning && phase === "Failed") return [];
      to: ""

cause-only:
  killed-by: inspect.groups
  mistake:
    en: Findings are grouped by cause only, so two different missing Secrets are merged.
    zh: 只按根因分组，缺少两个不同 Secret 的问题被合并成了一条。
  changes:
    - file: inspect.ts
      from: ({ diagnosis }) => `${diagnosis.cause} ${diagnosis.object ?? ""}`,
      to: ({ diagnosis }) => diagnosis.cause,

event-at-start-time-ignored:
  killed-by: exit.event-time
  mistake:
    en: Only events strictly after startedAt count, so a hook that fails in the same second that the container starts is missed.
    zh: 只看严格晚于 startedAt 的事件，漏掉了启动当秒就失败的钩子。
  changes:
    - file: exit.ts
      from: const recent = events.filter((event) => timeOf(event) >= start);
      to: const recent = events.filter((event) => timeOf(event) > start);

events-first:
  killed-by: waiting.pull
  mistake:
    en: An old event is trusted over the container's current status.
    zh: 优先采信了旧事件，而不是容器当前的状态。
  changes:
    - file: waiting.ts
      from: "return { ...(recognize(pullErrors, evidence, ...pulls) ?? unknown), object: image };"
      to: "return { ...(recognize(pullErrors, ...pulls, evidence) ?? unknown), object: image };"

first-reason:
  killed-by: scheduling.closest
  mistake:
    en: The first reason in the scheduler's message is used, although the reasons are only sorted alphabetically.
    zh: 直接取了调度消息中的第一条原因，但这些原因只是按字母顺序排列的。
  changes:
    - file: scheduling.ts
      from: if (!closest || filterRank(found.cause) > filterRank(closest.cause)) closest = found;
      to: if (!closest) closest = found;

hides-unknown:
  killed-by: waiting.unknown
  mistake:
    en: An unrecognized reason is treated as no problem instead of unknown.
    zh: 把无法识别的原因当作没有问题，而不是报告 unknown。
  changes:
    - file: waiting.ts
      from: if (!pullReasons.includes(waiting.reason)) return recognize(startErrors, evidence) ?? unknown;
      to: if (!pullReasons.includes(waiting.reason)) return recognize(startErrors, evidence);

ignores-eviction:
  killed-by: pod.removed
  mistake:
    en: An evicted pod is diagnosed by its exit code instead of by the eviction.
    zh: Pod 被驱逐时，报告的是退出码而不是驱逐本身。
  changes:
    - file: diagnose.ts
      from: const early = diagnoseRemoval(pod) ?? diagnoseScheduling(pod);
      to: const early = diagnoseScheduling(pod);

image-matched-without-quotes:
  killed-by: waiting.own-image
  mistake:
    en: Events are matched by the image name without its quotes, so events about an image with a longer name match too.
    zh: 匹配事件时镜像名没有带双引号，名称更长的其他镜像的事件也被匹配上了。
  changes:
    - file: waiting.ts
      from: const pulls = messagesOf(events, "Failed").filter((message) => message.includes(`"${image}"`));
      to: const pulls = messagesOf(events, "Failed").filter((message) => message.includes(image));

init-last:
  killed-by: pod.init
  mistake:
    en: Init containers are checked after the regular containers that are waiting for them.
    zh: 先检查了普通容器，后检查它们正在等待的 Init 容器。
  changes:
    - file: diagnose.ts
      from: return [...initContainerStatuses, ...containerStatuses].flatMap((status) => {
      to: return [...containerStatuses, ...initContainerStatuses].flatMap((status) => {

name-only:
  killed-by: inspect.identity
  mistake:
    en: Events are matched by name instead of UID, so a new pod gets the events of the pod that it replaced.
    zh: 按名称而不是 UID 匹配事件，新 Pod 拿到了同名旧 Pod 的事件。
  changes:
    - file: inspect.ts
      from: "diagnosis: diagnose(pod, own),"
      to: "diagnosis: diagnose(pod, named),"

node-set-ignoring-unscheduled:
  killed-by: inspect.no-node
  mistake:
    en: Unscheduled pods are ignored when checking for a shared node, so a node is blamed although not all the pods are on it.
    zh: 判断是否同在一个节点时忽略了未调度的 Pod，并非所有 Pod 都在该节点上，却归咎于它。
  changes:
    - file: inspect.ts
      from: const sameNode = affected.length > 1 && affected.every((other) => other.node === node);
      to: const sameNode = affected.length > 1 && affected.every((other) => !other.node || other.node === node);

older-exit:
  killed-by: exit.codes
  mistake:
    en: The diagnosis uses an older exit (lastState) instead of the most recent one.
    zh: 分析的是较早的退出记录（lastState），而不是最近的一次。
  changes:
    - file: exit.ts
      from: const exit = state?.terminated ?? lastState?.terminated;
      to: const exit = lastState?.terminated ?? state?.terminated;

oldest-warning:
  killed-by: setup.newest
  mistake:
    en: The pod's oldest warning is reported instead of its newest.
    zh: 报告的是 Pod 最早的警告，而不是最新的。
  changes:
    - file: setup.ts
      from: warnings.unshift(quote(event));
      to: warnings.push(quote(event));

one-table:
  killed-by: waiting.config
  mistake:
    en: Every "not found" is read as a missing image, even when it is about a Secret.
    zh: 把所有 not found 都当作镜像不存在，即使缺少的是 Secret。
  changes:
    - file: waiting.ts
      from: if (!pullReasons.includes(waiting.reason)) return recognize(startErrors, evidence) ?? unknown;
      to: if (!pullReasons.includes(waiting.reason)) return recognize([...pullErrors, ...startErrors], evidence) ?? unknown;

only-newest:
  killed-by: setup.timeout
  mistake:
    en: Only the newest warning is checked, so a mount timeout hides the real cause.
    zh: 只看最新的一条警告，挂载超时掩盖了真正的原因。
  changes:
    - file: setup.ts
      from: 'return recognize(setupErrors, ...warnings) ?? { cause: "unknown", evidence: newest };'
      to: 'return recognize(setupErrors, newest) ?? { cause: "unknown", evidence: newest };'

probe-needs-signal:
  killed-by: exit.kubelet
  mistake:
    en: A failed probe is missed when the program shuts down cleanly.
    zh: 程序正常退出时，漏掉了导致退出的探针失败。
  changes:
    - file: exit.ts
      from: if (killed) return killed;
      to: if (killed && exit.exitCode > 128) return killed;

quadratic:
  killed-by: inspect.cost
  mistake:
    en: All events are searched again for every pod, which is too slow in a large cluster.
    zh: 为每个 Pod 都遍历一遍全部事件，在大集群里太慢。
  changes:
    - file: inspect.ts
      from: const named = index.get(`${namespace}/Pod/${name}`) ?? [];
      to: const named = sorted.filter((event) => event.involvedObject.name === name);

readiness-hides-crash:
  killed-by: exit.readiness
  mistake:
    en: A crashed container is blamed on its readiness probe.
    zh: 容器已经崩溃，却归因于就绪探针。
  changes:
    - file: exit.ts
      from: 'if (state?.running && probe) return { cause: "app.readiness", evidence: probe };'
      to: 'if (probe) return { cause: "app.readiness", evidence: probe };'

reads-preemption:
  killed-by: scheduling.preemption
  mistake:
    en: The preemption part of the scheduler's message is read as more filter results.
    zh: 把调度消息中关于抢占的部分也当成了过滤结果。
  changes:
    - file: scheduling.ts
      from: const parts = filtering.split(/, (?=\d)/);
      to: const parts = evidence.split(/, (?=\d)/);

ready-hides-oom:
  killed-by: exit.recovered
  mistake:
    en: A ready container is treated as healthy, although its previous run was OOM-killed.
    zh: 容器已就绪就当作健康，漏掉了它上一次因 OOM 被杀。
  changes:
    - file: exit.ts
      from: 'if (exit?.reason === "OOMKilled") return { cause: "app.outOfMemory", evidence: describe(exit) };'
      to: 'if (!ready && exit?.reason === "OOMKilled") return { cause: "app.outOfMemory", evidence: describe(exit) };'

running-is-healthy:
  killed-by: pod.not-ready
  mistake:
    en: The phase Running is treated as healthy, although the pod's node is down.
    zh: phase 为 Running 就当作健康，但 Pod 所在的节点已经失联。
  changes:
    - file: diagnose.ts
      from: if (ready?.status === "True") return healthy;
      to: if (phase === "Running") return healthy;

shared-events:
  killed-by: pod.container
  mistake:
    en: One container is blamed for another container's failed probe.
    zh: 把一个容器的探针失败算到了另一个容器头上。
  changes:
    - file: diagnose.ts
      from: "events: events.filter((event) => (containerOf(event) ?? status.name) === status.name),"
      to: events,

skips-unfamiliar:
  killed-by: scheduling.unknown
  mistake:
    en: An unrecognized scheduling reason is skipped, so a less relevant one is reported instead.
    zh: 跳过了无法识别的调度原因，转而报告了一个无关紧要的原因。
  changes:
    - file: scheduling.ts
      from: 'if (!found) return { cause: "unknown", evidence };'
      to: if (!found) continue;

sorts-given-events:
  killed-by: inspect.groups
  mistake:
    en: inspect sorts the caller's list of events in place.
    zh: inspect 直接对调用方的事件列表排序。
  changes:
    - file: inspect.ts
      from: |2-
        const sorted = events
            .map((event) => ({ event, time: timeOf(event) }))
            .sort((a, b) => a.time - b.time)
            .map(({ event }) => event);
      to: const sorted = (events as Event[]).sort((a, b) => timeOf(a) - timeOf(b));

stale-kill:
  killed-by: exit.unrelated
  mistake:
    en: A probe failure from an earlier run is used to explain the latest exit.
    zh: 用更早一次运行中的探针失败来解释最近的退出。
  changes:
    - file: exit.ts
      from: const recent = events.filter((event) => timeOf(event) >= start);
      to: const recent = events;

stale-quota:
  killed-by: inspect.quota
  mistake:
    en: A quota error is still reported after the controller has created a pod successfully.
    zh: 控制器已成功创建 Pod，却仍在报告配额错误。
  changes:
    - file: inspect.ts
      from: const last = attempts.at(-1);
      to: const last = attempts[0];

stale-warning:
  killed-by: setup.resolved
  mistake:
    en: A mount failure is still reported after the mount has succeeded.
    zh: 挂载后来已经成功，却仍在报告挂载失败。
  changes:
    - file: setup.ts
      from: |2
            if (event.reason === "Pulling" || event.reason === "Pulled") warnings = [];
      to: ""

stops-at-crash-loop:
  killed-by: waiting.symptoms
  mistake:
    en: CrashLoopBackOff is treated as a diagnosis, so the exit behind it is never examined.
    zh: 把 CrashLoopBackOff 当成了结论，没有继续分析背后的退出原因。
  changes:
    - file: waiting.ts
      from: const explainedElsewhere = ["ContainerCreating", "PodInitializing", "CrashLoopBackOff"];
      to: const explainedElsewhere = ["ContainerCreating", "PodInitializing"];

trusts-any-log:
  killed-by: exit.log
  mistake:
    en: A program's own "not found" message is mistaken for a missing command.
    zh: 把程序自己输出的 not found 误判为找不到命令。
  changes:
    - file: exit.ts
      from: const fromShell = exit.exitCode === 126 || exit.exitCode === 127;
      to: const fromShell = exit.exitCode !== 0;

unsorted:
  killed-by: inspect.order
  mistake:
    en: Events are not sorted by time before they are used.
    zh: 使用事件之前没有按时间排序。
  changes:
    - file: inspect.ts
      from: |2
            .sort((a, b) => a.time - b.time)
      to: ""

zero-is-fine:
  killed-by: exit.zero
  mistake:
    en: Exit code 0 is accepted from a container that should keep running.
    zh: 常驻容器以 0 退出时，被当作没有问题。
  changes:
    - file: exit.ts
      from: if (state?.terminated?.exitCode === 0 && !clues.longRunning) return undefined;
      to: if (state?.terminated?.exitCode === 0) return undefined;
