import type { TypedRateLimiter } from "@reconcile/api";
import type * as Queue from "@/labs/workqueue/solution/queue";
import type * as Delaying from "@/labs/workqueue/solution/delaying";
import type * as RateLimiting from "@/labs/workqueue/solution/rate_limiting";
import type * as RateLimiters from "@/labs/workqueue/solution/rate_limiters";
import type { WrittenText } from "@/lib/contract/text";
import { deployments, pods, replicaSets } from "../objects";
import type { Marks } from "../picture";
import { code, countOf, formatDelay, highlight, toSeconds, type Probes } from "../probe";
import { watchCalls, watchInstances, watchResults } from "../watch";

const shown = { objects: [deployments, replicaSets, pods], picture: "cluster" } as const;

const isDefaultKey = (key: unknown): boolean => String(key).startsWith("default/");
const isReplicaSetKey = (key: unknown): boolean =>
  /^default\/(guestbook|web)-\w{8,10}$/.test(String(key));

/** A queue doesn't know its controller, so only the keys of the demonstrations have a place. */
function markController(key: unknown, note: WrittenText, isYes?: boolean): Marks {
  if (isReplicaSetKey(key)) return { places: highlight("replicasets", note, isYes) };
  return key === "default/guestbook" ? { places: highlight("deployments", note, isYes) } : {};
}

const markRetry = (key: unknown, delay: string): Marks => ({
  ...markController(key, { en: `retry in ${delay}`, zh: `${delay} 后重试` }),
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
  onFailure: (failure: Failure, delay: string) => void,
  onForget: (failure: Failure) => void,
): void {
  const failures = new Map<unknown, number>();
  watchResults(limiter, "when", (delay, [key]) => {
    if (!isReplicaSetKey(key)) return;
    const count = (failures.get(key) ?? 0) + 1;
    failures.set(key, count);
    onFailure({ key, count }, formatDelay(delay));
  });
  watchResults(limiter, "forget", (_, [key]) => {
    const count = failures.get(key);
    failures.delete(key);
    if (count) onForget({ key, count });
  });
}

export const workqueue: Probes = {
  "workqueue/queue.ts": {
    ...shown,
    attach(file: typeof Queue, { report }) {
      watchInstances(file, "Queue", (queue) => {
        const adds = new Map<unknown, number>();
        watchCalls(queue, "add", ([key]) => {
          if (isDefaultKey(key)) adds.set(key, (adds.get(key) ?? 0) + 1);
        });
        watchResults(queue, "get", ({ item: key }) => {
          const count = adds.get(key) ?? 0;
          adds.delete(key);
          if (count === 1)
            report({
              call: "get",
              isRoutine: true,
              en: `Handed the key ${code(key)} to a worker.`,
              zh: `把 key ${code(key)} 交给了 worker。`,
            });
          if (count < 2) return;
          report({
            call: "get",
            en: `Merged ${count} adds of ${code(key)} into one item for a worker.`,
            zh: `把 ${code(key)} 的 ${count} 次入队合并成一个任务，交给了 worker。`,
            marks: markController(key, {
              en: `${count} adds → 1 item`,
              zh: `${count} 次入队 → 1 个任务`,
            }),
          });
        });
      });
    },
  },
  "workqueue/delaying.ts": {
    ...shown,
    attach(file: typeof Delaying, { report, now }) {
      watchInstances(file, "DelayingQueue", (queue) => {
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
      watchInstances(file, "RateLimitingQueue", (_, [limiter]) =>
        watchLimiter(
          limiter,
          ({ key, count }, delay) =>
            report({
              call: "addRateLimited",
              en: `Asked the limiter when retry ${count} is due: in ${delay}.`,
              zh: `向限速器询问第 ${count} 次重试的时间：${delay} 之后。`,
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
        ),
      );
    },
  },
  "workqueue/rate_limiters.ts": {
    ...shown,
    attach(file: typeof RateLimiters, { report }) {
      watchResults(file, "defaultControllerRateLimiter", (limiter) =>
        watchLimiter(
          limiter,
          ({ key, count }, delay) =>
            report({
              call: "when",
              en: `Chose a wait of ${delay} after failure ${count}.`,
              zh: `第 ${count} 次失败后，决定等待 ${delay}。`,
              marks: markRetry(key, delay),
            }),
          ({ key, count }) =>
            report({
              call: "forget",
              isYes: true,
              en: `Was told that ${code(key)} succeeded after ${countOf(count, "failure")}.`,
              zh: `得知 ${code(key)} 在 ${count} 次失败后调和成功。`,
              marks: markSuccess(key),
            }),
        ),
      );
    },
  },
};
