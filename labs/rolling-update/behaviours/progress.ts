import { timestamp } from "@/labs/world/apiserver/timestamp";
import { expectEach, nameCases } from "@/labs/world/testing/expect-each";
import { frozen } from "@/labs/world/testing/given";
import type { Counts } from "../starter/objects";
import { web } from "./scene";
import type { Builder, Context } from "./student";

const all: Counts = { replicas: 5, updatedReplicas: 5, readyReplicas: 5, availableReplicas: 5 };

function timedOut(
  t: Context,
  reason: string,
  seconds: number,
  progressDeadlineSeconds: number | null = 600,
): boolean {
  const condition = {
    type: "Progressing",
    status: /Exceeded|Error/.test(reason) ? "False" : "True",
    reason,
    lastTransitionTime: timestamp(0),
    lastUpdateTime: timestamp(900_000),
  } as const;
  const deployment = frozen({
    ...web(5, 1, 0, { progressDeadlineSeconds: progressDeadlineSeconds ?? undefined }),
    status: {
      conditions: [
        { type: "Available", status: "True", lastUpdateTime: timestamp(0) } as const,
        condition,
      ],
    },
  });
  return t.student.progress.hasTimedOut(deployment, 900_000 + seconds * 1000);
}

export function progressTests(lab: Builder): void {
  lab.test(
    "progress.complete",
    {
      en: "A rollout is complete when every pod is new and available",
      zh: "所有 Pod 都是新的且可用，发布才算完成",
    },
    (t) => {
      for (const [i, change] of [
        {},
        { replicas: 6 },
        { updatedReplicas: 4 },
        { availableReplicas: 4 },
        { replicas: 4 },
        { updatedReplicas: 6 },
        { availableReplicas: 6 },
        { replicas: 4, updatedReplicas: 4, readyReplicas: 4, availableReplicas: 4 },
      ].entries()) {
        const counts = frozen({ ...all, ...change });
        t.expect(t.student.progress.isComplete(frozen(web(5, 1, 1)), counts), {
          en: `isComplete returned the wrong result for 5 desired replicas and the counts ${JSON.stringify(counts)}`,
          zh: `期望 5 个副本，各项计数为 ${JSON.stringify(counts)}，isComplete 的结果不对`,
        }).toBe(i === 0);
      }
      const none = frozen({
        replicas: 0,
        updatedReplicas: 0,
        readyReplicas: 0,
        availableReplicas: 0,
      });
      t.expect(t.student.progress.isComplete(frozen(web(0)), none), {
        en: "A Deployment with 0 replicas and no pods should be complete",
        zh: "期望 0 个副本、也没有任何 Pod 时，应算作完成",
      }).toBe(true);
    },
  );
  lab.test(
    "progress.moves",
    {
      en: "Progress means more updated, ready or available pods, or fewer old ones",
      zh: "新的、就绪的、可用的 Pod 变多，或旧 Pod 变少，都算进展",
    },
    (t) => {
      const before = frozen({
        replicas: 6,
        updatedReplicas: 2,
        readyReplicas: 4,
        availableReplicas: 3,
      });
      const cases = [
        [{}, false],
        [{ replicas: 7, updatedReplicas: 3 }, true],
        [{ replicas: 5 }, true],
        [{ readyReplicas: 5 }, true],
        [{ availableReplicas: 4 }, true],
        [{ readyReplicas: 3 }, false],
        [{ availableReplicas: 2 }, false],
        [{ replicas: 7 }, false],
        [{ updatedReplicas: 1 }, false],
        [{ replicas: 8, updatedReplicas: 3 }, true],
        [{ readyReplicas: 5, availableReplicas: 2 }, true],
        [{ replicas: 5, readyReplicas: 3, availableReplicas: 2 }, true],
        [{ replicas: 5, updatedReplicas: 1 }, false],
      ] as const;
      for (const [change, expected] of cases) {
        const after = frozen({ ...before, ...change });
        const call = `hasProgressed(${JSON.stringify(before)}, ${JSON.stringify(after)})`;
        t.expect(t.student.progress.hasProgressed(before, after), { en: call, zh: call }).toBe(
          expected,
        );
      }
    },
  );
  lab.test(
    "progress.deadline",
    {
      en: "The deadline is measured from the last time the rollout made progress",
      zh: "期限从最近一次进展算起",
    },
    (t) => {
      expectEach(
        t,
        [599, 600, 601].map((seconds) => timedOut(t, "ReplicaSetUpdated", seconds)),
        {
          en: "With a deadline of 600 s, hasTimedOut should be false at 599 and 600 s after lastUpdateTime, and true at 601 s",
          zh: "期限为 600 s。lastUpdateTime 之后 599 s 和 600 s 时不应超时，601 s 时应超时",
        },
        nameCases([599, 600, 601], { en: "hasTimedOut after # s", zh: "# s 时的 hasTimedOut" }),
      ).toEqual([false, false, true]);
      t.expect(
        t.student.progress.hasTimedOut(frozen(web(5, 1, 0, { progressDeadlineSeconds: 1 })), 9_000),
        {
          en: "Without a Progressing condition, hasTimedOut should be false",
          zh: "没有 Progressing condition 时，hasTimedOut 应为 false",
        },
      ).toBe(false);
      for (const reason of [
        "NewReplicaSetCreated",
        "FoundNewReplicaSet",
        "ReplicaSetCreateError",
      ]) {
        for (const seconds of [30, 30.5]) {
          t.expect(timedOut(t, reason, seconds, 30), {
            en: `hasTimedOut returned the wrong result ${seconds} s after lastUpdateTime. The reason is ${reason}, and the deadline is 30 s`,
            zh: `reason 为 ${reason}，期限为 30 s。lastUpdateTime 之后 ${seconds} s，hasTimedOut 的结果不对`,
          }).toBe(seconds > 30);
        }
      }
    },
  );
  lab.test(
    "progress.settled",
    {
      en: "A finished rollout never times out, and a failed one stays failed",
      zh: "已完成的发布不会超时，已超时的保持超时",
    },
    (t) => {
      t.expect(timedOut(t, "NewReplicaSetAvailable", 86_400), {
        en: "A rollout that finished a day ago should not time out",
        zh: "一天前已完成的发布不应超时",
      }).toBe(false);
      t.expect(timedOut(t, "ProgressDeadlineExceeded", 1), {
        en: "Once a timeout has been recorded, hasTimedOut should stay true",
        zh: "记录超时之后，hasTimedOut 应保持为 true",
      }).toBe(true);
      t.expect(timedOut(t, "ProgressDeadlineExceeded", 1, 2_147_483_647), {
        en: "Once the deadline is turned off, hasTimedOut should be false",
        zh: "关闭期限之后，hasTimedOut 应为 false",
      }).toBe(false);
      for (const reason of ["ReplicaSetUpdated", "ProgressDeadlineExceeded"]) {
        t.expect(timedOut(t, reason, 86_400, null), {
          en: `Without progressDeadlineSeconds, hasTimedOut should be false, even after a day with the reason ${reason}`,
          zh: `没有设置 progressDeadlineSeconds 时，即使 reason 为 ${reason} 且已过了一天，hasTimedOut 也应为 false`,
        }).toBe(false);
      }
    },
  );
}
