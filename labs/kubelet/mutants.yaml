a-period-each:
  killed-by: ending.shared
  mistake:
    en: Each container gets a full grace period of its own, so a pod with sidecars takes several times as long to stop.
    zh: 每个容器都单独获得完整的宽限期，带 sidecar 的 Pod 要花几倍的时间才能停止。
  changes:
    - file: termination.ts
      from: |2
          if (left() > 0) await Promise.race([turn, clock.sleep(left())]);
          await runtime.stopContainer(id, Math.max(left(), minimumGracePeriod));
      to: |2
          const period = left();
          await turn;
          await runtime.stopContainer(id, Math.max(period, minimumGracePeriod));

all-at-once:
  killed-by: ending.order
  mistake:
    en: Sidecars are stopped together with the regular containers, so the app loses its proxy while it shuts down.
    zh: sidecar 与普通容器同时停止，应用还在退出时就失去了代理。
  changes:
    - file: termination.ts
      from: "turn: Promise<unknown> = Promise.resolve(),"
      to: "_turn: Promise<unknown> = Promise.resolve(),"
    - file: termination.ts
      from: |2
          if (left() > 0) await Promise.race([turn, clock.sleep(left())]);
      to: ""

all-init-at-once:
  killed-by: init.order
  mistake:
    en: The next init container starts while the previous one is still running.
    zh: 前一个 Init 容器还在运行，就启动了下一个。
  changes:
    - file: init_containers.ts
      from: |2
              return {};
      to: |2
              return { done: true };

always-an-update:
  killed-by: sources.changes
  mistake:
    en: Every pod in a list is reported as changed, so unchanged pods are synced again.
    zh: 列表中的每个 Pod 都被当作有变更，没变的 Pod 也会重新同步。
  changes:
    - file: pod_sources.ts
      from: 'return deepEqual(before.status, after.status) ? undefined : "RECONCILE";'
      to: return "UPDATE";

always-starts:
  killed-by: actions.restart
  mistake:
    en: Containers that are already running are started again, so each one runs twice.
    zh: 已在运行的容器又被启动一次，导致每个容器都有两份。
  changes:
    - file: actions.ts
      from: |2
                kept++;
      to: |2
                kept++;
                containersToStart.push(i);

backoff-key-by-pod-name:
  killed-by: sync.own-back-off
  mistake:
    en: The back-off is keyed by the pod's name instead of its uid, so pods with the same name share one back-off.
    zh: 退避以 Pod 名称而不是 uid 为键，同名的 Pod 会共用一个退避。
  changes:
    - file: sync_pod.ts
      from: const delay = backOff.delay(`${pod.metadata?.uid}_${container.name}`, ended?.finishedAt);
      to: const delay = backOff.delay(`${pod.metadata?.name}_${container.name}`, ended?.finishedAt);

backoff-uses-newest-container:
  killed-by: sync.history
  mistake:
    en: The back-off looks only at the newest container instead of the newest exited one, so a created or unknown container bypasses the delay.
    zh: 退避只看最新的容器，而不是最近退出的容器；最新的容器处于 created 或 unknown 时，退避就被绕过了。
  changes:
    - file: sync_pod.ts
      from: |2
          const ended = status.containers.find(
            ({ name, state }) => name === container.name && state === "exited",
          );
      to: |2
          const newest = newestContainer(status, container.name);
          const ended = newest?.state === "exited" ? newest : undefined;

believes-old-sandboxes:
  killed-by: init.sandbox
  mistake:
    en: Containers from an earlier sandbox count as progress, so after a reboot the app starts without its init containers.
    zh: 把旧沙箱里的容器也算作初始化进度，节点重启后没运行 Init 容器就启动了应用。
  changes:
    - file: init_containers.ts
      from: |
        import { currentContainer, type RuntimeContainer, type RuntimeStatus } from "./runtime_status";
      to: |
        import {
          newestContainer as currentContainer,
          type RuntimeContainer,
          type RuntimeStatus,
        } from "./runtime_status";

blames-the-next:
  killed-by: probes.run
  mistake:
    en: The failure count carries over to the new container, which is killed after a single failed probe.
    zh: 失败次数被带到了新容器，新容器探测失败一次就被杀掉。
  changes:
    - file: probe_worker.ts
      from: |2
              this.resultRun = 0;
      to: ""

counts-all-failures:
  killed-by: probes.thresholds
  mistake:
    en: All probe failures are counted, not just consecutive ones.
    zh: 累计了所有的探测失败，而不是只统计连续的失败。
  changes:
    - file: probe_worker.ts
      from: "this.resultRun = result === this.#lastResult ? this.resultRun + 1 : 1;"
      to: 'this.resultRun = result === "success" && this.#lastResult !== result ? 1 : this.resultRun + 1;'

counts-looks:
  killed-by: restarts.backoff
  mistake:
    en: The delay doubles on every call instead of on every restart, so a container soon waits for minutes.
    zh: 等待时间每调用一次就翻倍，而不是每重启一次才翻倍，容器很快就要等上几分钟。
  changes:
    - file: restarts.ts
      from: if (this.#backoff.isInBackOffSince(key, finishedAt)) return this.#backoff.get(key);
      to: const waits = this.#backoff.isInBackOffSince(key, finishedAt);
    - file: restarts.ts
      from: |2
            return 0;
      to: |2
            return waits ? this.#backoff.get(key) : 0;

crashing-is-failed:
  killed-by: phase.crash
  mistake:
    en: A pod whose container is waiting to restart is reported as Failed, which is a terminal phase.
    zh: 容器只是在等待重启，Pod 却被判为 Failed，而这是无法恢复的终态。
  changes:
    - file: phase.ts
      from: |
        import { isStaticPod } from "./static_pods";
      to: ""
    - file: phase.ts
      from: "{ terminal, initialized }: PhaseFacts,"
      to: "{ initialized }: PhaseFacts,"
    - file: phase.ts
      from: |2
          const final = terminal && !isStaticPod(pod);
          if (!final && containers.some(restarts)) return "Running";
      to: ""

creates-before-pulling:
  killed-by: sync.order
  mistake:
    en: The container is created before its image has been pulled.
    zh: 镜像还没拉取就创建了容器。
  changes:
    - file: sync_pod.ts
      from: |2
          await images.ensureImageExists(pod, container);

          const attempt = (newestContainer(status, container.name)?.restartCount ?? -1) + 1;
      to: |2
          const attempt = (newestContainer(status, container.name)?.restartCount ?? -1) + 1;
    - file: sync_pod.ts
      from: |2
          const id = await runtime.createContainer(sandboxId, config, sandboxConfigOf(pod));
      to: |2
          const id = await runtime.createContainer(sandboxId, config, sandboxConfigOf(pod));
          await images.ensureImageExists(pod, container);

deleted-is-gone:
  killed-by: sources.ends
  mistake:
    en: A pod with a deletionTimestamp is reported as UPDATE instead of DELETE.
    zh: 带有 deletionTimestamp 的 Pod 被报告为 UPDATE，而不是 DELETE。
  changes:
    - file: pod_sources.ts
      from: 'return after.metadata?.deletionTimestamp === undefined ? "UPDATE" : "DELETE";'
      to: return "UPDATE";

deleted-pods-run-on:
  killed-by: phase.end
  mistake:
    en: getPhase ignores the terminal flag, so a deleted pod whose containers have exited stays Running.
    zh: getPhase 忽略了 terminal，正在删除的 Pod 在容器退出后仍是 Running。
  changes:
    - file: phase.ts
      from: |
        import { isStaticPod } from "./static_pods";
      to: ""
    - file: phase.ts
      from: "{ terminal, initialized }: PhaseFacts,"
      to: "{ initialized }: PhaseFacts,"
    - file: phase.ts
      from: |2
          const final = terminal && !isStaticPod(pod);
          if (!final && containers.some(restarts)) return "Running";
      to: |2
          if (containers.some(restarts)) return "Running";

does-not-wait-for-startup:
  killed-by: init.sidecar
  mistake:
    en: The next container starts before the sidecar's startup probe has succeeded, so it cannot use the sidecar yet.
    zh: sidecar 的启动探针还没成功就启动了下一个容器，此时 sidecar 还不可用。
  changes:
    - file: init_containers.ts
      from: |2
            if (startup !== "success") return {};
      to: ""

evicts-at-the-limit:
  killed-by: eviction.thresholds
  mistake:
    en: A threshold counts as met when the available amount equals it, so a pod is evicted too early.
    zh: 可用量恰好等于阈值时也算触发，导致过早驱逐 Pod。
  changes:
    - file: eviction.ts
      from: "return available.cmp(more ? limit.add(more) : limit) < 0;"
      to: "return available.cmp(more ? limit.add(more) : limit) <= 0;"

first-started-first:
  killed-by: ending.order
  mistake:
    en: Sidecars are stopped in start order, so the one that the others depend on stops first.
    zh: sidecar 按启动顺序停止，被其他 sidecar 依赖的那个反而最先停止。
  changes:
    - file: termination.ts
      from: ...sidecars.reverse().map((sidecar) => running.filter(({ name }) => name === sidecar)),
      to: ...sidecars.map((sidecar) => running.filter(({ name }) => name === sidecar)),

fixed-grace:
  killed-by: ending.grace
  mistake:
    en: Every pod gets a 30-second grace period, regardless of its manifest.
    zh: 无论清单怎么设置，宽限期都固定为 30 秒。
  changes:
    - file: termination.ts
      from: return seconds * 1_000;
      to: return Math.max(seconds, 30) * 1_000;

forgets-sidecars:
  killed-by: conditions.containers
  mistake:
    en: ContainersReady ignores sidecars, so a pod gets traffic before its proxy is ready.
    zh: ContainersReady 忽略了 sidecar，代理还没就绪，Pod 就开始接收流量。
  changes:
    - file: conditions.ts
      from: |2
          if (statuses === undefined) return isFalse(type, "UnknownContainerStatuses");
          const { initContainers = [], containers = [] } = pod.spec ?? {};
      to: |2
          if (statuses === undefined) return isFalse(type, "UnknownContainerStatuses");
          const { containers = [] } = pod.spec ?? {};
    - file: conditions.ts
      from: "[...initContainers.filter(isSidecar), ...containers],"
      to: containers,

gives-up-too-early:
  killed-by: init.failed
  mistake:
    en: The pod fails as soon as an init container fails, even if the policy allows a restart.
    zh: Init 容器一失败就判定 Pod 失败，即使策略允许重启。
  changes:
    - file: init_containers.ts
      from: |2
              return shouldContainerBeRestarted(container, pod, status)
                ? { start: true }
                : { failed: true };
      to: |2
              return { failed: true };

goes-on-after-failure:
  killed-by: probes.hold
  mistake:
    en: Probing continues after a liveness failure, so a later success cancels the restart.
    zh: 存活探针失败后仍继续探测，之后的一次成功会取消本应进行的重启。
  changes:
    - file: probe_worker.ts
      from: if (type === "startup" || (type === "liveness" && result === "failure")) {
      to: if (type === "startup") {

hangs-for-ever:
  killed-by: loop.unwell
  mistake:
    en: Probe results are ignored for running containers, so a hung container is never restarted.
    zh: 没有检查运行中容器的探针结果，卡死的容器永远不会重启。
  changes:
    - file: kubelet.ts
      from: |2
            const { node } = this.#parts;
      to: |2
            const { node } = this.#parts;
            const { containers } = seen;
            if (containers.length > 0 && containers.every(({ state }) => state === "running"))
              return new Map();

hook-on-top:
  killed-by: ending.hook
  mistake:
    en: The time spent in the preStop hook is added to the grace period instead of counting against it.
    zh: preStop 钩子的耗时本应计入宽限期，却被加在了宽限期之外。
  changes:
    - file: termination.ts
      from: |2
          if (hook > 0 && left() > 0) await clock.sleep(Math.min(hook, left()));
      to: |2
          if (hook > 0 && left() > 0) await clock.sleep(Math.min(hook, left()));
          deadline += hook;

hook-waits-for-turn:
  killed-by: ending.deadline
  mistake:
    en: A sidecar's preStop hook starts only after the containers ahead of it have exited.
    zh: Sidecar 的 preStop 钩子要等前面的容器退出后才开始。
  changes:
    - file: termination.ts
      from: if (hook > 0 && left() > 0) await
      to: |-
        if (left() > 0) await Promise.race([turn, clock.sleep(left())]);
        if (hook > 0 && left() > 0) await

ignores-new-image:
  killed-by: actions.unwell
  mistake:
    en: A changed image is not detected, so the container is never updated.
    zh: 没有检测镜像的变化，容器永远不会更新。
  changes:
    - file: actions.ts
      from: "{ id, image }: RuntimeContainer,"
      to: "{ id }: RuntimeContainer,"
    - file: actions.ts
      from: |2
          if (image !== (container.image ?? "")) return "changed";
      to: ""

impatient-after-a-crash:
  killed-by: loop.crash
  mistake:
    en: Pods are removed before every source has reported, so restarting the kubelet stops them all.
    zh: 没等所有来源上报就清理 Pod，kubelet 一重启就会停止所有 Pod。
  changes:
    - file: kubelet.ts
      from: |2
            const { sources, node, statuses, probes } = this.#parts;
            if (!sources.every((source) => this.#heard.has(source))) return;
      to: |2
            const { node, statuses, probes } = this.#parts;

init-failures-pass:
  killed-by: phase.init
  mistake:
    en: A pod stays Pending forever after an init container has failed permanently.
    zh: Init 容器已彻底失败，Pod 却一直停留在 Pending。
  changes:
    - file: phase.ts
      from: |2
          const failed = (container: Container) =>
            progress(container).exitCode !== 0 && !restarts(container);
          if (init.some(failed)) return "Failed";
      to: ""

initialized-flaps:
  killed-by: conditions.initialized
  mistake:
    en: Initialized goes back to False whenever a sidecar restarts.
    zh: sidecar 一重启，Initialized 就变回 False。
  changes:
    - file: conditions.ts
      from: |2
          const type = "Initialized";
          const { initContainers = [], containers = [] } = pod.spec ?? {};
      to: |2
          const type = "Initialized";
          const { initContainers = [] } = pod.spec ?? {};
    - file: conditions.ts
      from: |2
          // Once a regular container has started, the pod stays initialized even while sidecars restart.
          const started = (statuses ?? []).some(
            ({ name, state }) =>
              containers.some((container) => container.name === name) &&
              (state?.running ?? state?.terminated) !== undefined,
          );
      to: ""
    - file: conditions.ts
      from: return started || message === ""
      to: return message === ""

keeps-old-containers:
  killed-by: actions.sandbox
  mistake:
    en: Only exited containers are started in a new sandbox, although the running ones have lost their network too.
    zh: 换新沙箱时只启动已退出的容器，但运行中的容器同样失去了网络。
  changes:
    - file: actions.ts
      from: return !(succeeded && restartPolicyOf(container, pod) === "OnFailure");
      to: return newest?.state !== "running" && !(succeeded && restartPolicyOf(container, pod) === "OnFailure");

keeps-the-sandbox:
  killed-by: actions.done
  mistake:
    en: A finished pod keeps its sandbox, so the node eventually runs out of IP addresses.
    zh: 已结束的 Pod 仍保留沙箱，节点的 IP 地址最终会耗尽。
  changes:
    - file: actions.ts
      from: const finished = kept === 0 && containersToStart.length === 0;
      to: const finished = false;

kills-the-dying:
  killed-by: probes.deleted
  mistake:
    en: Liveness probes continue while the pod is being deleted, so a container that is shutting down gets restarted.
    zh: Pod 删除期间仍执行存活探针，正在退出的容器会被重启。
  changes:
    - file: probe_worker.ts
      from: |2
            if (pod.metadata?.deletionTimestamp !== undefined && type !== "readiness") {
              results.set(this.#containerId, "success");
              return false;
            }
      to: ""

leaves-orphans:
  killed-by: loop.orphan
  mistake:
    en: A pod that was deleted while the kubelet was down is never stopped.
    zh: kubelet 停机期间被删除的 Pod 永远不会被停止。
  changes:
    - file: kubelet.ts
      from: |2
              // Stage 13. A pod that was deleted while the kubelet was down causes no further event, so
              // look for such pods after every listing.
              for (const uid of this.#pleg.pods())
                if (this.#parts.config.get(uid) === undefined) this.wake(uid);
      to: ""

liveness-during-startup:
  killed-by: probes.startup
  mistake:
    en: The liveness probe runs while the container is still starting, so a slow container is killed too early.
    zh: 容器还在启动就执行存活探针，启动慢的容器会被过早杀掉。
  changes:
    - file: probe_worker.ts
      from: if (this.#isTooEarly(seen) || (seen.started ?? false) === (type === "startup")) return true;
      to: if (this.#isTooEarly(seen) || (type === "startup" && seen.started)) return true;

misses-removals:
  killed-by: loop.events
  mistake:
    en: Only the ids in the new listing are checked, so removed containers produce no event.
    zh: 只遍历了新列表中的 ID，被删除的容器不会产生事件。
  changes:
    - file: pleg.ts
      from: return [...new Set([...before.keys(), ...after.keys()])].flatMap((id) => {
      to: return [...after.keys()].flatMap((id) => {

missing-gates-pass:
  killed-by: conditions.gates
  mistake:
    en: A readiness gate with no matching condition counts as passed.
    zh: 就绪门控没有对应的 condition 时，被当作已通过。
  changes:
    - file: conditions.ts
      from: |2
            if (condition === undefined)
              return `corresponding condition of pod readiness gate "${conditionType}" does not exist.`;
            return condition.status === "True"
      to: |2
            return condition === undefined || condition.status === "True"

needs-every-trace:
  killed-by: init.forgotten
  mistake:
    en: An init container runs again in a long-running pod, because the runtime has removed its record.
    zh: 运行时清理了 Init 容器的记录后，早已正常运行的 Pod 又重新执行了它。
  changes:
    - file: init_containers.ts
      from: const started = (pod.spec?.containers ?? []).some(({ name }) => currentContainer(status, name));
      to: const started = false;

never-forgives:
  killed-by: restarts.calm
  mistake:
    en: The back-off never resets, so a container still has to wait after running well for a long time.
    zh: 退避从不重置，容器正常运行很久之后再退出，仍然要等待。
  changes:
    - file: restarts.ts
      from: |2
            this.#backoff = new Backoff({ clock, initial: Math.min(10_000, max), max });
      to: |2
            this.#backoff = new Backoff({
              clock,
              initial: Math.min(10_000, max),
              max,
              hasExpired: () => false,
            });

never-means-never:
  killed-by: restarts.states
  mistake:
    en: A container that was created but never started counts as having run, so a pod with the policy Never hangs.
    zh: 已创建但从未启动的容器被当作运行过，策略为 Never 的 Pod 会一直卡住。
  changes:
    - file: restarts.ts
      from: return newest?.state !== "exited" || restartsAfter(newest.exitCode, container, pod);
      to: return newest === undefined || restartsAfter(newest.exitCode, container, pod);

never-tries-again:
  killed-by: loop.retries
  mistake:
    en: No retry is scheduled after a start error, so the container waits forever.
    zh: 启动失败后没有安排重试，容器会一直等待。
  changes:
    - file: kubelet.ts
      from: |
        /** The delay before retrying a container that failed to start, in ms. */
        const backOffPeriod = 10_000;

        /**
      to: |
        /**
    - file: kubelet.ts
      from: |2
            if (startErrors.size > 0) node.clock.setTimer(backOffPeriod, () => this.wake(uidOf(pod)));
      to: ""

never-waits:
  killed-by: sync.waits
  mistake:
    en: The back-off is ignored, so a crashing container is restarted immediately every time.
    zh: 没有使用退避，崩溃的容器每次都立即重启。
  changes:
    - file: sync_pod.ts
      from: import { crashLoopError, isStartError, type StartError } from "./start_error";
      to: import { isStartError, type StartError } from "./start_error";
    - file: sync_pod.ts
      from: "{ runtime, images, backOff }: NodeServices,"
      to: "{ runtime, images }: NodeServices,"
    - file: sync_pod.ts
      from: |2
          const ended = status.containers.find(
            ({ name, state }) => name === container.name && state === "exited",
          );
          const delay = backOff.delay(`${pod.metadata?.uid}_${container.name}`, ended?.finishedAt);
          if (delay > 0) throw crashLoopError(pod, container, delay);
      to: ""

old-sandbox:
  killed-by: sync.again
  mistake:
    en: Containers are created in the old, stopped sandbox instead of the new one.
    zh: 容器被创建在刚停止的旧沙箱里，而不是新沙箱里。
  changes:
    - file: sync_pod.ts
      from: sandboxId = await runtime.runPodSandbox(sandboxConfigOf(pod, actions.attempt));
      to: sandboxId ||= await runtime.runPodSandbox(sandboxConfigOf(pod, actions.attempt));

one-failure-is-enough:
  killed-by: probes.thresholds
  mistake:
    en: failureThreshold is ignored, so one failed probe takes the pod out of its Services.
    zh: 忽略了 failureThreshold，一次探测失败就把 Pod 从 Service 中摘除。
  changes:
    - file: probe_worker.ts
      from: const { failureThreshold = 3, successThreshold = 1 } = this.#probe;
      to: const { successThreshold = 1 } = this.#probe;
    - file: probe_worker.ts
      from: 'if (this.resultRun < (result === "failure" ? failureThreshold : successThreshold)) return;'
      to: if (result === "success" && this.resultRun < successThreshold) return;

one-list-for-all:
  killed-by: sources.apart
  mistake:
    en: All sources share one list, so an empty manifest directory removes the API server's pods.
    zh: 所有来源共用一份列表，清单目录为空时，来自 API Server 的 Pod 也被移除。
  changes:
    - file: pod_sources.ts
      from: const before = this.#sources.get(source) ?? new Map<string, Pod>();
      to: const before = this.#sources.get("api") ?? new Map<string, Pod>();
    - file: pod_sources.ts
      from: this.#sources.set(source, after);
      to: this.#sources.set("api", after);

orphan-kill-not-awaited:
  killed-by: loop.orphan-grace
  mistake:
    en: killPod is not awaited for an orphaned pod, so removing its sandbox kills the containers at once.
    zh: 清理遗留的 Pod 时没有 await killPod，删除沙箱会立即杀死容器。
  changes:
    - file: kubelet.ts
      from: "await killPod(statuses.podOf(uid) ?? { metadata: { uid } }, seen, node);"
      to: "killPod(statuses.podOf(uid) ?? { metadata: { uid } }, seen, node);"

pod-policy-only:
  killed-by: restarts.own
  mistake:
    en: When no restart rule matches, the container's own policy is ignored, so a container with Never is restarted.
    zh: 没有匹配的重启规则时忽略了容器自己的策略，策略为 Never 的容器也被重启。
  changes:
    - file: restarts.ts
      from: const policy = restartPolicyOf(container, pod);
      to: const policy = pod.spec?.restartPolicy ?? "Always";

policy-stops-updates:
  killed-by: actions.unwell
  mistake:
    en: With the policy Never, a container is stopped for a new image but not started again.
    zh: 策略为 Never 时，容器因镜像变更被停止后没有重新启动。
  changes:
    - file: actions.ts
      from: if (reason === "changed" || restartPolicyOf(container, pod) !== "Never")
      to: if (restartPolicyOf(container, pod) !== "Never")

priority-first:
  killed-by: eviction.rank
  mistake:
    en: Priority is compared first, so a pod within its request is evicted before one that exceeds its request.
    zh: 先比较了优先级，用量未超过 request 的 Pod 反而先被驱逐。
  changes:
    - file: eviction.ts
      from: |2
                Number((b.excess?.sign() ?? 0) > 0) - Number((a.excess?.sign() ?? 0) > 0) ||
      to: ""
    - file: eviction.ts
      from: |2
                priorityOf(a.pod) - priorityOf(b.pod) ||
      to: |2
                priorityOf(a.pod) - priorityOf(b.pod) ||
                Number((b.excess?.sign() ?? 0) > 0) - Number((a.excess?.sign() ?? 0) > 0) ||

probe-ignores-sidecar-statuses:
  killed-by: probes.sidecar
  mistake:
    en: The probe worker looks for its container only in containerStatuses, so a sidecar is never probed.
    zh: 探针 worker 只在 containerStatuses 中查找容器，sidecar 永远不会被探测。
  changes:
    - file: probe_worker.ts
      from: "{ containerStatuses = [], initContainerStatuses = [] }: PodStatus,"
      to: "{ containerStatuses = [] }: PodStatus,"
    - file: probe_worker.ts
      from: return [...containerStatuses, ...initContainerStatuses].find((status) => status.name === name);
      to: return containerStatuses.find((status) => status.name === name);

probe-period-ignored:
  killed-by: ending.probe
  mistake:
    en: The probe's own terminationGracePeriodSeconds is ignored, so a hung container gets the pod's full grace period.
    zh: 忽略了探针自己的 terminationGracePeriodSeconds，卡死的容器要等完 Pod 的整个宽限期。
  changes:
    - file: termination.ts
      from: |2
          const probe = { liveness: container?.livenessProbe, startup: container?.startupProbe };
          const own = reason === "liveness" || reason === "startup" ? probe[reason] : undefined;
      to: ""
    - file: termination.ts
      from: |2
            own?.terminationGracePeriodSeconds ??
      to: ""

probes-for-ever:
  killed-by: probes.ends
  mistake:
    en: The worker keeps probing a container that will never run again.
    zh: 容器不会再运行了，worker 却仍在继续探测。
  changes:
    - file: probe_worker.ts
      from: |
        import { restartsAfter } from "./restarts";
      to: ""
    - file: probe_worker.ts
      from: |2
              const ended = seen.state?.terminated;
              return ended === undefined || restartsAfter(ended.exitCode, container, pod);
      to: |2
              return true;

ready-after-the-end:
  killed-by: conditions.over
  mistake:
    en: A failed pod stays ready while its containers are shutting down.
    zh: Pod 已经失败，但在容器退出期间仍显示为就绪。
  changes:
    - file: conditions.ts
      from: |2
          if (phase === "Failed") return isFalse(type, "PodFailed");
      to: ""

ready-at-once:
  killed-by: probes.first
  mistake:
    en: A container counts as ready before its first probe, so it gets traffic too early.
    zh: 第一次探测之前就把容器视为就绪，导致它过早接收流量。
  changes:
    - file: probe_worker.ts
      from: 'readiness: "failure",'
      to: 'readiness: "success",'

replaces-before-stopping:
  killed-by: sync.replace
  mistake:
    en: The new container is started while the old one keeps running.
    zh: 启动了新容器，却没有停止旧容器。
  changes:
    - file: sync_pod.ts
      from: |2
          else await killContainers(pod, status, actions, node);
      to: ""

restarts-debuggers:
  killed-by: actions.debug
  mistake:
    en: An ephemeral container is restarted after it exits.
    zh: 临时容器退出后又被重启。
  changes:
    - file: actions.ts
      from: ({ name }) => newestContainer(status, name) === undefined,
      to: ({ name }) => newestContainer(status, name)?.state !== "running",

restarts-everything:
  killed-by: actions.restart
  mistake:
    en: Exited containers are restarted regardless of the restart policy.
    zh: 不看重启策略，重启了所有已退出的容器。
  changes:
    - file: actions.ts
      from: "} else if (shouldContainerBeRestarted(container, pod, status)) {"
      to: "} else {"

restarts-successes:
  killed-by: restarts.policy
  mistake:
    en: With OnFailure, a container is restarted even after it succeeds, so a Job never finishes.
    zh: 策略为 OnFailure 时，成功的容器也被重启，Job 永远无法结束。
  changes:
    - file: restarts.ts
      from: return policy === "Always" || (policy === "OnFailure" && exitCode !== 0);
      to: return policy !== "Never";

restarts-while-deleted:
  killed-by: restarts.states
  mistake:
    en: Containers are started in a pod that is being deleted, so it never terminates.
    zh: 正在删除的 Pod 里仍会启动容器，导致它无法终止。
  changes:
    - file: restarts.ts
      from: |2
          if (pod.metadata?.deletionTimestamp !== undefined) return false;
      to: ""

rises-again:
  killed-by: phase.final
  mistake:
    en: An evicted pod goes from Failed back to Running, although its controller has already replaced it.
    zh: 被驱逐的 Pod 从 Failed 变回 Running，而控制器已经创建了替代它的 Pod。
  changes:
    - file: phase.ts
      from: "const end = [api, previous, { phase: computed }].find(({ phase }) => isTerminal(phase));"
      to: "const end = [api, { phase: computed }].find(({ phase }) => isTerminal(phase));"

running-too-early:
  killed-by: phase.start
  mistake:
    en: The pod is reported as Running as soon as one container runs, although others have not started.
    zh: 只要有一个容器在运行就报告 Running，即使其他容器还没启动。
  changes:
    - file: phase.ts
      from: if (lasting.some(({ is }) => is === "unknown" || is === "waiting")) return "Pending";
      to: if (lasting.every(({ is }) => is === "unknown" || is === "waiting")) return "Pending";

runs-jobs-twice:
  killed-by: actions.once
  mistake:
    en: A finished pod with the policy Never runs again after its sandbox is lost.
    zh: 策略为 Never 且已结束的 Pod，在沙箱丢失后又运行了一次。
  changes:
    - file: actions.ts
      from: if (changed) return { ...nothing, ...startAnew(pod, status, attempt) };
      to: if (changed) return { ...nothing, ...startAnew(pod, status) };
    - file: actions.ts
      from: |
        function startAnew(pod: Pod, status: RuntimeStatus, attempt: number): Partial<PodActions> {
          const ran = status.containers.length > 0;
          if (pod.spec?.restartPolicy === "Never" && attempt !== 0 && ran) return { createSandbox: false };
      to: |
        function startAnew(pod: Pod, status: RuntimeStatus): Partial<PodActions> {

runs-the-mirror:
  killed-by: sources.mirror
  mistake:
    en: Mirror pods are run too, so each static pod runs twice on the node.
    zh: 镜像 Pod 也被运行，每个静态 Pod 在节点上都有两份。
  changes:
    - file: pod_sources.ts
      from: import { asStaticPod, isMirrorPod, type PodSource } from "./static_pods";
      to: import { asStaticPod, type PodSource } from "./static_pods";
    - file: pod_sources.ts
      from: |2
              .filter((pod) => !isMirrorPod(pod))
      to: ""

same-number-again:
  killed-by: sync.count
  mistake:
    en: A new container reuses the previous attempt number, so the runtime rejects it.
    zh: 新容器沿用了上一个 attempt，被运行时拒绝。
  changes:
    - file: sync_pod.ts
      from: const attempt = (newestContainer(status, container.name)?.restartCount ?? -1) + 1;
      to: const attempt = newestContainer(status, container.name)?.restartCount ?? 0;

sidecars-decide:
  killed-by: phase.sidecar
  mistake:
    en: A sidecar's exit code counts toward the phase, so a successful Job is reported as Failed.
    zh: sidecar 的退出码被计入 phase，成功的 Job 被报告为 Failed。
  changes:
    - file: phase.ts
      from: return containers.every((container) => progress(container).exitCode === 0)
      to: return [...sidecars, ...containers].every((container) => progress(container).exitCode === 0)

sidecars-keep-pods-alive:
  killed-by: init.kept
  mistake:
    en: Sidecars are restarted after the regular containers have finished, so a Job with a sidecar never ends.
    zh: 普通容器结束后仍重启 sidecar，带 sidecar 的 Job 永远无法结束。
  changes:
    - file: actions.ts
      from: "initContainersToStart: finished ? [] : actions.initContainersToStart,"
      to: "initContainersToStart: actions.initContainersToStart,"

sidecars-obey-the-pod:
  killed-by: init.kept
  mistake:
    en: A sidecar is not restarted when the pod's policy is Never, so the app loses its proxy.
    zh: Pod 的策略为 Never 时没有重启 sidecar，应用因此失去代理。
  changes:
    - file: init_containers.ts
      from: 'if (current.state !== "running") return { start: true };'
      to: 'if (current.state !== "running") return { done: true };'

soft-is-hard:
  killed-by: eviction.soft
  mistake:
    en: A soft threshold's grace period is ignored, so a short spike evicts pods.
    zh: 忽略了软阈值的宽限期，短暂的用量高峰也会触发驱逐。
  changes:
    - file: eviction.ts
      from: "now: number,"
      to: "_now: number,"
    - file: eviction.ts
      from: |2
            .filter(([{ gracePeriod }, since]) => now - since >= gracePeriod)
      to: ""

sorts-given-pods:
  killed-by: eviction.rank
  mistake:
    en: rankPods sorts the caller's list in place.
    zh: rankPods 直接对调用方的列表排序。
  changes:
    - file: eviction.ts
      from: |-
        return pods
            .map((pod) => ({ pod, excess
      to: |-
        const ranked = pods
            .map((pod) => ({ pod, excess
    - file: eviction.ts
      from: .map(({ pod }) => pod);
      to: |-
        .map(({ pod }) => pod);
        return Object.assign(pods as PodUsage[], ranked);

starts-all-containers:
  killed-by: sync.init
  mistake:
    en: Every container in the manifest is started instead of only those in the actions, so the app runs before initialization is done.
    zh: 启动了清单中的所有容器，而不只是动作中列出的，应用在初始化完成前就运行了。
  changes:
    - file: sync_pod.ts
      from: ...actions.containersToStart.map((i) => containers[i]),
      to: ...containers,

starts-for-ever:
  killed-by: probes.once
  mistake:
    en: The startup probe keeps running after it succeeds, so it can fail a container that has already started.
    zh: 启动探针成功后仍继续执行，可能把已启动完成的容器判为失败。
  changes:
    - file: probe_worker.ts
      from: if (type === "startup" || (type === "liveness" && result === "failure")) {
      to: if (type === "liveness" && result === "failure") {

stop-order-forgets-earlier-groups:
  killed-by: ending.everything
  mistake:
    en: Each sidecar waits only for the sidecar listed after it. If that one is not running, the earlier sidecar stops while regular containers are still running.
    zh: 每个 sidecar 只等待它后面的那个 sidecar；后者没在运行时，它会在普通容器退出之前就停止。
  changes:
    - file: termination.ts
      from: |2
          const deadline = killer.clock.now() + gracePeriod;
      to: |2
          const deadline = killer.clock.now() + gracePeriod;
          const all: Promise<unknown>[] = [];
    - file: termination.ts
      from: |2
            turn = Promise.all([before, ...stops]);
      to: |2
            turn = Promise.all(stops);
            all.push(turn);
    - file: termination.ts
      from: await turn;
      to: await Promise.all(all);

stops-at-the-first:
  killed-by: sync.others
  mistake:
    en: syncPod gives up at the first start error, so the remaining containers never start.
    zh: syncPod 遇到第一个启动错误就放弃，其余容器都无法启动。
  changes:
    - file: sync_pod.ts
      from: |2
              errors.set(container.name, error);
      to: |2
              errors.set(container.name, error);
              break;

successes-not-consecutive:
  killed-by: probes.consecutive
  mistake:
    en: A failure below the threshold does not reset the count of successes, so successes that are not consecutive make a container ready.
    zh: 未达到阈值的失败没有清零成功次数，不连续的几次成功也会让容器就绪。
  changes:
    - file: probe_worker.ts
      from: |2
          #lastResult: ProbeResult | undefined;
      to: |2
          #failures = 0;
          #successes = 0;
    - file: probe_worker.ts
      from: |2
            this.resultRun = result === this.#lastResult ? this.resultRun + 1 : 1;
            this.#lastResult = result;
      to: |2
            if (result === "failure") this.resultRun = ++this.#failures;
            else {
              this.#failures = 0;
              this.resultRun = ++this.#successes;
            }
    - file: probe_worker.ts
      from: |2
            results.set(this.#containerId, result);
      to: |2
            results.set(this.#containerId, result);
            if (result === "failure") this.#successes = 0;
    - file: probe_worker.ts
      from: this.resultRun = 0;
      to: this.resultRun = this.#failures = this.#successes = 0;

two-at-once:
  killed-by: actions.unknown
  mistake:
    en: A container in an unknown state is replaced without being stopped, so two copies may write to the same files.
    zh: 状态未知的容器没有先停止就被替换，两个实例可能同时写同一批文件。
  changes:
    - file: actions.ts
      from: |2
              // A container in the unknown state may still be running. Kill it first, because two copies
              // must never run at once.
              if (newest?.state === "unknown") containersToKill.push({ id: newest.id, reason: "unknown" });
      to: ""

unknown-is-missing:
  killed-by: conditions.unknown
  mistake:
    en: An undefined statuses argument is treated as an empty list, so the reason is not UnknownContainerStatuses.
    zh: 把 undefined 的 statuses 当成了空列表，reason 因此不是 UnknownContainerStatuses。
  changes:
    - file: conditions.ts
      from: |2
          if (statuses === undefined) return isFalse(type, "UnknownContainerStatuses");
      to: ""
    - file: conditions.ts
      from: |2
            statuses,
      to: |2
            statuses ?? [],

unmeasured-is-modest:
  killed-by: eviction.unmeasured
  mistake:
    en: A pod without statistics is not ranked first, so it can escape eviction however much it uses.
    zh: 没有统计数据的 Pod 没有排在最前，无论用量多大都可能躲过驱逐。
  changes:
    - file: eviction.ts
      from: |2
                Number(b.excess === undefined) - Number(a.excess === undefined) ||
      to: ""

unwell-sidecars-block:
  killed-by: init.unwell
  mistake:
    en: A sidecar that fails its liveness probe blocks the next container, although the sidecar may need that container in order to recover.
    zh: 存活探针失败的 sidecar 阻塞了下一个容器，而这个 sidecar 可能正需要那个容器才能恢复。
  changes:
    - file: init_containers.ts
      from: 'return { done: true, start: true, kill: "liveness" };'
      to: 'return { start: true, kill: "liveness" };'

waits-to-be-told:
  killed-by: loop.restarts
  mistake:
    en: The kubelet does not wake pods on PLEG events, so it never notices that a container has exited.
    zh: 没有根据 PLEG 事件唤醒 Pod，kubelet 永远发现不了容器已退出。
  changes:
    - file: kubelet.ts
      from: for (const { pod } of await this.#pleg.relist()) this.wake(pod);
      to: await this.#pleg.relist();
