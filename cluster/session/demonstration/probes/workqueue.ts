import type { TypedRateLimiter, TypedRateLimitingInterface } from "@reconcile/api";
import type * as Queue from "@/labs/workqueue/solution/queue";
import type * as Delaying from "@/labs/workqueue/solution/delaying";
import type * as RateLimiting from "@/labs/workqueue/solution/rate_limiting";
import type * as RateLimiters from "@/labs/workqueue/solution/rate_limiters";
import type { WrittenText } from "@/lib/contract/text";
import { deployments, pods, replicaSets } from "../objects";
import type { Marks } from "../picture";
import {
  code,
  countOf,
  formatDelay,
  highlight,
  toSeconds,
  type Finding,
  type ProbeContext,
  type Probes,
} from "../probe";
import {
  createWaitJudge,
  earlyAddRule,
  HandOutJudge,
  watchEarlyAdds,
  watchEarlyRetries,
  type OnEarlyAdd,
} from "../rules/workqueue";
import { onceForEach, watchCalls, watchInstances, watchResults } from "../watch";

const shown = { objects: [deployments, replicaSets, pods], picture: "cluster" } as const;

const isDefaultKey = (key: unknown): boolean => String(key).startsWith("default/");
const isReplicaSetKey = (key: unknown): boolean =>
  /^default\/(guestbook|web)-\w{8,10}$/.test(String(key));

/** A queue doesn't know its controller, so only the keys of the demonstrations have a place. */
function markController(key: unknown, note: WrittenText, isYes?: boolean): Marks {
  if (isReplicaSetKey(key)) return { places: highlight("replicasets", note, isYes) };
  return key === "default/guestbook" ? { places: highlight("deployments", note, isYes) } : {};
}

const markRetry = (key: unknown, delay: number): Marks => ({
  ...markController(key, {
    en: `retry in ${formatDelay(delay)}`,
    zh: `${formatDelay(delay)} 后重试`,
  }),
  send: [{ from: "api", to: "replicasets", label: { en: "error", zh: "出错" }, tone: "fail" }],
});

const markSuccess = (key: unknown): Marks =>
  markController(key, { en: "succeeded", zh: "调和成功" }, true);

interface Failure {
  readonly key: unknown;
  /** How often the key has failed since it last succeeded. */
  readonly count: number;
}

/** Passes on each delay that a limiter gives the ReplicaSet's key, and the end of its failures. */
function watchLimiter(
  limiter: TypedRateLimiter<unknown>,
  onFailure: (failure: Failure, delay: number) => void,
  onForget: (failure: Failure) => void,
): void {
  const failures = new Map<unknown, number>();
  watchResults(limiter, "when", (delay, [key]) => {
    if (!isReplicaSetKey(key)) return;
    const count = (failures.get(key) ?? 0) + 1;
    failures.set(key, count);
    onFailure({ key, count }, delay);
  });
  watchResults(limiter, "forget", (_, [key]) => {
    const count = failures.get(key);
    failures.delete(key);
    if (count) onForget({ key, count });
  });
}

function describeHandOut(key: unknown, adds: number): Finding {
  const handOut = { call: "get", tag: String(key) };
  if (adds < 2) {
    return {
      ...handOut,
      isRoutine: true,
      en: `Handed the key ${code(key)} to a worker.`,
      zh: `把 key ${code(key)} 交给了 worker。`,
      marks: markController(key, { en: "1 item", zh: "1 个任务" }),
    };
  }
  return {
    ...handOut,
    en: `Merged ${adds} adds of ${code(key)} into one item for a worker.`,
    zh: `把 ${code(key)} 的 ${adds} 次入队合并成一个任务，交给了 worker。`,
    marks: markController(key, { en: `${adds} adds → 1 item`, zh: `${adds} 次入队 → 1 个任务` }),
  };
}

const reportEarly =
  (call: string, report: ProbeContext["report"]): OnEarlyAdd =>
  (key, early) => {
    if (!isDefaultKey(key)) return;
    report({
      call,
      violation: earlyAddRule,
      en: `Let ${code(key)} into the queue ${formatDelay(early)} before it was due.`,
      zh: `提前 ${formatDelay(early)} 就把 ${code(key)} 放进了队列。`,
      marks: markController(key, { en: "too early", zh: "过早入队" }),
    });
  };

export const workqueue: Probes = {
  "workqueue/queue.ts": {
    ...shown,
    attach(file: typeof Queue, { report, now }) {
      const judgeOf = onceForEach(
        (queue: object) => new HandOutJudge(queue as TypedRateLimitingInterface<unknown>, now),
      );
      watchInstances(file, "Queue", (queue) => {
        const adds = new Map<unknown, number>();
        watchCalls(queue, "add", ([key]) => {
          if (isDefaultKey(key)) adds.set(key, (adds.get(key) ?? 0) + 1);
        });
        watchCalls(queue, "get", () => {
          const judge = judgeOf(queue);
          return ({ item: key }) => {
            if (!isDefaultKey(key)) return;
            const count = adds.get(key) ?? 0;
            adds.delete(key);
            report({ ...describeHandOut(key, count), violation: judge.judgeHandOut(key, count) });
          };
        });
      });
    },
  },
  "workqueue/delaying.ts": {
    ...shown,
    attach(file: typeof Delaying, { report, now }) {
      watchInstances(file, "DelayingQueue", (queue) => {
        watchEarlyAdds(queue, now, reportEarly("addAfter", report));
        const delays = new Map<unknown, { readonly from: number; readonly until: number }>();
        watchResults(queue, "addAfter", (_, [key, delay]) => {
          const until = now() + delay;
          const isSooner = until < (delays.get(key)?.until ?? Infinity);
          // Retries after a conflict take milliseconds, and a rollout's deadline takes minutes.
          if (!isDefaultKey(key) || !isSooner || delay < 1_000 || delay > 60_000) return;
          delays.set(key, { from: now(), until });
          const wait = formatDelay(delay);
          report({
            call: "addAfter",
            en: `Took the key ${code(key)} with a delay of ${toSeconds(delay)} seconds.`,
            zh: `收下了 key ${code(key)}，要求延迟 ${toSeconds(delay)} 秒。`,
            marks: markController(key, { en: `wakes in ${wait}`, zh: `${wait} 后唤醒` }),
          });
        });
        watchResults(queue, "get", ({ item: key }) => {
          const delay = delays.get(key);
          if (!delay || now() < Math.floor(delay.until)) return;
          delays.delete(key);
          const waited = toSeconds(now() - delay.from);
          report({
            call: "get",
            isYes: true,
            en: `Handed ${code(key)} to a worker, ${waited} seconds after the delayed add.`,
            zh: `延迟入队 ${waited} 秒之后，把 ${code(key)} 交给了 worker。`,
            marks: markController(key, { en: "awake", zh: "已唤醒" }, true),
          });
        });
      });
    },
  },
  "workqueue/rate_limiting.ts": {
    ...shown,
    attach(file: typeof RateLimiting, { report }) {
      watchInstances(file, "RateLimitingQueue", (queue, [limiter]) => {
        watchEarlyRetries(queue, limiter, reportEarly("addRateLimited", report));
        watchLimiter(
          limiter,
          ({ key, count }, delay) =>
            report({
              call: "addRateLimited",
              en: `Asked the limiter when retry ${count} is due: in ${formatDelay(delay)}.`,
              zh: `向限速器询问第 ${count} 次重试的时间：${formatDelay(delay)} 之后。`,
              marks: markRetry(key, delay),
            }),
          ({ key, count }) =>
            report({
              call: "forget",
              isYes: true,
              en: `Told the limiter to forget ${countOf(count, "failure")} of ${code(key)}.`,
              zh: `让限速器忘掉 ${code(key)} 的 ${count} 次失败。`,
              marks: markSuccess(key),
            }),
        );
      });
    },
  },
  "workqueue/rate_limiters.ts": {
    ...shown,
    attach(file: typeof RateLimiters, { report }) {
      watchResults(file, "defaultControllerRateLimiter", (limiter, [clock]) => {
        const judgeWait = createWaitJudge(limiter, clock);
        watchLimiter(
          limiter,
          ({ key, count }, delay) =>
            report({
              call: "when",
              violation: judgeWait(delay),
              en: `Chose a wait of ${formatDelay(delay)} after failure ${count}.`,
              zh: `第 ${count} 次失败后，决定等待 ${formatDelay(delay)}。`,
              marks: markRetry(key, delay),
            }),
          ({ key, count }) =>
            report({
              call: "forget",
              isYes: true,
              en: `Was told that ${code(key)} succeeded after ${countOf(count, "failure")}.`,
              zh: `${code(key)} 失败 ${count} 次之后调和成功，限速器收到了通知。`,
              marks: markSuccess(key),
            }),
        );
      });
    },
  },
};
