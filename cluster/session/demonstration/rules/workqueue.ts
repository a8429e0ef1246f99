import type {
  Clock,
  TypedDelayingInterface,
  TypedRateLimiter,
  TypedRateLimitingInterface,
} from "@reconcile/api";
import { defaultControllerRateLimiter } from "@/labs/workqueue/solution/rate_limiters";
import { say } from "@/cluster/tools/why/words";
import { formatDelay, type Violation } from "../probe";
import { watchCalls, watchResults } from "../watch";

type AnyQueue = TypedRateLimitingInterface<unknown>;

/** Judges the keys that one queue hands to its workers. */
export class HandOutJudge {
  readonly #now: () => number;
  readonly #processing = new Set<unknown>();
  /** By key, how many adds can explain a hand-out that no new `add` precedes. */
  readonly #otherAdds = new Map<unknown, number>();
  readonly #lastAdds = new Map<unknown, number>();

  /** @param queue has been fully constructed, because a subclass may define its methods as fields */
  constructor(queue: AnyQueue, now: () => number) {
    this.#now = now;
    watchCalls(queue, "done", ([key]) => void this.#processing.delete(key));
    watchCalls(queue, "add", ([key]) => void this.#lastAdds.set(key, now()));
    // A subclass may queue a delayed key without calling the instance's `add`.
    for (const call of ["addAfter", "addRateLimited"] as const)
      watchCalls(queue, call, ([key]) => this.#changeOtherAdds(key, 1));
  }

  /** @param adds the number of calls of `add` since the key's last hand-out */
  judgeHandOut(key: unknown, adds: number): Violation {
    const isTaken = this.#processing.has(key);
    const isRepeat = adds === 0 && !this.#otherAdds.get(key);
    this.#processing.add(key);
    if (adds === 0 && !isRepeat) this.#changeOtherAdds(key, -1);
    // A probe sees a result late, so an add of this instant may have followed the hand-out.
    if (adds > 1 && this.#lastAdds.get(key) === this.#now()) this.#changeOtherAdds(key, 1);
    if (isTaken) {
      return say(
        "Another worker still has this key. Only one worker may have a key at a time.",
        "另一个 worker 还在处理这个 key。同一个 key 不能同时交给两个 worker。",
      );
    }
    if (!isRepeat) return undefined;
    return say(
      "Nobody has added this key since a worker last got it. Adds of a waiting key must be merged.",
      "这个 key 上次被领走之后，没有再入过队。排队期间的重复入队必须合并成一次。",
    );
  }

  #changeOtherAdds(key: unknown, change: number): void {
    this.#otherAdds.set(key, (this.#otherAdds.get(key) ?? 0) + change);
  }
}

/** Returns a function that judges the default limiter's latest wait. The reference gets the same calls. */
export function createWaitJudge(
  limiter: TypedRateLimiter<unknown>,
  clock: Clock,
): (wait: number) => Violation {
  const reference = defaultControllerRateLimiter(clock);
  let expected = 0;
  watchCalls(limiter, "when", ([key]) => void (expected = reference.when(key)));
  watchCalls(limiter, "forget", ([key]) => reference.forget(key));
  return (wait) => {
    if (Math.abs(wait - expected) <= 1) return undefined;
    return say(
      `The wait starts at 5 ms, and doubles with each failure until the key succeeds. This one should be ${formatDelay(expected)}.`,
      `等待时间从 5 ms 开始，每失败一次翻一倍，成功后才清零。这一次应该等 ${formatDelay(expected)}。`,
    );
  };
}

export const earlyAddRule = say(
  "A key with a delay must stay out of the queue until the delay is over.",
  "带延迟的 key 要等延迟结束，才能进入队列。",
);

/** @param early how many ms the key should still have waited */
export type OnEarlyAdd = (key: unknown, early: number) => void;

/** Passes on a key that is queued during the call that should delay it. */
export function watchEarlyAdds(
  queue: TypedDelayingInterface<unknown>,
  now: () => number,
  onEarlyAdd: OnEarlyAdd,
): void {
  /** By key, the times at which its delays end. */
  const dueTimes = new Map<unknown, number[]>();
  let delayed: { readonly key: unknown; readonly delay: number } | undefined;
  watchCalls(queue, "addAfter", ([key, delay]) => {
    const earlier = dueTimes.get(key)?.filter((time) => time > now() - 1) ?? [];
    dueTimes.set(key, [...earlier, now() + delay]);
    // The call may also queue the key for an earlier delay that ends now.
    if (delay > 0 && earlier.every((time) => time > now() + 1)) delayed = { key, delay };
    return () => void (delayed = undefined);
  });
  watchCalls(queue, "add", ([key]) => {
    if (delayed && delayed.key === key) onEarlyAdd(key, delayed.delay);
  });
}

/** Passes on a failed key that is queued sooner than the limiter says. */
export function watchEarlyRetries(
  queue: AnyQueue,
  limiter: TypedRateLimiter<unknown>,
  onEarlyAdd: OnEarlyAdd,
): void {
  let retry: { readonly key: unknown; wait?: number; delay?: number } | undefined;
  const noteDelay = (key: unknown, delay: number): void => {
    if (retry && retry.key === key) retry.delay ??= delay;
  };
  watchResults(limiter, "when", (wait) => retry && (retry.wait = wait));
  watchCalls(queue, "addAfter", ([key, delay]) => noteDelay(key, delay));
  watchCalls(queue, "add", ([key]) => noteDelay(key, 0));
  watchCalls(queue, "addRateLimited", ([key]) => {
    const current: typeof retry = { key };
    retry = current;
    return () => {
      retry = undefined;
      // The shortest wait of the default limiter applies if the queue has not asked.
      const { wait = 5, delay = wait } = current;
      if (delay < wait) onEarlyAdd(key, wait - delay);
    };
  });
}
