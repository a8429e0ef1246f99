always-from-the-first-node:
  killed-by: plugin.random-offset
  mistake:
    en: Always starts the dry run at the first node, so victims always come from the same nodes.
    zh: 试运行总是从第一个节点开始，每次被抢占的都是同一批节点。
  changes:
    - file: evaluator.ts
      from: |2
          readonly #random: Random;
      to: ""
    - file: evaluator.ts
      from: |2
            this.#random = random;
      to: ""
    - file: evaluator.ts
      from: "offset: this.#random.int(0, potentialNodes.length - 1),"
      to: "offset: 0,"

at-least-becomes-at-most:
  killed-by: choice.enough
  mistake:
    en: Treats the minimum of 100 candidates as a maximum.
    zh: 把至少 100 个候选当成了至多 100 个。
  changes:
    - file: dry_run.ts
      from: |2
          return Math.min(Math.max(share, minCandidateNodesAbsolute), numNodes);
      to: |2
          return Math.min(
            share === 0 ? minCandidateNodesAbsolute : Math.min(share, minCandidateNodesAbsolute),
            numNodes,
          );

budget-at-zero:
  killed-by: cost.budget
  mistake:
    en: Protects a pod when the budget reaches 0 instead of going below 0, so the last allowed disruption is never used.
    zh: 预算减到 0 就算受保护（应是小于 0），最后一次允许的中断用不上。
  changes:
    - file: budgets.ts
      from: if (budget.allowed < 0) violates = true;
      to: if (budget.allowed <= 0) violates = true;

budget-disrupted-counts:
  killed-by: cost.budget-disrupted
  mistake:
    en: Counts a pod in disruptedPods against the budget a second time.
    zh: disruptedPods 里的 Pod 被重复扣减了预算。
  changes:
    - file: budgets.ts
      from: const { name = "", namespace = "", labels = {} } = pod.metadata ?? {};
      to: const { namespace = "", labels = {} } = pod.metadata ?? {};
    - file: budgets.ts
      from: return pdb.status?.disruptedPods?.[name] === undefined;
      to: return true;

budget-empty-selector:
  killed-by: cost.budget-scope
  mistake:
    en: Lets a budget with an empty selector protect every pod in its namespace.
    zh: 让空选择器的预算保护了命名空间里的所有 Pod。
  changes:
    - file: budgets.ts
      from: if (selector === undefined || selector.empty() || !selector.matches(labels)) return false;
      to: if (selector === undefined || !selector.matches(labels)) return false;

budget-first-only:
  killed-by: cost.budget-several
  mistake:
    en: Counts a pod against only the first budget that selects it.
    zh: 只扣减了第一个选中该 Pod 的预算。
  changes:
    - file: budgets.ts
      from: |2
              if (budget.allowed < 0) violates = true;
      to: |2
              if (budget.allowed < 0) violates = true;
              break;

budget-ignored:
  killed-by: victims.budget-first
  mistake:
    en: Adds pods back by priority alone, instead of sparing protected pods first.
    zh: 只按优先级放回 Pod，没有先放回受保护的。
  changes:
    - file: select_victims.ts
      from: const { violating, nonViolating } = filterPodsWithPDBViolation(potential, pdbs);
      to: const { violating } = filterPodsWithPDBViolation(potential, pdbs);
    - file: select_victims.ts
      from: |2
          violating.forEach(reprieve);
          const numPDBViolations = victims.length;
          nonViolating.forEach(reprieve);
      to: |2
          potential.forEach(reprieve);
          const numPDBViolations = victims.filter((info) => violating.includes(info)).length;

candidate-count-from-all-nodes:
  killed-by: plugin.potential-nodes
  mistake:
    en: Computes the number of candidates from all nodes, instead of only those where preemption might help.
    zh: 按全部节点计算候选数量，而不是只按抢占可能有用的节点。
  changes:
    - file: evaluator.ts
      from: |2
              candidatesNum: calculateNumCandidates(potentialNodes.length, this.#args),
      to: |2
              candidatesNum: calculateNumCandidates(
                this.#framework.snapshotSharedLister().nodeInfos().list().length,
                this.#args,
              ),

content-with-violations:
  killed-by: choice.budget-goes-on
  mistake:
    en: Stops the dry run even though every candidate so far violates a budget.
    zh: 已找到的候选全都违反预算，却停止了试运行。
  changes:
    - file: dry_run.ts
      from: if (nonViolating.length > 0 && nonViolating.length + violating.length >= candidatesNum) break;
      to: if (nonViolating.length + violating.length >= candidatesNum) break;

count-forgotten:
  killed-by: choice.count
  mistake:
    en: Ignores the number of victims when choosing a node.
    zh: 选择节点时没有比较牺牲者的个数。
  changes:
    - file: pick_node.ts
      from: |2
          { id: "count", score: ({ pods }) => -pods.length },
      to: ""

counts-in-the-informer:
  killed-by: cost.budget
  mistake:
    en: Decrements the informer's budget object, so every dry run shrinks the budget.
    zh: 直接扣减了 Informer 里的预算对象，每试运行一次预算就变少。
  changes:
    - file: budgets.ts
      from: |2
              budget.allowed -= 1;
              if (budget.allowed < 0) violates = true;
      to: |2
              const { status } = budget.pdb;
              if (status === undefined) {
                violates = true;
                continue;
              }
              status.disruptionsAllowed -= 1;
              if (status.disruptionsAllowed < 0) violates = true;

counts-the-reprieved:
  killed-by: victims.budget-count
  mistake:
    en: Counts protected pods that were spared as budget violations.
    zh: 把已经留下的受保护 Pod 也算成了违反预算。
  changes:
    - file: select_victims.ts
      from: const numPDBViolations = victims.length;
      to: const numPDBViolations = violating.length;

deletes-the-waiting:
  killed-by: plugin.waiting
  mistake:
    en: Deletes a victim that is waiting in Permit, instead of requeuing it.
    zh: 删除了在 Permit 等待的牺牲者，而不是把它退回队列。
  changes:
    - file: preempt_pod.ts
      from: import { disruptionTarget, podUID, preemptionByScheduler } from "./pods";
      to: import { disruptionTarget, preemptionByScheduler } from "./pods";
    - file: preempt_pod.ts
      from: |2
          const waiting = framework.getWaitingPod(podUID(victim));
          if (waiting !== undefined) {
            // The victim is waiting in Permit and was never bound, so it returns to the queue instead of
            // being deleted.
            waiting.preempt("DefaultPreemption", "preempted");
            return;
          }
      to: ""

drops-the-nomination:
  killed-by: plugin.not-now
  mistake:
    en: Clears the nomination of a pod that is waiting for its victims, so other pods take the room.
    zh: 清除了还在等待牺牲者终止的 Pod 的提名，位置会被其他 Pod 占用。
  changes:
    - file: evaluator.ts
      from: |2
            if (refusal !== undefined) return { status: unschedulable(refusal) };
      to: |2
            if (refusal !== undefined)
              return {
                status: unschedulable(refusal),
                nominatingInfo: { nominatedNodeName: "", nominatingMode: "override" },
              };

empty-handed:
  killed-by: victims.none
  mistake:
    en: Returns the filters' status for a node without lower-priority pods, instead of "No preemption victims found".
    zh: 节点上没有优先级更低的 Pod 时，返回了过滤插件的状态，而不是 No preemption victims found。
  changes:
    - file: select_victims.ts
      from: import { isSuccess, unresolvable } from "./status";
      to: import { isSuccess } from "./status";
    - file: select_victims.ts
      from: |2
          if (potential.length === 0)
            return { status: unresolvable("No preemption victims found for incoming pod") };
      to: ""

ends-at-the-last:
  killed-by: choice.offset
  mistake:
    en: Doesn't wrap around, so nodes before the offset are never tried.
    zh: 到末尾后没有回到开头，offset 之前的节点从未被尝试。
  changes:
    - file: dry_run.ts
      from: for (let i = 0; i < potentialNodes.length; i++) {
      to: for (let i = 0; i < potentialNodes.length - offset; i++) {

equal-priority-nomination-cleared:
  killed-by: telling.all-nominations
  mistake:
    en: Also clears the nominations of pods with the same priority, so they keep taking the node from each other.
    zh: 连优先级相同的 Pod 的提名也清除了，它们会反复争抢节点。
  changes:
    - file: executor.ts
      from: .filter((info) => podPriority(info.pod) < podPriority(preemptor));
      to: .filter((info) => podPriority(info.pod) <= podPriority(preemptor));

equal-priority-too:
  killed-by: victims.lower
  mistake:
    en: Preempts pods with the same priority, so they keep preempting each other.
    zh: 抢占了优先级相同的 Pod，它们会反复互相抢占。
  changes:
    - file: select_victims.ts
      from: const potential = nodeInfo.pods.filter((info) => podPriority(info.pod) < podPriority(pod));
      to: const potential = nodeInfo.pods.filter((info) => podPriority(info.pod) <= podPriority(pod));

first-candidate:
  killed-by: plugin.nominates
  mistake:
    en: Takes the first candidate without comparing the others.
    zh: 没有比较，直接选了第一个候选节点。
  changes:
    - file: evaluator.ts
      from: |
        import { pickOneNodeForPreemption } from "./pick_node";
      to: ""
    - file: evaluator.ts
      from: const best = pickOneNodeForPreemption(candidates);
      to: const best = candidates[0];

gate-closed-too-long:
  killed-by: plugin.gate
  mistake:
    en: Ends the preemption only when the last request returns. The deletion event arrives earlier, so the pod is never requeued.
    zh: 最后一个请求返回时才结束抢占，而删除事件来得更早，Pod 不会再被唤醒。
  changes:
    - file: executor.ts
      from: |2
          readonly #podLister: PodLister;
      to: ""
    - file: executor.ts
      from: |2
            this.#podLister = podLister;
      to: ""
    - file: executor.ts
      from: |2
            const last = this.#preempting.get(uid);
            if (last === undefined) return true;
            const seen = this.#podLister.get(last.metadata?.namespace ?? "", last.metadata?.name ?? "");
            return seen !== undefined && seen.metadata?.deletionTimestamp === undefined;
      to: |2
            return true;

gate-for-all:
  killed-by: plugin.other-pods
  mistake:
    en: Keeps every pod out of the queue during a preemption, not just the preemptor.
    zh: 抢占期间把所有 Pod 都拦在队列之外，而不只是抢占者。
  changes:
    - file: executor.ts
      from: |2
          isPodRunningPreemption(uid: string): boolean {
            if (!this.#preempting.has(uid)) return false;
            const last = this.#preempting.get(uid);
      to: |2
          isPodRunningPreemption(_uid: string): boolean {
            if (this.#preempting.size === 0) return false;
            const last = [...this.#preempting.values()][0];

gone-is-failure:
  killed-by: plugin.gone
  mistake:
    en: Treats NotFound as a failure, so the preemption stops early and is retried.
    zh: 把 NotFound 当成了失败，抢占会提前中止并重试。
  changes:
    - file: preempt_pod.ts
      from: import { isNotFound, type FrameworkHandle, type Pod, type PodCondition } from "@reconcile/api";
      to: import { type FrameworkHandle, type Pod, type PodCondition } from "@reconcile/api";
    - file: preempt_pod.ts
      from: |2
          try {
            await framework.client.patchPodStatus(victim, { condition });
            await framework.client.deletePod(victim, preemptor);
          } catch (error) {
            if (!isNotFound(error)) throw error;
          }
      to: |2
          await framework.client.patchPodStatus(victim, { condition });
          await framework.client.deletePod(victim, preemptor);

impatient:
  killed-by: plugin.waits
  mistake:
    en: Preempts more pods on every attempt while the first victims are still terminating.
    zh: 牺牲者还在终止，每次重试却又抢占更多 Pod。
  changes:
    - file: eligible.ts
      from: |
        import { podPriority, terminatingByPreemption } from "./pods";
      to: ""
    - file: eligible.ts
      from: |2
          const waits = nominatedNode.pods.some(
            (info) => podPriority(info.pod) < podPriority(pod) && terminatingByPreemption(info.pod),
          );
          return waits ? "not eligible due to a terminating pod on the nominated node." : undefined;
      to: |2
          return undefined;

keeps-a-dead-nomination:
  killed-by: plugin.no-help
  mistake:
    en: Keeps the nomination when preemption can't help, so room stays reserved for nothing.
    zh: 抢占没有用时仍保留提名，白白预留了资源。
  changes:
    - file: evaluator.ts
      from: |2
              return {
                status: unschedulable(notHelpful(allNodes.length, nodeToStatus)),
                nominatingInfo: { nominatedNodeName: "", nominatingMode: "override" },
              };
      to: |2
              return { status: unschedulable(notHelpful(allNodes.length, nodeToStatus)) };

kills-twice:
  killed-by: plugin.terminating
  mistake:
    en: Deletes victims that are already terminating, which may shorten their grace period.
    zh: 再次删除了已在终止的牺牲者，可能缩短它们的宽限期。
  changes:
    - file: executor.ts
      from: |2
            const victims = candidate.victims.pods.filter(
              (pod) => pod.metadata?.deletionTimestamp === undefined,
            );
      to: |2
            const victims = candidate.victims.pods;

last-of-equals:
  killed-by: choice.first
  mistake:
    en: Picks the last of several tied nodes instead of the first.
    zh: 节点不分上下时选了最后一个，而不是第一个。
  changes:
    - file: pick_node.ts
      from: return left[0];
      to: return left.at(-1);

least-important-first:
  killed-by: victims.reprieve
  mistake:
    en: Adds the least important pods back first, so the most important ones become victims.
    zh: 先放回最不重要的 Pod，最重要的反而成了牺牲者。
  changes:
    - file: select_victims.ts
      from: potential.sort((a, b) => byImportance(a.pod, b.pod));
      to: potential.sort((a, b) => byImportance(b.pod, a.pod));

never-means-nothing:
  killed-by: plugin.never
  mistake:
    en: Ignores preemptionPolicy Never.
    zh: 忽略了 preemptionPolicy 为 Never 的设置。
  changes:
    - file: eligible.ts
      from: |2
          if (pod.spec?.preemptionPolicy === "Never") return "not eligible due to preemptionPolicy=Never.";
      to: ""

no-condition:
  killed-by: plugin.victims
  mistake:
    en: Deletes a victim without adding the condition, so a Job counts the preemption as a failure.
    zh: 没有添加 condition 就删除牺牲者，Job 会把抢占算作失败。
  changes:
    - file: preempt_pod.ts
      from: |
        import { isNotFound, type FrameworkHandle, type Pod, type PodCondition } from "@reconcile/api";
        import { disruptionTarget, podUID, preemptionByScheduler } from "./pods";
      to: |
        import { isNotFound, type FrameworkHandle, type Pod } from "@reconcile/api";
        import { podUID } from "./pods";
    - file: preempt_pod.ts
      from: |2
          const condition: PodCondition = {
            type: disruptionTarget,
            status: "True",
            reason: preemptionByScheduler,
            message: `${preemptor.spec?.schedulerName ?? "default-scheduler"}: preempting to accommodate a higher priority pod`,
          };
      to: ""
    - file: preempt_pod.ts
      from: |2
            await framework.client.patchPodStatus(victim, { condition });
      to: ""

no-gate:
  killed-by: plugin.gate
  mistake:
    en: Lets the preemptor back into the queue while its victims are being deleted, so it preempts more pods.
    zh: 删除牺牲者期间就让抢占者回到队列，它会抢占更多 Pod。
  changes:
    - file: executor.ts
      from: |2
            this.#preempting.set(podUID(preemptor), undefined);
      to: ""
    - file: executor.ts
      from: |2
              // The queue may get the last deletion's event before the call returns. Record the victim
              // first, so that `isPodRunningPreemption` no longer blocks the preemptor at that point.
              this.#preempting.set(podUID(preemptor), last);
      to: ""

nomination-failure-ends-it:
  killed-by: plugin.failure
  mistake:
    en: Aborts if clearing a nomination fails, so no victim is deleted and the preemptor is never requeued.
    zh: 移除提名失败就中止，牺牲者没有删除，抢占者也一直无法回到队列。
  changes:
    - file: executor.ts
      from: const results = await Promise.allSettled(
      to: const results = await Promise.all(
    - file: executor.ts
      from: return results.every(({ status }) => status === "fulfilled");
      to: return results.length >= 0;

nominations-of-all:
  killed-by: plugin.nominations
  mistake:
    en: Also clears the nominations of higher-priority pods.
    zh: 连优先级更高的 Pod 的提名也清除了。
  changes:
    - file: executor.ts
      from: import { podPriority, podUID } from "./pods";
      to: import { podUID } from "./pods";
    - file: executor.ts
      from: |2
            const lower = this.#framework
              .nominatedPodsForNode(nodeName)
              .filter((info) => podPriority(info.pod) < podPriority(preemptor));
      to: |2
            const lower = this.#framework.nominatedPodsForNode(nodeName);

not-activated:
  killed-by: plugin.failure
  mistake:
    en: Doesn't activate the preemptor after a failed deletion, so it waits for minutes.
    zh: 删除失败后没有激活抢占者，它要白等好几分钟。
  changes:
    - file: executor.ts
      from: |2
            // After a failure, there may be no deletion event to requeue the preemptor, so activate it
            // directly.
            if (failed) this.#framework.activate([preemptor]);
      to: ""

plain-sum:
  killed-by: choice.sum
  mistake:
    en: Doesn't add 2^31 to the priorities, so several victims with negative priorities look cheaper than one.
    zh: 没有给优先级加 2^31，优先级为负数时，牺牲者越多反而显得代价越小。
  changes:
    - file: pick_node.ts
      from: |2
          {
            id: "sum",
            score: ({ pods }) => -pods.reduce((sum, pod) => sum + podPriority(pod) + 2 ** 31, 0),
          },
      to: |2
          { id: "sum", score: ({ pods }) => -pods.reduce((sum, pod) => sum + podPriority(pod), 0) },

plugins-not-told:
  killed-by: victims.anti-affinity
  mistake:
    en: Removes pods from the node without notifying the plugins, so affinity and spreading still count them.
    zh: 移走 Pod 时没有通知插件，亲和与拓扑分布仍把它们计算在内。
  changes:
    - file: select_victims.ts
      from: |2
            check(framework.runPreFilterExtensionRemovePod(state, pod, podInfo, nodeInfo));
      to: ""
    - file: select_victims.ts
      from: |2
            check(framework.runPreFilterExtensionAddPod(state, pod, podInfo, nodeInfo));
      to: ""
    - file: select_victims.ts
      from: |
        
        function check(status: PluginStatus | undefined): void {
          if (!isSuccess(status)) throw new Error(status?.reasons.join(", "));
        }
      to: ""

priority-before-budgets:
  killed-by: choice.budgets
  mistake:
    en: Compares priorities before budget violations when choosing a node.
    zh: 选择节点时先比较了优先级，而不是违反预算的次数。
  changes:
    - file: pick_node.ts
      from: |2
          { id: "budgets", score: ({ numPDBViolations }) => -numPDBViolations },
      to: ""
    - file: pick_node.ts
      from: |2
          { id: "highest", score: (victims) => -highestPriority(victims) },
      to: |2
          { id: "highest", score: (victims) => -highestPriority(victims) },
          { id: "budgets", score: ({ numPDBViolations }) => -numPDBViolations },

priority-missing:
  killed-by: cost.priority
  mistake:
    en: Compares a missing priority as undefined instead of 0.
    zh: 没写优先级时按 undefined 比较，而不是按 0。
  changes:
    - file: importance.ts
      from: import { podPriority, podStartTime } from "./pods";
      to: import { podStartTime } from "./pods";
    - file: importance.ts
      from: |2
          if (podPriority(a) !== podPriority(b)) return podPriority(a) > podPriority(b);
      to: |2
          const [one, other] = [a.spec?.priority, b.spec?.priority];
          if (one !== undefined && other !== undefined && one !== other) return one > other;

reasons-lost:
  killed-by: choice.reasons
  mistake:
    en: Discards the status of nodes that aren't candidates, so the message gives no reasons.
    zh: 丢掉了非候选节点的状态，最后的消息里没有原因。
  changes:
    - file: dry_run.ts
      from: |2
              nodeToStatus.set(nodeInfo.name, selected.status);
      to: ""

removes-while-iterating:
  killed-by: victims.lower
  mistake:
    en: Removes pods from the list while iterating over it, so some are skipped.
    zh: 一边遍历列表一边移除 Pod，有些 Pod 被跳过了。
  changes:
    - file: select_victims.ts
      from: |2
          const potential = nodeInfo.pods.filter((info) => podPriority(info.pod) < podPriority(pod));
      to: |2
          const potential: PodInfo[] = [];
          for (const info of nodeInfo.pods) {
            if (podPriority(info.pod) >= podPriority(pod)) continue;
            potential.push(info);
            remove(info);
          }
    - file: select_victims.ts
      from: |2
          potential.forEach(remove);
      to: ""

start-of-anybody:
  killed-by: choice.start
  mistake:
    en: Compares the start times of victims other than the highest-priority ones.
    zh: 比较启动时间时，没有只看最重要的牺牲者。
  changes:
    - file: pick_node.ts
      from: |2
          const highest = highestPriority(victims);
          return Math.min(...victims.pods.filter((pod) => podPriority(pod) === highest).map(podStartTime));
      to: |2
          return Math.min(...victims.pods.map(podStartTime));

state-shared:
  killed-by: choice.state
  mistake:
    en: Reuses the state across nodes, so pods removed for one node still look removed for the next.
    zh: 各节点共用了同一份 state，上一个节点移走的 Pod 影响了下一个节点。
  changes:
    - file: dry_run.ts
      from: |2
            const selected = attempt(() =>
              selectVictimsOnNode(framework, state.clone(), pod, nodeInfo, pdbs),
            );
      to: |2
            const selected = attempt(() => selectVictimsOnNode(framework, state, pod, nodeInfo, pdbs));

sum-before-highest:
  killed-by: choice.highest
  mistake:
    en: Compares the sum of priorities before the highest priority.
    zh: 先比较了优先级之和，而不是最高优先级。
  changes:
    - file: pick_node.ts
      from: |2
          { id: "highest", score: (victims) => -highestPriority(victims) },
      to: ""

tries-every-node:
  killed-by: plugin.unresolvable
  mistake:
    en: Also tries nodes where preemption can't help.
    zh: 在抢占没有用的节点上也做了尝试。
  changes:
    - file: evaluator.ts
      from: .filter(({ name }) => nodeToStatus.get(name)?.code === "Unschedulable");
      to: .filter(({ name }) => nodeToStatus.has(name));

unreadable-budget-throws:
  killed-by: cost.budget-scope
  mistake:
    en: Throws on a budget with an invalid selector, which breaks all preemption.
    zh: 遇到选择器无效的预算就抛出异常，导致所有抢占都失败。
  changes:
    - file: budgets.ts
      from: |2
          try {
            return labelSelectorAsSelector(pdb.spec?.selector);
          } catch {
            return undefined;
          }
      to: |2
          return labelSelectorAsSelector(pdb.spec?.selector);

victims-sorted-by-priority-only:
  killed-by: victims.budget-count
  mistake:
    en: Sorts the victims by priority alone, so a younger pod can come before an older one.
    zh: 只按优先级给牺牲者排序，后启动的 Pod 可能排到先启动的前面。
  changes:
    - file: select_victims.ts
      from: |2
            victims: { pods: victims.map((info) => info.pod).sort(byImportance), numPDBViolations },
      to: |2
            victims: {
              pods: victims.map((info) => info.pod).sort((a, b) => podPriority(b) - podPriority(a)),
              numPDBViolations,
            },

victims-unsorted:
  killed-by: victims.budget-count
  mistake:
    en: Doesn't sort the victims, so the first one may not be the most important.
    zh: 没有给牺牲者排序，第一个不一定是最重要的。
  changes:
    - file: select_victims.ts
      from: |2
          return {
            victims: { pods: victims.map((info) => info.pod).sort(byImportance), numPDBViolations },
          };
      to: |2
          return { victims: { pods: victims.map((info) => info.pod), numPDBViolations } };

waits-in-vain:
  killed-by: plugin.waits-in-vain
  mistake:
    en: Keeps waiting for a nominated node that can no longer take the pod.
    zh: 提名节点已经不可能放下 Pod，却还在等它。
  changes:
    - file: eligible.ts
      from: |2
          if (nominatedNode === undefined || nominatedNodeStatus?.code === "UnschedulableAndUnresolvable")
            return undefined;
      to: |2
          if (nominatedNode === undefined) return undefined;

works-on-the-snapshot:
  killed-by: choice.copies
  mistake:
    en: Runs the dry run on the scheduler's snapshot instead of a copy, so later cycles see pods missing.
    zh: 直接在调度器的快照上试运行，之后的调度会以为这些 Pod 不存在。
  changes:
    - file: dry_run.ts
      from: const nodeInfo = (potentialNodes[(offset + i) % potentialNodes.length] as NodeInfo).snapshot();
      to: const nodeInfo = potentialNodes[(offset + i) % potentialNodes.length] as NodeInfo;

younger-first:
  killed-by: cost.start
  mistake:
    en: Treats the newer pod as more important, so the longest-running pod is preempted first.
    zh: 把启动晚的 Pod 当成更重要，运行最久的反而先被抢占。
  changes:
    - file: importance.ts
      from: return podStartTime(a) < podStartTime(b);
      to: return podStartTime(a) > podStartTime(b);
