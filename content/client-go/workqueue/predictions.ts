import { observeQueue } from "@/labs/workqueue/public/predictions";
import { Queue } from "@/labs/workqueue/solution/queue";
import { defaultControllerRateLimiter } from "@/labs/workqueue/solution/rate_limiters";
import { ManualClock } from "@/lib/sim/manual-clock";

/** Adds a key three times while a worker has it, and logs the queue's state after each call. */
export async function addDuringWork(): Promise<string[]> {
  const workQueue = new Queue<string>({ clock: new ManualClock() });
  const log: string[] = [];
  const record = (call: string): void => {
    const { dirty, processing, queue } = observeQueue(workQueue);
    log.push(`${call} dirty=[${dirty}] processing=[${processing}] list=[${queue}]`);
  };
  workQueue.add("web");
  await workQueue.get();
  record("get()");
  for (let i = 0; i < 3; i++) {
    workQueue.add("web");
    record("add(web)");
  }
  workQueue.done("web");
  record("done(web)");
  return [...log, `len() = ${workQueue.len()}`];
}

/** Lets a thousand keys fail at the same moment, and returns the delays of four of them. */
export function failTogether(): string[] {
  const limiter = defaultControllerRateLimiter<number>(new ManualClock());
  const delays = Array.from({ length: 1000 }, (_, key) => limiter.when(key));
  return [1, 100, 101, 1000].map((key) => `key ${key} ${delays[key - 1]! / 1000} s`);
}
