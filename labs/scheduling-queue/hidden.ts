import { suite } from "@/lib/grader/harness/api";
import { ManualClock } from "@/lib/sim/manual-clock";
import { newQueuedPodInfo, podKey } from "./starter/queued_pod";
import { randomRun } from "./behaviours/binding";
import { given, pod } from "./behaviours/scene";
import type { Modules } from "./behaviours/student";
import { hiddenCases } from "./hidden-cases";

export default suite<Modules>((lab) => {
  lab.group(
    "binding",
    { en: "Stage 8: when scheduling or binding fails", zh: "阶段 8：调度或绑定失败时" },
    () => {
      lab.test(
        "more.random",
        {
          en: "Longer runs: no node is ever overcommitted, and no pod is lost",
          zh: "更长的随机场景下，节点不超额分配，Pod 不丢失",
        },
        (t) => t.seeds(6, (seed) => randomRun(t, seed, 50)),
      );
    },
  );

  // This test also deletes pods, which no earlier stage needs.
  lab.group(
    "changes",
    { en: "Stage 5: pods change while they wait", zh: "阶段 5：等待中的 Pod 会变化" },
    () => {
      lab.test(
        "more.backoff",
        {
          en: "Each pod leaves backoffQ exactly once, never early, and by the next flush at the latest",
          zh: "每个 Pod 只离开 backoffQ 一次，不会提前，也不会晚于下一次检查",
        },
        (t) =>
          t.seeds(10, (seed) => {
            const { random } = t.sim({ seed });
            const clock = new ManualClock();
            const config = { clock, less: given.less, initial: 1000, max: 10_000 };
            const theirs = new t.student.backoff_queue.BackoffQueue(config);
            const due = new Map<string, number>();
            for (let i = 0; i < 60; i++) {
              clock.advanceTo(clock.now() + random.int(0, 900));
              for (const one of theirs.popAllBackoffCompleted()) {
                const key = podKey(one.podInfo.pod);
                const late = clock.now() - (due.get(key) ?? Infinity);
                t.expect(late >= 0, {
                  en: "A pod left backoffQ early, or left it twice",
                  zh: "有 Pod 提前离开了 backoffQ，或者离开了两次",
                }).toBe(true);
                due.delete(key);
              }
              const overdue = [...due.values()].filter((end) => clock.now() - end > 1000);
              t.expect(overdue.length, {
                en: "No pod should still be in backoffQ more than 1 s after its backoff ended. Number of such pods",
                zh: "退避结束超过一秒后，Pod 不应还在 backoffQ 里。这样的 Pod 个数",
              }).toBe(0);
              const info = newQueuedPodInfo(
                given.newPodInfo(pod(`p${i}`, random.int(0, 5))),
                clock.now(),
              );
              info.consecutiveErrorsCount = random.int(1, 6);
              due.set(
                podKey(info.podInfo.pod),
                clock.now() + Math.min(1000 * 2 ** (info.consecutiveErrorsCount - 1), 10_000),
              );
              theirs.add(info);
            }
            for (const key of [...due.keys()]) {
              t.expect(
                theirs.delete(key) !== undefined &&
                  theirs.get(key) === undefined &&
                  theirs.delete(key) === undefined,
                {
                  en: "delete should return the pod and remove it from the queue",
                  zh: "delete 应返回 Pod，并把它从队列中移除",
                },
              ).toBe(true);
            }
            t.expect(theirs.list().length, {
              en: "The queue should be empty after all pods are deleted. Number of pods left",
              zh: "删除所有 Pod 之后，队列应为空。剩下的 Pod 个数",
            }).toBe(0);
          }),
      );
    },
  );

  hiddenCases(lab);
});
