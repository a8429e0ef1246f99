import { suite } from "@/lib/grader/harness/api";
import { newQueuedPodInfo, podKey } from "./starter/queued_pod";
import { randomRun } from "./behaviours/binding";
import { given, pod } from "./behaviours/scene";
import type { Modules } from "./behaviours/student";

export default suite<Modules>((lab) => {
  lab.group(
    "cache",
    { en: "Stage 7: assume, bind, forget", zh: "阶段 7：assume、绑定、forget" },
    () => {
      lab.test(
        "more.random",
        {
          en: "Longer runs: no node is ever overcommitted, and no pod is lost",
          zh: "无论发生什么，节点不超额分配，Pod 不丢失：更多、更长的运行",
        },
        (t) => t.seeds(6, (seed) => randomRun(t, seed, 50)),
      );

      lab.test(
        "more.backoff",
        {
          en: "Each pod leaves backoff once, not early, and at most one check late",
          zh: "每个 Pod 恰好离开退避一次，不提前，最晚在下一次检查时离开",
        },
        (t) =>
          t.seeds(10, (seed) => {
            const { random } = t.sim({ seed });
            const time = { now: 0 };
            const clock = {
              now: () => time.now,
              sleep: () => Promise.resolve(),
              setTimer: () => ({ stop: () => false }),
            };
            const config = { clock, less: given.less, initial: 1000, max: 10_000 };
            const theirs = new t.student.backoff_queue.BackoffQueue(config);
            const due = new Map<string, number>();
            for (let i = 0; i < 60; i++) {
              time.now += random.int(0, 900);
              for (const one of theirs.popAllBackoffCompleted()) {
                const key = podKey(one.podInfo.pod);
                const late = time.now - (due.get(key) ?? Infinity);
                t.expect(late >= 0, {
                  en: "Pods that left backoff early, or twice",
                  zh: "在退避结束之前离开，或离开了两次的 Pod",
                }).toBe(true);
                due.delete(key);
              }
              const overdue = [...due.values()].filter((end) => time.now - end > 1000);
              t.expect(overdue.length, {
                en: "Pods that are still in backoff more than 1 s after its end",
                zh: "退避结束一秒多仍未离开的 Pod 数",
              }).toBe(0);
              const info = newQueuedPodInfo(
                given.newPodInfo(pod(`p${i}`, random.int(0, 5))),
                time.now,
              );
              info.consecutiveErrorsCount = random.int(1, 6);
              due.set(
                podKey(info.podInfo.pod),
                time.now + Math.min(1000 * 2 ** (info.consecutiveErrorsCount - 1), 10_000),
              );
              theirs.add(info);
            }
            for (const key of [...due.keys()]) {
              t.expect(
                theirs.delete(key) !== undefined &&
                  theirs.get(key) === undefined &&
                  theirs.delete(key) === undefined,
                {
                  en: "delete removes a pod, and only once",
                  zh: "delete 取走一个 Pod，且只有一次",
                },
              ).toBe(true);
            }
            t.expect(theirs.list().length, {
              en: "What is left after all pods were deleted",
              zh: "全部删除之后剩下的 Pod",
            }).toBe(0);
          }),
      );
    },
  );
});
