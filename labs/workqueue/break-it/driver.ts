import { asInteger, asName, type Driver, InvalidStep } from "@/labs/world/break-it/driver";
import { ManualClock } from "@/lib/sim/manual-clock";
import type * as solution from "../solution";
import type { Steps } from "./steps";

type Modules = Pick<typeof solution, "rate_limiters" | "rate_limiting">;

const asDuration = (ms: unknown): number => asInteger(ms, 0, 3_600_000);

export default function createDriver({ rate_limiters, rate_limiting }: Modules): Driver<Steps> {
  const clock = new ManualClock();
  const limiter = new rate_limiters.ItemExponentialFailureRateLimiter<string>(10, 1_000);
  const queue = new rate_limiting.RateLimitingQueue(limiter, { clock });
  const taken = new Set<string>();
  return {
    add: (item) => queue.add(asName(item)),
    async get() {
      if (queue.len() === 0) return null;
      const result = await queue.get();
      if (result.shutdown) return null;
      taken.add(result.item);
      return result.item;
    },
    done(item) {
      if (!taken.delete(asName(item))) {
        throw new InvalidStep({
          en: "No worker has this item. Take it with `get` first.",
          zh: "没有 worker 持有这个条目，请先用 `get` 取出它。",
        });
      }
      queue.done(asName(item));
    },
    len: () => queue.len(),
    addAfter: (item, ms) => queue.addAfter(asName(item), asDuration(ms)),
    addRateLimited: (item) => queue.addRateLimited(asName(item)),
    forget: (item) => queue.forget(asName(item)),
    wait: (ms) => clock.advanceTo(clock.now() + asDuration(ms)),
    shutDown: () => queue.shutDown(),
  };
}
