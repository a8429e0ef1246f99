activate-in-flight-all:
  killed-by: activate.in-flight
  mistake:
    en: Records an activation without naming the pod, so every pod in flight is retried.
    zh: 记录 activate 事件时没有指明 Pod，所有在途的 Pod 都会重试。
  changes:
    - file: priority_queue.ts
      from: "newObj: pod,"
      to: "newObj: undefined,"

activate-misses-backoff:
  killed-by: activate.now
  mistake:
    en: Activates only pods in unschedulablePods, not those in backoffQ.
    zh: activate 只处理了 unschedulablePods 里的 Pod，漏掉了 backoffQ。
  changes:
    - file: priority_queue.ts
      from: const info = backingOff ?? this.unschedulable.get(key);
      to: "const info = backingOff === undefined ? this.unschedulable.get(key) : undefined;"

activate-past-the-gate:
  killed-by: activate.gated
  mistake:
    en: Activates a pod even though it is still gated.
    zh: Pod 仍被门控，activate 却把它移到了 active 队列。
  changes:
    - file: priority_queue.ts
      from: if (info !== undefined) this.moveToActiveQ(info, backingOff !== undefined);
      to: if (info !== undefined) this.moveToActiveQ(info, true);

all-plugins-asked:
  killed-by: events.helps
  mistake:
    en: Calls the hints of all plugins, not only those that rejected the pod.
    zh: 调用了所有插件的 hint，而不只是拒绝该 Pod 的插件。
  changes:
    - file: queueing_hints.ts
      from: |2
            if (
              !rejectors.has(hint.pluginName) ||
              !matchClusterEvents(hint.event, event) ||
              !helps(hint, pod, oldObj, newObj)
            )
              continue;
      to: |2
            if (!matchClusterEvents(hint.event, event) || !helps(hint, pod, oldObj, newObj)) continue;

any-event-of-the-resource:
  killed-by: events.helps
  mistake:
    en: Matches events by resource only, and ignores the action.
    zh: 匹配事件时只看资源，没有看动作。
  changes:
    - file: queueing_hints.ts
      from: "!matchClusterEvents(hint.event, event) ||"
      to: hint.event.resource !== event.resource ||

assume-confirmed:
  killed-by: cache.confirm
  mistake:
    en: Allows a confirmed pod to be assumed again, so it is counted twice or on the wrong node.
    zh: 允许再次 assume 已确认的 Pod，导致重复计入或计入错误的节点。
  changes:
    - file: scheduler_cache.ts
      from: if (this.#pods.has(podUID(pod)))
      to: if (this.isAssumedPod(pod))

assumed-not-counted:
  killed-by: cache.assume
  mistake:
    en: Doesn't count an assumed pod on its node, so the next pod gets the same resources.
    zh: assume 的 Pod 没有计入节点，同一份资源会再分给下一个 Pod。
  changes:
    - file: scheduler_cache.ts
      from: this.#nodes.addPod(state.info, state.nodeName);
      to: if (!assumed) this.#nodes.addPod(state.info, state.nodeName);

assumed-stays-for-ever:
  killed-by: cache.assumed-gone
  mistake:
    en: Doesn't remove a pod that is deleted while assumed, so its resources are never freed.
    zh: assume 的 Pod 被删除时没有移除，资源永远不会释放。
  changes:
    - file: scheduler_cache.ts
      from: |2
          removePod(pod: Pod): void {
      to: |2
          removePod(pod: Pod): void {
            if (this.isAssumedPod(pod)) return;

attempts-uncounted:
  killed-by: events.attempts
  mistake:
    en: Doesn't increment attempts on pop.
    zh: pop 时没有增加 attempts。
  changes:
    - file: active_queue.ts
      from: |2
              info.attempts += 1;
      to: ""

backoff-before-active:
  killed-by: events.idle-last
  mistake:
    en: Pops from backoffQ before activeQ, so rejected pods jump the queue.
    zh: 先取 backoffQ 再取 activeQ，被拒绝的 Pod 插了队。
  changes:
    - file: active_queue.ts
      from: const info = this.#queue.pop() ?? this.#backoffQ?.popBackoff();
      to: const info = this.#backoffQ?.popBackoff() ?? this.#queue.pop();

backoff-from-first-attempt:
  killed-by: backoff.error
  mistake:
    en: Doesn't reset the timestamp on requeue, so later backoffs end too early.
    zh: 归队时没有重置 timestamp，之后的退避结束得过早。
  changes:
    - file: requeueing.ts
      from: |2
              info.timestamp = this.config.clock.now();
      to: ""

backoff-in-order-of-arrival:
  killed-by: backoff.flush
  mistake:
    en: Orders backoffQ by arrival, so a pod with a long backoff blocks the others.
    zh: backoffQ 按入队先后排序，退避久的 Pod 会挡住其他 Pod。
  changes:
    - file: backoff_queue.ts
      from: |2
            const earlier = (a: QueuedPodInfo, b: QueuedPodInfo) =>
              this.backoffTime(a) - this.backoffTime(b);
      to: |2
            const earlier = (a: QueuedPodInfo, b: QueuedPodInfo) => a.timestamp - b.timestamp;

backoff-linear:
  killed-by: backoff.duration
  mistake:
    en: Grows the backoff linearly instead of doubling it.
    zh: 退避时长线性增长，而不是翻倍。
  changes:
    - file: backoff_queue.ts
      from: "return count === 0 ? 0 : Math.min(initial * 2 ** (count - 1), max);"
      to: "return count === 0 ? 0 : Math.min(initial * count, max);"

backoff-one-too-many:
  killed-by: backoff.duration
  mistake:
    en: Doubles the backoff once too often, so every backoff is twice as long.
    zh: 多翻倍了一次，每次退避都长了一倍。
  changes:
    - file: backoff_queue.ts
      from: "return count === 0 ? 0 : Math.min(initial * 2 ** (count - 1), max);"
      to: "return count === 0 ? 0 : Math.min(initial * 2 ** count, max);"

backoff-shift-overflow:
  killed-by: backoff.duration
  mistake:
    en: Doubles the backoff with a bit shift, which overflows after 31 failures.
    zh: 用位移实现翻倍，失败 31 次之后会溢出。
  changes:
    - file: backoff_queue.ts
      from: "return count === 0 ? 0 : Math.min(initial * 2 ** (count - 1), max);"
      to: "return count === 0 ? 0 : Math.min(initial * (1 << (count - 1)), max);"

backoff-uncapped:
  killed-by: backoff.duration
  mistake:
    en: Doesn't cap the backoff at the maximum.
    zh: 退避时长没有上限。
  changes:
    - file: backoff_queue.ts
      from: "return count === 0 ? 0 : Math.min(initial * 2 ** (count - 1), max);"
      to: "return count === 0 ? 0 : initial * 2 ** (count - 1);"

broken-hint-skips:
  killed-by: events.hint-fails
  mistake:
    en: Treats a hint that throws as QueueSkip, so the pod may get stuck.
    zh: 把抛出异常的 hint 当成 QueueSkip，Pod 可能一直等下去。
  changes:
    - file: queueing_hints.ts
      from: |2
            return true;
      to: |2
            return false;

close-wakes-nobody:
  killed-by: order.close
  mistake:
    en: Doesn't wake waiting pops on close, so the scheduler never stops.
    zh: close 时没有唤醒等待中的 pop，调度器无法退出。
  changes:
    - file: active_queue.ts
      from: |2
            this.broadcast();
      to: ""

closed-drops-the-rest:
  killed-by: order.close-rest
  mistake:
    en: Returns undefined from a closed queue that still has pods.
    zh: 队列关闭后，即使还有 Pod 也返回 undefined。
  changes:
    - file: active_queue.ts
      from: |2
            for (;;) {
      to: |2
            for (;;) {
              if (this.#closed) return undefined;

confirmed-not-expected:
  killed-by: binding.confirmed
  mistake:
    en: Doesn't catch the exception from forgetPod, so a pod that was actually bound stays in flight forever.
    zh: 没有捕获 forgetPod 的异常，其实已绑定的 Pod 会一直处于在途状态。
  changes:
    - file: failure_handler.ts
      from: |2
          if (!forget(context, assumed)) {
            handleSchedulingFailure(context, info, refusal);
            return;
          }
      to: |2
          context.cache.forgetPod(assumed);
    - file: failure_handler.ts
      from: |
        
        /**
         * Returns false if the informer has confirmed the pod in the meantime. In that case the binding
         * succeeded and only the response was lost, so no resources are freed.
         */
        function forget({ cache }: FailureContext, assumed: Pod): boolean {
          try {
            cache.forgetPod(assumed);
            return true;
          } catch {
            return false;
          }
        }
      to: ""

confirmed-tells-others:
  killed-by: binding.confirmed
  mistake:
    en: Sends a delete event although the pod was bound, so other pods are retried for nothing.
    zh: Pod 其实已绑定，却仍发出删除事件，其他 Pod 白白重试。
  changes:
    - file: failure_handler.ts
      from: |2
          if (!forget(context, assumed)) {
            handleSchedulingFailure(context, info, refusal);
            return;
          }
      to: |2
          forget(context, assumed);

confirmed-twice:
  killed-by: cache.confirm
  mistake:
    en: Counts a pod twice, once when it is assumed and again when it is confirmed.
    zh: Pod 在 assume 和确认时各计入了一次。
  changes:
    - file: scheduler_cache.ts
      from: |2
          addPod(pod: Pod): void {
            this.#take(pod);
      to: |2
          addPod(pod: Pod): void {

delete-misses-backoff:
  killed-by: delete.anywhere
  mistake:
    en: Doesn't delete pods from backoffQ, so deleted pods are still scheduled.
    zh: 没有从 backoffQ 删除 Pod，已删除的 Pod 仍会被调度。
  changes:
    - file: priority_queue.ts
      from: |2
            this.remove(podKey(pod));
      to: |2
            this.activeQ.delete(podKey(pod));
            this.unschedulable.delete(podKey(pod));

delete-misses-helped:
  killed-by: delete.anywhere
  mistake:
    en: Deletes from only one of the two backoff heaps, so a deleted pod is still scheduled.
    zh: 只从两个退避堆中的一个删除，已删除的 Pod 仍会被调度。
  changes:
    - file: backoff_queue.ts
      from: return this.#refused.delete(key) ?? this.#failed.delete(key);
      to: return this.#failed.delete(key);

done-drops-events:
  killed-by: events.in-flight-others
  mistake:
    en: Makes done drop events that other pods in flight still need.
    zh: done 时删掉了更早取出的 Pod 仍然需要的事件。
  changes:
    - file: active_queue.ts
      from: const [earliest = this.#dropped + this.#events.length] = this.#inFlightPods.values();
      to: const earliest = [...this.#inFlightPods.values()].at(-1) ?? this.#dropped + this.#events.length;

done-is-forgotten:
  killed-by: order.wakes
  mistake:
    en: Leaves pods in flight after done, so events pile up forever.
    zh: done 之后 Pod 仍然在途，事件会无限堆积。
  changes:
    - file: active_queue.ts
      from: if (!this.#inFlightPods.delete(uid)) return;
      to: if (!this.#inFlightPods.has(uid)) return;

early-pods-lost:
  killed-by: cache.node-later
  mistake:
    en: Never counts pods that were added before their node.
    zh: 先于节点加入的 Pod 始终没有被计入。
  changes:
    - file: scheduler_cache.ts
      from: |2
              for (const state of this.#pods.values())
                if (state.nodeName === info.name) this.#nodes.addPod(state.info, info.name);
      to: ""

error-forgets-refusals:
  killed-by: backoff.error-count
  mistake:
    en: Resets unschedulableCount after an error, so the next rejection gets too short a backoff.
    zh: 出错时清零了 unschedulableCount，下次被拒绝时退避太短。
  changes:
    - file: requeueing.ts
      from: |2
                info.consecutiveErrorsCount += 1;
      to: |2
                info.consecutiveErrorsCount += 1;
                info.unschedulableCount = 0;

error-lies-still:
  killed-by: backoff.error
  mistake:
    en: Puts a pod that failed with an error in unschedulablePods instead of backoffQ.
    zh: 把出错的 Pod 放进了 unschedulablePods，而不是 backoffQ。
  changes:
    - file: requeueing.ts
      from: |2
            if (rejectorPlugins(info).size === 0) return "QueueAfterBackoff";
      to: ""

errors-added-to-refusals:
  killed-by: backoff.error-count
  mistake:
    en: Adds errors and rejections together, so a single error can cause a long backoff.
    zh: 把出错次数和拒绝次数相加，只出错一次也可能退避很久。
  changes:
    - file: backoff_queue.ts
      from: |2
            const count =
              info.consecutiveErrorsCount > 0 ? info.consecutiveErrorsCount : info.unschedulableCount;
      to: |2
            const count = info.consecutiveErrorsCount + info.unschedulableCount;

errors-stick:
  killed-by: events.attempts
  mistake:
    en: Doesn't reset the error count after a rejection, so old errors lengthen the backoff.
    zh: 被拒绝后没有清零出错次数，过去的错误会延长退避。
  changes:
    - file: requeueing.ts
      from: |2
                info.consecutiveErrorsCount = 0;
      to: ""

event-and-registration-swapped:
  killed-by: events.registered-wider
  mistake:
    en: Swaps the arguments of matchClusterEvents, so a registration for several actions never matches.
    zh: matchClusterEvents 的参数写反了，注册了多种动作的插件永远匹配不上。
  changes:
    - file: queueing_hints.ts
      from: "!matchClusterEvents(hint.event, event) ||"
      to: "!matchClusterEvents(event, hint.event) ||"

event-cuts-backoff:
  killed-by: events.backoff
  mistake:
    en: Moves a pod straight to activeQ on an event, skipping its backoff.
    zh: 事件发生时把 Pod 直接移到 activeQ，跳过了退避。
  changes:
    - file: requeueing.ts
      from: this.requeue(info, strategy);
      to: this.moveToActiveQ(info);

everything-immediately:
  killed-by: events.pending
  mistake:
    en: Skips the backoff whenever the pod has a Pending plugin, even if the event helps a different one.
    zh: 只要 Pod 有返回 Pending 的插件就跳过退避，即使事件帮到的是别的插件。
  changes:
    - file: queueing_hints.ts
      from: if (info.pendingPlugins.has(hint.pluginName)) return "QueueImmediately";
      to: if (info.pendingPlugins.size > 0) return "QueueImmediately";

first-event-decides:
  killed-by: events.in-flight-strongest
  mistake:
    en: Stops at the first useful in-flight event, and misses a later one that would skip the backoff.
    zh: 遇到第一个有帮助的在途事件就停止，漏掉了后面可以跳过退避的事件。
  changes:
    - file: requeueing.ts
      from: if (one === "QueueAfterBackoff") strategy = one;
      to: if (one === "QueueAfterBackoff") return one;

first-helper-decides:
  killed-by: events.pending-strongest
  mistake:
    en: Stops at the first hint that returns Queue, and misses a Pending plugin that would skip the backoff.
    zh: 遇到第一个返回 Queue 的 hint 就停止，漏掉了可以跳过退避的 Pending 插件。
  changes:
    - file: queueing_hints.ts
      from: strategy = "QueueAfterBackoff";
      to: return "QueueAfterBackoff";

first-hint-answers:
  killed-by: events.hint-again
  mistake:
    en: Uses only the first hint's result, so a pod that another plugin would requeue keeps waiting.
    zh: 只看第一个 hint 的结果，其他插件认为可以重试的 Pod 仍在等待。
  changes:
    - file: queueing_hints.ts
      from: |2
            if (
              !rejectors.has(hint.pluginName) ||
              !matchClusterEvents(hint.event, event) ||
              !helps(hint, pod, oldObj, newObj)
            )
              continue;
      to: |2
            if (!rejectors.has(hint.pluginName) || !matchClusterEvents(hint.event, event)) continue;
            if (!helps(hint, pod, oldObj, newObj)) return "QueueSkip";

flush-takes-all:
  killed-by: backoff.error
  mistake:
    en: Flushes every pod from backoffQ, so no backoff lasts longer than a second.
    zh: 定时检查时移走了 backoffQ 里的所有 Pod，退避不会超过一秒。
  changes:
    - file: backoff_queue.ts
      from: |2
              for (
                let first = heap.peek();
                first !== undefined && !this.isPodBackingOff(first);
                first = heap.peek()
              ) {
      to: |2
              for (let first = heap.peek(); first !== undefined; first = heap.peek()) {

forget-unknown:
  killed-by: cache.forget
  mistake:
    en: Throws in forgetPod for an unknown pod, such as one deleted during binding.
    zh: forgetPod 遇到未知的 Pod（比如绑定期间被删除的）时抛出了异常。
  changes:
    - file: scheduler_cache.ts
      from: |2
            if (state === undefined) return;
            if (state.nodeName !== pod.spec?.nodeName)
      to: |2
            if (state === undefined) throw new Error(`pod ${podUID(pod)} is not known`);
            if (state.nodeName !== pod.spec?.nodeName)

forgets-running-pods:
  killed-by: cache.forget
  mistake:
    en: Lets forgetPod remove a confirmed pod, so a running pod is no longer counted.
    zh: 允许 forgetPod 移除已确认的 Pod，正在运行的 Pod 不再被计入。
  changes:
    - file: scheduler_cache.ts
      from: |2
            if (!state.assumed) throw new Error(`pod ${podUID(pod)} wasn't assumed so cannot be forgotten`);
      to: ""

freed-place-is-new:
  killed-by: binding.tells
  mistake:
    en: Passes the forgotten pod as newObj instead of oldObj, so hints don't see it.
    zh: 把从缓存移除的 Pod 作为 newObj 而不是 oldObj 传入，hint 看不到它。
  changes:
    - file: failure_handler.ts
      from: |2
            assumed,
      to: ""
    - file: failure_handler.ts
      from: |2
            undefined,
      to: |2
            undefined,
            assumed,

gate-any-event:
  killed-by: gate.its-event
  mistake:
    en: Rechecks a gated pod on any event, not only on the gating plugin's events.
    zh: 任何事件都会重新检查被门控的 Pod，而不只是门控插件注册的事件。
  changes:
    - file: requeueing.ts
      from: |2
              if (
                info.gatingPlugin !== undefined &&
                !info.gatingPluginEvents.some((registered) => matchClusterEvents(registered, event))
              )
                continue;
      to: ""

gate-not-a-refuser:
  killed-by: gate.asks
  mistake:
    en: Doesn't add the gating plugin to unschedulablePlugins, so the pod looks as if it failed with an error.
    zh: 没有把门控插件记入 unschedulablePlugins，Pod 会被当成出错。
  changes:
    - file: pre_enqueue.ts
      from: |2
            info.unschedulablePlugins.add(plugin.name);
      to: ""

gate-open:
  killed-by: gate.closed
  mistake:
    en: Ignores the results of the PreEnqueue plugins.
    zh: 忽略了 PreEnqueue 插件的结果。
  changes:
    - file: pre_enqueue.ts
      from: if (status === undefined || status.code === "Success") continue;
      to: if (status?.code !== "Error") continue;

gate-stays:
  killed-by: gate.opens
  mistake:
    en: Keeps a pod gated after all plugins have passed it.
    zh: 所有插件都放行之后，没有清除 Pod 的门控状态。
  changes:
    - file: pre_enqueue.ts
      from: |2
          info.gatingPlugin = undefined;
          info.gatingPluginEvents = [];
      to: ""

gate-success-refuses:
  killed-by: gate.asks
  mistake:
    en: Treats Success from a PreEnqueue plugin as a rejection.
    zh: 把 PreEnqueue 插件返回的 Success 当成了拒绝。
  changes:
    - file: pre_enqueue.ts
      from: if (status === undefined || status.code === "Success") continue;
      to: if (status === undefined) continue;

gates-from-the-front:
  killed-by: gate.asks
  mistake:
    en: Always runs the PreEnqueue plugins in order, instead of starting with the one that gates the pod.
    zh: 总是从头运行 PreEnqueue 插件，没有先运行当前拦住 Pod 的那个。
  changes:
    - file: pre_enqueue.ts
      from: |2
          const first = plugins.find(({ name }) => name === info.gatingPlugin);
          const inOrder =
            first === undefined ? plugins : [first, ...plugins.filter((plugin) => plugin !== first)];
          for (const plugin of inOrder) {
      to: |2
          for (const plugin of plugins) {

ghosts-come-back:
  killed-by: failure.gone
  mistake:
    en: Requeues pods that have been deleted or bound.
    zh: 让已删除或已绑定的 Pod 重新归队。
  changes:
    - file: failure_handler.ts
      from: |2
          const isAnother = latest !== undefined && podUID(latest) !== podUID(info.podInfo.pod);
          if (latest === undefined || isAnother || latest.spec?.nodeName) {
      to: |2
          if (latest === undefined) {

gone-stays-in-flight:
  killed-by: failure.gone
  mistake:
    en: Doesn't call done for a pod that isn't requeued, so it stays in flight forever.
    zh: 没有对不归队的 Pod 调用 done，它会一直处于在途状态。
  changes:
    - file: failure_handler.ts
      from: |2
          if (latest === undefined || isAnother || latest.spec?.nodeName) {
            queue.done(podUID(info.podInfo.pod));
            return;
          }
      to: |2
          if (latest === undefined || isAnother || latest.spec?.nodeName) return;

helps-itself:
  killed-by: binding.others
  mistake:
    en: Lets the event for a pod's freed resources requeue that same pod, so it is retried endlessly.
    zh: 释放资源的事件也触发了该 Pod 自己的重试，导致反复调度。
  changes:
    - file: failure_handler.ts
      from: |2
          const uid = podUID(assumed);
          // To other pods, this looks like a deleted pod. The freed resources can't help the pod itself, so
          // requeue it first and exclude it from the event.
      to: |2
          // To the others it is as if a pod had been deleted.
    - file: failure_handler.ts
      from: |2
          queue.moveAllToActiveOrBackoffQueue(
            assignedPodDelete,
            assumed,
            undefined,
            refusal === undefined ? undefined : (pod) => podUID(pod) !== uid,
          );
      to: |2
          queue.moveAllToActiveOrBackoffQueue(assignedPodDelete, assumed, undefined, undefined);

hint-not-asked:
  killed-by: events.hint
  mistake:
    en: Never calls the hint, so every registered event moves the pod.
    zh: 没有调用 hint，只要是注册过的事件就移动 Pod。
  changes:
    - file: queueing_hints.ts
      from: return queueingHintFn(pod, oldObj, newObj) === "Queue";
      to: return true;

idle-takes-errors:
  killed-by: events.idle
  mistake:
    en: Takes pods that failed with an error out of backoff early, which floods an API server that is already failing.
    zh: 提前取出了出错的 Pod，会不断请求已经出故障的 API Server。
  changes:
    - file: backoff_queue.ts
      from: return this.#refused.pop();
      to: return this.#refused.pop() ?? this.#failed.pop();

important-blocks-backoff:
  killed-by: events.backoff-order
  mistake:
    en: Orders backoffQ by priority, so an important pod with a long backoff blocks the others.
    zh: backoffQ 按优先级排序，退避久的高优先级 Pod 会挡住其他 Pod。
  changes:
    - file: backoff_queue.ts
      from: |2
            this.#refused = new KeyedHeap(
              keyOf,
              (a, b) => earlier(a, b) < 0 || (earlier(a, b) === 0 && config.less(a, b)),
            );
      to: |2
            this.#refused = new KeyedHeap(keyOf, (a, b) => config.less(a, b));

in-flight-events-lost:
  killed-by: events.in-flight
  mistake:
    en: Ignores events that arrive while a pod is in flight, so it waits for a node that has already been added.
    zh: 忽略了 Pod 在途期间的事件，节点已经加入，Pod 却还在等待。
  changes:
    - file: requeueing.ts
      from: |2
            // Stage 4. Pods in flight are checked against the event when they return.
            this.activeQ.addEventIfAnyInFlight(happened);
      to: ""

leftover-after-a-minute:
  killed-by: events.leftover
  mistake:
    en: Retries waiting pods after one minute instead of five.
    zh: 等待一分钟就重试，而不是五分钟。
  changes:
    - file: requeueing.ts
      from: export const defaultMaxInUnschedulablePods = 5 * 60_000;
      to: export const defaultMaxInUnschedulablePods = 60_000;

leftover-fixed:
  killed-by: events.leftover-config
  mistake:
    en: Always waits five minutes, and ignores podMaxInUnschedulablePods.
    zh: 固定等待五分钟，没有使用 podMaxInUnschedulablePods。
  changes:
    - file: requeueing.ts
      from: const { clock, podMaxInUnschedulablePods = defaultMaxInUnschedulablePods } = this.config;
      to: const { clock } = this.config;
    - file: requeueing.ts
      from: clock.now() - info.timestamp <= podMaxInUnschedulablePods
      to: clock.now() - info.timestamp <= defaultMaxInUnschedulablePods

leftover-never:
  killed-by: events.leftover
  mistake:
    en: Never flushes unschedulablePods, so a pod that missed its event waits forever.
    zh: 从不定时清理 unschedulablePods，错过事件的 Pod 会一直等下去。
  changes:
    - file: requeueing.ts
      from: |2
            this.#repeat(flushUnschedulableInterval, () => this.flushUnschedulablePodsLeftover());
      to: ""

node-takes-its-pods:
  killed-by: cache.node-back
  mistake:
    en: Forgets a node's pods when the node is removed, so it looks empty when it comes back.
    zh: 移除节点时丢掉了它的 Pod，节点回来后看起来是空的。
  changes:
    - file: scheduler_cache.ts
      from: |2
            this.#nodes.removeNode(name);
      to: |2
            this.#nodes.removeNode(name);
            for (const [uid, { nodeName }] of this.#pods) if (nodeName === name) this.#pods.delete(uid);

node-update-adds-pods:
  killed-by: cache.node-later
  mistake:
    en: Counts a node's pods again each time the node is updated.
    zh: 节点每更新一次，它的 Pod 就重复计入一次。
  changes:
    - file: scheduler_cache.ts
      from: if (!this.#knownNodes.has(info.name)) {
      to: "{"

nominate-any-mode:
  killed-by: nominate.modes
  mistake:
    en: Takes the node from nominatingInfo even in noop mode, ignoring the pod's status.
    zh: noop 模式下也使用 nominatingInfo 里的节点，忽略了 Pod 的 status。
  changes:
    - file: nominator.ts
      from: |2
            const node =
              nominatingInfo?.nominatingMode === "override"
                ? nominatingInfo.nominatedNodeName
                : pod.status?.nominatedNodeName;
      to: |2
            const node = nominatingInfo ? nominatingInfo.nominatedNodeName : pod.status?.nominatedNodeName;

nominated-twice:
  killed-by: nominate.promise
  mistake:
    en: Keeps a pod's old nomination when it gets a new one, so room is reserved on two nodes.
    zh: 有新提名时没有移除旧提名，两个节点都为它预留了资源。
  changes:
    - file: nominator.ts
      from: |2
            this.deleteNominatedPodIfExists(pod);
      to: ""

nomination-for-ever:
  killed-by: nominate.update
  mistake:
    en: Keeps a nomination after an update has removed it.
    zh: 更新已经去掉了提名，却仍然保留着它。
  changes:
    - file: nominator.ts
      from: |2
            const keeps =
              known !== undefined &&
              !oldPod.status?.nominatedNodeName &&
              !newPodInfo.pod.status?.nominatedNodeName;
      to: |2
            const keeps = known !== undefined && !newPodInfo.pod.status?.nominatedNodeName;

nomination-lost:
  killed-by: nominate.update
  mistake:
    en: Drops an in-memory nomination on an update that names no node, so another pod can take the room.
    zh: 更新没有指定节点时丢掉了内存里的提名，腾出的资源可能被其他 Pod 占用。
  changes:
    - file: nominator.ts
      from: |2
            const known = this.#nodeOf.get(podUID(oldPod));
            const keeps =
              known !== undefined &&
              !oldPod.status?.nominatedNodeName &&
              !newPodInfo.pod.status?.nominatedNodeName;
      to: ""
    - file: nominator.ts
      from: |2
            this.addNominatedPod(
              newPodInfo,
              keeps ? { nominatedNodeName: known, nominatingMode: "override" } : undefined,
            );
      to: |2
            this.addNominatedPod(newPodInfo, undefined);

nomination-stale:
  killed-by: nominate.waiting
  mistake:
    en: Doesn't update the nomination when a waiting pod is updated.
    zh: 等待中的 Pod 更新时，没有更新它的提名。
  changes:
    - file: priority_queue.ts
      from: |2
            this.#nominator.updateNominatedPod(oldPod ?? newPod, info.podInfo);
      to: ""

old-and-new-swapped:
  killed-by: events.hint
  mistake:
    en: Passes oldObj and newObj to the hint in the wrong order.
    zh: 传给 hint 的 oldObj 和 newObj 顺序反了。
  changes:
    - file: queueing_hints.ts
      from: return queueingHintFn(pod, oldObj, newObj) === "Queue";
      to: return queueingHintFn(pod, newObj, oldObj) === "Queue";

old-events-replayed:
  killed-by: events.in-flight
  mistake:
    en: Also checks events from before the pod was popped, which causes a useless retry.
    zh: 连 pop 之前的事件也检查了，导致无用的重试。
  changes:
    - file: active_queue.ts
      from: "return from === undefined ? [] : this.#events.slice(from - this.#dropped);"
      to: "return from === undefined ? [] : this.#events;"

old-object-requeued:
  killed-by: failure.latest
  mistake:
    en: Requeues the version of the pod that was popped, so later changes are lost.
    zh: 归队的是 pop 时的旧对象，之后的修改丢失了。
  changes:
    - file: failure_handler.ts
      from: "{ queue, newPodInfo, getPod }: FailureContext,"
      to: "{ queue, getPod }: FailureContext,"
    - file: failure_handler.ts
      from: |2
          // The pod may have changed since it was popped.
          info.podInfo = newPodInfo(latest);
      to: ""

old-refusers-stick:
  killed-by: events.attempts
  mistake:
    en: Doesn't clear unschedulablePlugins on pop, so old rejections still count.
    zh: pop 时没有清空 unschedulablePlugins，过去的拒绝仍然起作用。
  changes:
    - file: active_queue.ts
      from: |2
              info.unschedulablePlugins.clear();
      to: ""

order-upside-down:
  killed-by: order.priority
  mistake:
    en: Reverses the heap's order, so the least important pod is popped first.
    zh: 堆的顺序反了，优先级最低的 Pod 最先取出。
  changes:
    - file: active_queue.ts
      from: |2
            this.#queue = new KeyedHeap(({ podInfo }) => podKey(podInfo.pod), less);
      to: |2
            this.#queue = new KeyedHeap(
              ({ podInfo }) => podKey(podInfo.pod),
              (a, b) => less(b, a),
            );

others-not-told:
  killed-by: binding.others
  mistake:
    en: Sends no event when a pod's resources are freed, so other pods keep waiting.
    zh: 资源释放后没有发出事件，其他 Pod 仍在等待。
  changes:
    - file: failure_handler.ts
      from: |
        import {
          assignedPodDelete,
      to: |
        import {
    - file: failure_handler.ts
      from: |2
          const { queue } = context;
      to: ""
    - file: failure_handler.ts
      from: |2
          const uid = podUID(assumed);
          // To other pods, this looks like a deleted pod. The freed resources can't help the pod itself, so
          // requeue it first and exclude it from the event.
          if (refusal !== undefined) handleSchedulingFailure(context, info, refusal);
          queue.moveAllToActiveOrBackoffQueue(
            assignedPodDelete,
            assumed,
            undefined,
            refusal === undefined ? undefined : (pod) => podUID(pod) !== uid,
          );
          if (refusal === undefined) handleSchedulingFailure(context, info, undefined);
      to: |2
          handleSchedulingFailure(context, info, refusal);

pending-backs-off:
  killed-by: events.pending
  mistake:
    en: Makes a pod back off even when its Pending plugin's event has arrived.
    zh: 返回 Pending 的插件已经等到事件，Pod 却仍要退避。
  changes:
    - file: queueing_hints.ts
      from: |2
            if (info.pendingPlugins.has(hint.pluginName)) return "QueueImmediately";
      to: ""

pending-counts-as-error:
  killed-by: events.pending-alone
  mistake:
    en: Counts a Pending result as an error.
    zh: 把 Pending 当成了出错。
  changes:
    - file: requeueing.ts
      from: if (rejectorPlugins(info).size === 0) {
      to: if (info.unschedulablePlugins.size === 0) {

pending-refusers-lost:
  killed-by: failure.refusers
  mistake:
    en: Drops pendingPlugins on requeue, so their events don't wake the pod.
    zh: 归队时丢掉了 pendingPlugins，这些插件的事件无法唤醒 Pod。
  changes:
    - file: failure_handler.ts
      from: |2
          for (const plugin of refusal?.pendingPlugins ?? []) info.pendingPlugins.add(plugin);
      to: ""

pending-sticks:
  killed-by: events.attempts
  mistake:
    en: Doesn't clear pendingPlugins on pop, so an old Pending result lets the pod skip its backoff again.
    zh: pop 时没有清空 pendingPlugins，Pod 会再次跳过退避。
  changes:
    - file: active_queue.ts
      from: |2
              info.pendingPlugins.clear();
      to: ""

place-not-returned:
  killed-by: binding.fails
  mistake:
    en: Doesn't free a pod's resources when its binding fails.
    zh: 绑定失败后没有释放 Pod 的资源。
  changes:
    - file: failure_handler.ts
      from: |2
          if (!forget(context, assumed)) {
            handleSchedulingFailure(context, info, refusal);
            return;
          }
      to: ""
    - file: failure_handler.ts
      from: |
        
        /**
         * Returns false if the informer has confirmed the pod in the meantime. In that case the binding
         * succeeded and only the response was lost, so no resources are freed.
         */
        function forget({ cache }: FailureContext, assumed: Pod): boolean {
          try {
            cache.forgetPod(assumed);
            return true;
          } catch {
            return false;
          }
        }
      to: ""

pop-does-not-wait:
  killed-by: order.wakes
  mistake:
    en: Returns undefined from an empty queue instead of waiting, which stops the scheduler.
    zh: 队列为空时直接返回 undefined 而不是等待，调度器会因此退出。
  changes:
    - file: active_queue.ts
      from: |2
                if (this.#closed) return undefined;
                await this.#changed.wait();
                continue;
      to: |2
                return undefined;

pop-in-flight:
  killed-by: order.in-flight
  mistake:
    en: Pops a pod that is already in flight, so it is scheduled twice at once.
    zh: 再次取出了在途的 Pod，它会同时被调度两次。
  changes:
    - file: active_queue.ts
      from: |2
              // Skip a pod that is already in flight, because it must not be scheduled twice at the same
              // time.
              if (this.#inFlightPods.has(uid)) continue;
      to: ""

precheck-ignored:
  killed-by: events.precheck
  mistake:
    en: Ignores preCheck.
    zh: 没有调用 preCheck。
  changes:
    - file: requeueing.ts
      from: |2
              if (preCheck !== undefined && !preCheck(info.podInfo.pod)) continue;
      to: ""

present-stays-in-flight:
  killed-by: backoff.twice-done
  mistake:
    en: Doesn't call done when addUnschedulableIfNotPresent throws, so the pod stays in flight forever.
    zh: addUnschedulableIfNotPresent 抛出异常时没有调用 done，Pod 会一直处于在途状态。
  changes:
    - file: requeueing.ts
      from: |2
            const { pod } = info.podInfo;
      to: |2
            const { pod } = info.podInfo;
            if (this.find(podKey(pod)) !== undefined)
              throw new Error(`Pod ${podKey(pod)} is already present in the scheduling queue`);
    - file: requeueing.ts
      from: |2
              if (this.find(podKey(pod)) !== undefined)
                throw new Error(`Pod ${podKey(pod)} is already present in the scheduling queue`);
      to: ""

queued-twice:
  killed-by: backoff.twice
  mistake:
    en: Requeues a pod that is already in the queue, so it is scheduled twice.
    zh: Pod 已经在队列里却再次入队，会被调度两次。
  changes:
    - file: requeueing.ts
      from: |2
              if (this.find(podKey(pod)) !== undefined)
                throw new Error(`Pod ${podKey(pod)} is already present in the scheduling queue`);
      to: ""

refused-backs-off:
  killed-by: events.lies
  mistake:
    en: Retries a rejected pod after its backoff, even though nothing has changed.
    zh: 被拒绝的 Pod 退避之后就重试，即使集群没有任何变化。
  changes:
    - file: requeueing.ts
      from: 'let strategy: QueueingStrategy = "QueueSkip";'
      to: 'let strategy: QueueingStrategy = "QueueAfterBackoff";'

update-adds:
  killed-by: cache.changes
  mistake:
    en: Adds an updated pod's requests without subtracting the old ones.
    zh: 更新时加上了新的请求量，却没有减去旧的。
  changes:
    - file: scheduler_cache.ts
      from: |2
            this.#take(oldPod);
      to: ""

update-always-moves:
  killed-by: update.helps
  mistake:
    en: Retries a pod after every update, even one that only changes its status.
    zh: 每次更新都让 Pod 重试，即使只是 status 变了。
  changes:
    - file: priority_queue.ts
      from: |2
            else
              for (const one of happened)
                if (this.unschedulable.has(podKey(newPod))) this.moveIfWorth(info, one);
      to: |2
            else for (const one of happened) if (one !== undefined) this.requeue(info, "QueueAfterBackoff");

update-ends-backoff:
  killed-by: update.backoff
  mistake:
    en: Ends a pod's backoff when the pod is updated.
    zh: Pod 一更新就结束了退避。
  changes:
    - file: priority_queue.ts
      from: else if (this.backoffQ.get(podKey(newPod)) !== undefined) this.backoffQ.add(info);
      to: else if (this.backoffQ.get(podKey(newPod)) !== undefined) this.moveToActiveQ(info, true);

update-first-change:
  killed-by: update.every-change
  mistake:
    en: Checks only the first change in an update, and misses a second one that could help.
    zh: 只检查更新中的第一处变化，漏掉了可能有帮助的第二处。
  changes:
    - file: priority_queue.ts
      from: |2
              for (const one of happened)
      to: |2
              for (const one of happened.slice(0, 1))

update-keeps-place:
  killed-by: update.order
  mistake:
    en: Changes a pod in the heap without reordering it.
    zh: 修改了堆里的 Pod，却没有重新排序。
  changes:
    - file: priority_queue.ts
      from: |2
            if (this.activeQ.get(podKey(newPod)) !== undefined) this.activeQ.add(info);
            else if (this.backoffQ.get(podKey(newPod)) !== undefined) this.backoffQ.add(info);
      to: |2
            if (this.activeQ.get(podKey(newPod)) !== undefined) return;
            if (this.backoffQ.get(podKey(newPod)) !== undefined) this.backoffQ.add(info);

update-of-unknown:
  killed-by: update.unknown
  mistake:
    en: Ignores an update for an unknown pod, so the pod is never scheduled.
    zh: 忽略了未知 Pod 的更新，它永远不会被调度。
  changes:
    - file: priority_queue.ts
      from: |2
            if (info === undefined) {
              this.add(newPod);
              return;
            }
      to: |2
            if (info === undefined) return;

update-queues-in-flight:
  killed-by: update.in-flight
  mistake:
    en: Treats an updated pod in flight as a new pod, so it is scheduled twice.
    zh: 在途的 Pod 更新时被当成了新 Pod，它会被调度两次。
  changes:
    - file: priority_queue.ts
      from: |2
            if (this.activeQ.isInFlight(podUID(newPod))) {
              for (const one of happened) this.activeQ.addEventIfAnyInFlight(one);
              return;
            }
      to: ""

update-without-the-old:
  killed-by: update.hint
  mistake:
    en: Passes the new pod as both oldObj and newObj, so hints can't see what changed.
    zh: oldObj 和 newObj 传的都是新对象，hint 看不出变化。
  changes:
    - file: priority_queue.ts
      from: "oldObj: oldPod,"
      to: "oldObj: newPod,"

wildcard-cuts-backoff:
  killed-by: events.wildcard-pending
  mistake:
    en: Lets the wildcard event skip the backoff of a pod with a Pending plugin.
    zh: 通配事件让有 Pending 插件的 Pod 跳过了退避。
  changes:
    - file: queueing_hints.ts
      from: |2
          if (isWildCardEvent(event))
            return newObj === undefined || podUID(newObj as Pod) === podUID(pod)
              ? "QueueAfterBackoff"
              : "QueueSkip";
      to: |2
          if (isWildCardEvent(event)) {
            if (newObj !== undefined && podUID(newObj as Pod) !== podUID(pod)) return "QueueSkip";
            return info.pendingPlugins.size > 0 ? "QueueImmediately" : "QueueAfterBackoff";
          }

wildcard-unknown:
  killed-by: events.wildcard-one
  mistake:
    en: Has no special case for the wildcard event, so it moves no pods.
    zh: 没有单独处理通配事件，它不会移动任何 Pod。
  changes:
    - file: queueing_hints.ts
      from: |2
          if (isWildCardEvent(event))
            return newObj === undefined || podUID(newObj as Pod) === podUID(pod)
              ? "QueueAfterBackoff"
              : "QueueSkip";
      to: ""

woken-in-vain-is-the-end:
  killed-by: order.two-waiters
  mistake:
    en: Returns undefined when another caller took the pod first, instead of waiting again.
    zh: 被唤醒后发现 Pod 已被其他调用取走，就返回了 undefined，而不是继续等待。
  changes:
    - file: active_queue.ts
      from: |2
                await this.#changed.wait();
      to: |2
                await this.#changed.wait();
                if (this.#queue.list().length === 0 && (this.#backoffQ?.lenBackoff ?? 0) === 0)
                  return undefined;
