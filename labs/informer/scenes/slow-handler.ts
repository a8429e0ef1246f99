import { scene, type Item } from "@/lib/contract/scene";
import { observeInformer } from "@/labs/world/pod-watch/observe";
import type { Pod } from "@reconcile/api";
import { Informer } from "../solution/informer";
import { serve, stored } from "./shared/server";

export default scene({
  layout: ["store fastBuffer fastBuffer fast", "store slowBuffer slowBuffer slow"],
  phone: ["store store", "fastBuffer slowBuffer", "fast slow"],
  places: {
    store: { kind: "store", label: { en: "Store", zh: "本地缓存" } },
    fastBuffer: { kind: "queue", label: { en: "Buffer", zh: "缓冲区" }, slots: 5 },
    slowBuffer: { kind: "queue", label: { en: "Buffer", zh: "缓冲区" }, slots: 5 },
    fast: { kind: "process", label: { en: "Fast handler", zh: "快的处理函数" } },
    slow: { kind: "process", label: { en: "Slow handler", zh: "慢的处理函数" } },
  },
  links: ["store > fastBuffer", "store > slowBuffer", "fastBuffer > fast", "slowBuffer > slow"],
  async run({ show }) {
    const latest = { fast: "", slow: "" };
    const world = serve([], (options) => {
      const informer = new Informer<Pod>(options);
      for (const [name, ms] of [
        ["fast", 10],
        ["slow", 2000],
      ] as const) {
        const onAdd = (pod: Pod) => {
          latest[name] = pod.metadata?.name ?? "";
          return options.clock.sleep(ms);
        };
        informer.addEventHandler({ onAdd, onUpdate() {}, onDelete() {} });
      }
      return informer;
    });
    const { sim, storage } = world;

    /** The pods whose notifications wait for a handler. A notification reads like `add a@101`. */
    const waiting = (handler: number) =>
      (observeInformer(world.subject).listeners?.[handler] ?? []).map(
        (it) => it.split(/[ @]/)[1] ?? "",
      );
    const handling = (name: "fast" | "slow"): Item[] =>
      latest[name] ? [{ label: latest[name], tone: "new", from: `${name}Buffer` }] : [];

    const step = (say: Parameters<typeof show>[0]) =>
      show(
        say,
        {
          store: stored(world.subject),
          fastBuffer: waiting(0),
          slowBuffer: waiting(1).map((label) => ({ label, from: "store" })),
          fast: { items: handling("fast"), note: "10 ms" },
          slow: { items: handling("slow"), note: "2 s" },
        },
        { time: sim.now },
      );

    const create = async (...names: string[]) => {
      for (const name of names) {
        storage.create(name);
        await sim.advance(250);
      }
    };

    await sim.advance(250);
    step({
      en: "Two handlers share one store. One of them takes two seconds for each event.",
      zh: "两个处理函数共用一份本地缓存，其中一个处理每个事件要花两秒。",
    });

    await create("a");
    step({
      en: "Pod `a` is created. The store is updated first, and then both handlers are called.",
      zh: "创建 Pod `a`。先更新本地缓存，再调用两个处理函数。",
    });

    await create("b");
    step({
      en: "The slow handler is still busy, so `b` waits in that handler’s own buffer.",
      zh: "慢的处理函数还在忙，`b` 就在它自己的缓冲区里等着。",
    });

    await create("c", "d");
    step({
      en: "The store and the fast handler keep up with every new pod.",
      zh: "每来一个新 Pod，本地缓存和快的处理函数都跟得上。",
    });

    await create("e", "f");
    const behind = waiting(1).length;
    step({
      en: `The slow handler is ${behind} events behind. Its buffer has no limit, so it costs memory.`,
      zh: `慢的处理函数已落后 ${behind} 个事件。它的缓冲区没有上限，会一直占用内存。`,
    });

    await sim.advance(750);
    step({
      en: "The slow handler works through its own buffer in order, and delays nobody but itself.",
      zh: "慢的处理函数按顺序处理自己缓冲区里的事件，只耽误它自己。",
    });
    return { behind };
  },
});
