import { scene, type Item } from "@/lib/contract/scene";
import { ManualClock } from "@/lib/sim/manual-clock";
import type { Pod } from "@reconcile/api";
import { prefix, versionOf } from "../behaviours/pods";
import { CacheWatcher } from "../solution/cache_watcher";
import { Dispatcher } from "../solution/dispatcher";
import type { WatchCacheEvent } from "../solution/watch_cache_event";
import { SmallCache, windowPlace } from "./shared/cache";

const chanSize = 2;

/** The reference's watcher, with the client that reads it. */
class Client extends CacheWatcher<Pod> {
  readonly received: number[] = [];

  constructor(resourceVersion: number, forget: () => void) {
    super({ initial: [], resourceVersion, chanSize, key: prefix, selected: () => true, forget });
  }

  get buffered(): number[] {
    return this.input.flatMap((event) => (event.type === "ERROR" ? [] : versionOf(event.object)));
  }

  async readAll(): Promise<void> {
    while (this.input.length > 0) {
      const event = await this.next();
      if (event && event.type !== "ERROR") this.received.push(versionOf(event.object));
    }
  }
}

/** A dispatcher that waits for a full watcher without a time budget. */
class Waiting extends Dispatcher<Pod> {
  override async dispatch(event: WatchCacheEvent<Pod>): Promise<void> {
    for (const watcher of this.watchers)
      while (!watcher.add(event)) await watcher.waitForRoom(new ManualClock(), 1);
  }
}

/** A dispatcher that skips a full watcher. */
class Dropping extends Dispatcher<Pod> {
  override async dispatch(event: WatchCacheEvent<Pod>): Promise<void> {
    for (const watcher of this.watchers) watcher.add(event);
  }
}

const dispatchers = { wait: Waiting, drop: Dropping, end: Dispatcher<Pod> };

const itemsOf = (versions: readonly number[], from: string, owner: string): Item[] =>
  versions.map((version) => ({ id: `${owner}-${version}`, label: String(version), from }));

export default scene({
  layout: ["window window buffer slow", "window window fast fast"],
  phone: ["window window", "buffer fast", "slow fast"],
  places: {
    window: windowPlace,
    buffer: { kind: "queue", label: { en: "Buffer", zh: "缓冲区" }, slots: chanSize },
    slow: { kind: "process", label: { en: "Slow client", zh: "慢客户端" } },
    fast: { kind: "process", label: { en: "Everyone else", zh: "其他客户端" } },
  },
  links: ["window > buffer", "buffer > slow", "window > fast"],
  controls: {
    full: {
      label: { en: "When the buffer is full", zh: "缓冲区满了就" },
      options: [
        { value: "wait", label: { en: "wait", zh: "等待" } },
        { value: "drop", label: { en: "drop the event", zh: "丢弃事件" } },
        { value: "end", label: { en: "end the watch", zh: "结束 watch" } },
      ],
    },
  },
  async run({ show, drain }, { full }) {
    const clock = new ManualClock();
    const cache = new SmallCache(["db"]);
    const dispatcher = new dispatchers[full](clock);
    const slow: Client = new Client(cache.resourceVersion, () => dispatcher.remove(slow));
    const fast: Client = new Client(cache.resourceVersion, () => dispatcher.remove(fast));
    dispatcher.add(slow);
    dispatcher.add(fast);

    /** Lets a change happen, and a second pass. */
    const change = async () => {
      void dispatcher.dispatch(cache.change("MODIFIED", "db"));
      clock.advanceTo(clock.now() + 1000);
      await drain();
      await fast.readAll();
    };

    const state = () => ({
      window: cache.remainingSince(0).map(({ resourceVersion }) => String(resourceVersion)),
      buffer: itemsOf(slow.buffered, "window", "slow"),
      slow: itemsOf(slow.received, "window", "slow"),
      fast: itemsOf(fast.received, "window", "fast"),
    });

    show({ en: "One client stops reading.", zh: "有一个客户端停止了读取。" }, state());

    for (let count = 0; count < chanSize; count++) await change();
    show({ en: "Two events fill its buffer.", zh: "两个事件填满了它的缓冲区。" }, state());

    await change();
    const third = cache.resourceVersion;
    if (!fast.received.includes(third)) {
      show(
        {
          en: `The server waits for room. Nobody gets event ${third} until that one client reads again.`,
          zh: `服务端等着缓冲区腾出空位。只要这一个客户端不读，谁也收不到事件 ${third}。`,
        },
        { ...state(), fast: { items: state().fast, tone: "fail" } },
      );
      return { slow: slow.received, fast: fast.received };
    }

    show(
      full === "drop"
        ? {
            en: `Event ${third} does not fit, so only the others get it.`,
            zh: `事件 ${third} 放不下了，只有其他客户端收到了它。`,
          }
        : {
            en: `Event ${third} does not fit, so the server ends this watch. The others carry on.`,
            zh: `事件 ${third} 放不下了，服务端结束这个 watch，其他客户端不受影响。`,
          },
      state(),
      full === "end" ? { cut: ["window - buffer"] } : {},
    );

    await slow.readAll();
    await change();
    await slow.readAll();
    const last = slow.received.at(-1) ?? 0;
    if (full === "drop") {
      show(
        {
          en: `The client recovers, and later gets ${last}. It will never know that ${third} is missing.`,
          zh: `客户端恢复了，随后收到 ${last}。它永远不会知道自己漏掉了 ${third}。`,
        },
        { ...state(), slow: { items: state().slow, tone: "fail" } },
      );
      return { slow: slow.received, fast: fast.received };
    }

    show(
      {
        en: `The client recovers, reads up to ${last}, and finds that its watch has ended.`,
        zh: `客户端恢复了，读到 ${last} 之后，发现 watch 已经结束。`,
      },
      state(),
      { cut: ["window - buffer"] },
    );

    slow.received.push(...cache.getAllEventsSince(last).map((event) => event.resourceVersion));
    show(
      {
        en: `The slow client watches again from ${last}, and gets the rest from the window.`,
        zh: `慢客户端从 ${last} 重新 watch，从窗口里补齐了其余的事件。`,
      },
      { ...state(), slow: { items: state().slow, tone: "ok" } },
    );
    return { slow: slow.received, fast: fast.received };
  },
});
