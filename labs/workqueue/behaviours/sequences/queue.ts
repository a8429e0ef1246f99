import type { TypedQueueConfig, TypedRateLimiter } from "@reconcile/api";
import type { Text } from "@/lib/contract/text";
import { sequences, type Sequence, type SequencePlan } from "@/labs/world/testing/sequences";
import { Scene, type AnyQueue } from "../scene";
import type { Context } from "../student";

const rules = {
  order: {
    en: "Items come out first in, first out, and a waiting get() returns as soon as there is one.",
    zh: "元素先进先出；只要有元素，等待中的 get() 就应立即返回。",
  },
  queued: {
    en: "An item that is added is queued, and len() counts it.",
    zh: "加入的元素应进入队列，并计入 len()。",
  },
  once: {
    en: "An item that is added again before a worker takes it is queued only once.",
    zh: "元素在被取走之前重复加入，只排队一次。",
  },
  oneWorker: {
    en: "An item that is added while a worker has it is queued once, when that worker calls done.",
    zh: "元素在处理期间再次加入，要等 worker 调用 done 时才排队，而且只排一次。",
  },
  shutdown: {
    en: "After a shutdown nothing is added. Workers get the items that are left, and then shutdown: true.",
    zh: "关闭之后不再加入任何元素。worker 先取完剩下的元素，然后得到 shutdown: true。",
  },
  drain: {
    en: "A drain resolves when the workers have finished all items, or when shutDown() is called during it.",
    zh: "worker 处理完所有元素，或期间调用了 shutDown()，排空才结束。",
  },
  delay: {
    en: "An item is added once its delay has passed, not before. It has one pending delay, the earlier one, which nothing else affects.",
    zh: "元素在延迟结束时加入，不能提前。每个元素只保留较早的那个延迟，其他操作都不影响它。",
  },
  metrics: {
    en: "Call metrics.add when an item becomes dirty, get when a worker takes it, done when it is finished, and retry for each addAfter before the shutdown.",
    zh: "元素变脏时调用 metrics.add，被取走时调用 get，处理完时调用 done；关闭之前的每次 addAfter 调用一次 retry。",
  },
  limiter: {
    en: "addRateLimited asks the limiter once, and forget is passed on to it. No other call changes the limiter.",
    zh: "addRateLimited 询问限速器一次，forget 转交给限速器。其他调用都不改变限速器。",
  },
};

const metricCalls = { en: "the number of calls to metrics", zh: "metrics 各方法的调用次数" };
const limiterCalls = { en: "the calls to the limiter", zh: "对限速器的调用" };

const itemSets = [
  ["", "db", "web"],
  ["10", "9", "api"],
  ["web", "web/1", "Web"],
];

export type Stage = "queue" | "shutdown" | "delaying" | "rate-limited";

/** The state that the instructions prescribe, and the rule that last decided it. */
class Expected {
  readonly ready: string[] = [];
  /** The items that workers have, and whether each was added again since. */
  readonly taken = new Map<string, boolean>();
  readonly due = new Map<string, number>();
  readonly counts = { add: 0, get: 0, done: 0, retry: 0 };
  isShutDown = false;
  rule: Text = rules.order;

  add(item: string): void {
    if (this.isShutDown) this.rule = rules.shutdown;
    else if (this.ready.includes(item)) this.rule = rules.once;
    else if (this.taken.has(item)) {
      if (!this.taken.get(item)) this.counts.add++;
      this.taken.set(item, true);
      this.rule = rules.oneWorker;
    } else {
      this.counts.add++;
      this.ready.push(item);
      this.rule = rules.queued;
    }
  }

  done(item: string): void {
    if (this.taken.get(item)) this.ready.push(item);
    this.taken.delete(item);
    this.counts.done++;
    this.rule = rules.oneWorker;
  }

  /** Returns the results of the waiting calls of `get` that must resolve now. */
  deliver(waiting: number): string[] {
    const results = this.ready.splice(0, waiting);
    for (const item of results) this.taken.set(item, false);
    this.counts.get += results.length;
    while (this.isShutDown && results.length < waiting) results.push("shutdown");
    return results;
  }
}

/** Random calls of the methods that exist in a stage. */
class Calls {
  readonly #run: Sequence;
  readonly #scene: Scene<AnyQueue>;
  readonly #expected = new Expected();
  readonly #items: readonly string[];
  /** The calls of `get` that have not been seen to resolve. */
  #gets: { now(): string }[] = [];
  #drains: { now(): string }[] = [];
  readonly #limiter = { delay: 0, calls: [] as string[], expected: [] as string[] };

  constructor(t: Context, run: Sequence, stage: Stage) {
    this.#run = run;
    this.#items = run.cycle(...itemSets);
    const state = this.#limiter;
    const limiter: TypedRateLimiter<string> = {
      when: (item) => (state.calls.push(`when(${item})`), state.delay),
      forget: (item) => void state.calls.push(`forget(${item})`),
      numRequeues: (item) => item.length,
    };
    const make = (config: TypedQueueConfig): AnyQueue => {
      if (stage === "rate-limited")
        return new t.student.rate_limiting.RateLimitingQueue(limiter, config);
      return stage === "delaying"
        ? new t.student.delaying.DelayingQueue(config)
        : new t.student.queue.Queue(config);
    };
    this.#scene = new Scene(t, make, { measured: true });
  }

  /** Adds one item, or two different ones before any worker can run. */
  add(items = this.#run.list(1, 2, () => this.#item())): void {
    for (const item of new Set(items)) {
      this.#run.note(["add", item]);
      this.#scene.add(item);
      this.#expected.add(item);
    }
  }

  get(): void {
    this.#run.note("get()");
    this.#gets.push(this.#scene.ask());
    this.#expected.rule = this.#expected.isShutDown ? rules.shutdown : rules.order;
  }

  /** Lets workers take two items, and adds both again while two more workers wait. */
  async occupy(): Promise<void> {
    for (let round = 0; round < 2; round++) {
      this.add(this.#items.slice(0, 2));
      this.get();
      this.get();
      await this.check();
    }
  }

  /** Finishes one item or all of them, before any worker can run. */
  done(): void {
    const taken = [...this.#expected.taken.keys()];
    if (taken.length === 0) return this.get();
    for (const item of this.#run.chance(0.5) ? taken : [this.#run.random.pick(taken)]) {
      this.#run.note(["done", item]);
      this.#scene.done(item);
      this.#expected.done(item);
    }
  }

  shutDown(): void {
    this.#run.note("shutDown()");
    this.#scene.act("shutDown()", (queue) => queue.shutDown());
    this.#expected.isShutDown = true;
    this.#expected.rule = rules.shutdown;
  }

  drain(): void {
    this.#run.note("shutDownWithDrain()");
    this.#drains.push(
      this.#scene.begin("shutDownWithDrain()", (queue) => queue.shutDownWithDrain()),
    );
    this.#expected.isShutDown = true;
    this.#expected.rule = rules.shutdown;
  }

  addAfter(): void {
    const [item, ms] = this.#delay();
    this.#run.note(["addAfter", item, ms]);
    this.#scene.act(`addAfter("${item}", ${ms})`, (queue) => queue.addAfter?.(item, ms));
  }

  addRateLimited(): void {
    if (this.#expected.isShutDown) return;
    const [item, ms] = this.#delay(0);
    this.#run.note({
      en: `\`addRateLimited("${item}")\`, and the limiter returns ${ms}`,
      zh: `\`addRateLimited("${item}")\`，限速器返回 ${ms}`,
    });
    this.#limiter.delay = ms;
    this.#limiter.expected.push(`when(${item})`);
    this.#scene.act(`addRateLimited("${item}")`, (queue) => queue.addRateLimited?.(item));
    this.#run.check(
      rules.limiter,
      ["numRequeues", item],
      this.#scene.queue.numRequeues?.(item),
      item.length,
    );
  }

  forget(): void {
    const item = this.#item();
    this.#run.note(["forget", item]);
    this.#limiter.expected.push(`forget(${item})`);
    this.#scene.act(`forget("${item}")`, (queue) => queue.forget?.(item));
  }

  /** Lets time pass until just before or just after a delay ends. */
  async wait(): Promise<void> {
    const run = this.#run;
    const expected = this.#expected;
    const { now } = this.#scene.sim;
    const times = [...expected.due.values()].filter((time) => time < now + 1_000);
    const ms = times.length > 0 ? Math.ceil(run.random.pick(times) - now) - run.pick(0, 0, 1) : 7;
    run.note({ en: `${ms} ms pass`, zh: `经过 ${ms} ms` });
    await this.#scene.advance(ms);
    const results: string[] = [];
    for (const [item, time] of [...expected.due].sort((a, b) => a[1] - b[1])) {
      if (time > now + ms) break;
      expected.due.delete(item);
      expected.add(item);
      results.push(...expected.deliver(this.#gets.length - results.length));
    }
    expected.rule = expected.isShutDown ? rules.shutdown : rules.delay;
    this.#checkGets(results);
  }

  /** Takes the queued items one at a time, to reveal their order. */
  async takeRest(): Promise<void> {
    while (this.#expected.ready.length > 0) {
      this.get();
      await this.check();
    }
  }

  async check(isForced = false): Promise<void> {
    const run = this.#run;
    const expected = this.#expected;
    const { queue, metrics } = this.#scene;
    if (this.#gets.length + this.#drains.length > 0) await this.#scene.settle();
    this.#checkGets(expected.deliver(this.#gets.length));
    run.check(expected.rule, "len()", queue.len(), expected.ready.length);
    const { adds, depth, workDuration, retries } = metrics;
    const { add, get, done, retry } = expected.counts;
    run.check(
      rules.metrics,
      metricCalls,
      `add ${adds}, get ${adds - depth}, done ${workDuration.length}, retry ${retries}`,
      `add ${add}, get ${get}, done ${done}, retry ${retry}`,
    );
    run.check(
      rules.limiter,
      limiterCalls,
      this.#limiter.calls.join(", "),
      this.#limiter.expected.join(", "),
    );
    if (!expected.isShutDown) return;
    run.check(rules.shutdown, "shuttingDown()", queue.shuttingDown(), true);
    const isBusy = expected.taken.size > 0 && !isForced;
    // The instructions leave open what a drain does while items are queued, but none is taken.
    if (isBusy || isForced || expected.ready.length === 0) {
      for (const drain of this.#drains)
        run.check(rules.drain, "shutDownWithDrain()", drain.now(), isBusy ? "waiting" : "resolved");
    }
    if (!isBusy) this.#drains = [];
  }

  /** Which of several waiting workers gets an item is left open. */
  #checkGets(results: string[]): void {
    if (this.#gets.length === 0) return;
    const got = this.#gets.map((get) => get.now()).filter((result) => result !== "waiting");
    this.#gets = this.#gets.filter((get) => get.now() === "waiting");
    this.#run.check(
      this.#expected.rule,
      { en: "the results of get()", zh: "get() 的结果" },
      got.sort(),
      results.sort(),
    );
  }

  #item(): string {
    return this.#run.random.pick(this.#items);
  }

  /** Chooses an item and its delay, and expects it. */
  #delay(least = -3): [string, number] {
    const run = this.#run;
    const expected = this.#expected;
    const item = this.#item();
    const { now } = this.#scene.sim;
    let ms: number = run.pick(least, 0, 0.25, 0.25, 1, 9, 10, 10.5, 10.5, 100, 3_000_000_000);
    // The instructions leave open whether a delay of 0 ends a pending one, and the order of ties.
    if (ms <= 0 && expected.due.has(item)) ms = 2;
    const others = [...expected.due.values()].map((time) => Math.ceil(time));
    while (ms > 0 && others.includes(Math.ceil(now + ms))) ms++;
    if (expected.isShutDown) {
      expected.rule = rules.shutdown;
      return [item, ms];
    }
    expected.counts.retry++;
    if (ms <= 0) expected.add(item);
    else expected.due.set(item, Math.min(expected.due.get(item) ?? Infinity, now + ms));
    expected.rule = rules.delay;
    return [item, ms];
  }
}

const basic = ["add", "add", "get", "done"] as const;
const steps = {
  queue: basic,
  shutdown: basic,
  delaying: [...basic, "addAfter", "addAfter", "addAfter", "addAfter", "wait", "wait", "wait"],
  "rate-limited": [
    ...basic,
    "addRateLimited",
    "addRateLimited",
    "addRateLimited",
    "forget",
    "wait",
    "wait",
  ],
} as const;
const ending = ["add", "get", "get", "done", "done", "drain", "drain", "shutDown"] as const;

export function queueSequences(t: Context, plan: SequencePlan, stage: Stage): Promise<void> {
  return sequences(t, plan, async (run) => {
    const calls = new Calls(t, run, stage);
    let isEnding = false;
    if (run.cycle(true, false) && run.next()) await calls.occupy();
    while (run.next()) {
      let step: (typeof steps)[Stage][number] | (typeof ending)[number] = run.random.pick(
        isEnding && stage === "shutdown" ? ending : steps[stage],
      );
      if (
        !isEnding &&
        run.chance({ queue: 0, shutdown: 0.25, delaying: 0.02, "rate-limited": 0 }[stage])
      ) {
        step = run.pick("drain", "drain", "shutDown");
        isEnding = true;
      }
      if (step === "wait") await calls.wait();
      else calls[step]();
      await calls.check(step === "shutDown");
    }
    await calls.takeRest();
  });
}
