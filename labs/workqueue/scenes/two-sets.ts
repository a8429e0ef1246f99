import { scene, type Item } from "@/lib/contract/scene";
import { ManualClock } from "@/lib/sim/manual-clock";
import { observeQueue } from "../observe";
import { Queue } from "../solution/queue";
import { CleanAtDone, CleanAtGet } from "./shared/one-set";

const designs = { get: CleanAtGet, done: CleanAtDone, both: Queue<string> };

export default scene({
  layout: ["handler queue w1", "dirty processing w2"],
  places: {
    handler: { kind: "process", label: { en: "handler", zh: "处理函数" } },
    queue: { kind: "queue", label: { en: "List", zh: "列表" }, slots: 2 },
    dirty: { kind: "set", label: "dirty" },
    processing: { kind: "set", label: "processing" },
    w1: { kind: "process", label: "worker 1" },
    w2: { kind: "process", label: "worker 2" },
  },
  links: ["handler > queue", "queue > w1", "queue > w2"],
  controls: {
    design: {
      label: { en: "Design", zh: "方案" },
      options: [
        { value: "get", label: { en: "clean at get", zh: "get 时清除" } },
        { value: "done", label: { en: "clean at done", zh: "done 时清除" } },
        { value: "both", label: { en: "two sets", zh: "两个集合" } },
      ],
    },
  },
  async run({ show }, { design }) {
    const queue = new designs[design]({ clock: new ManualClock() });
    let wanted = 10;
    let applied = 0;

    const state = () => {
      const { queue: list = [], dirty = [], processing = [] } = observeQueue(queue);
      const unused = { tone: "faded", note: { en: "not used", zh: "未使用" } } as const;
      const handler = { note: `replicas: ${wanted}` };
      return { handler, queue: list, dirty, processing: design === "both" ? processing : unused };
    };

    const take = async () => {
      const items: Item[] = [{ label: (await queue.get()).item ?? "", from: "queue" }];
      applied = wanted;
      return { items, note: { en: `read ${wanted}`, zh: `读到 ${wanted}` } };
    };

    queue.add("web");
    show(
      {
        en: "`web` wants 10 replicas. Its key is dirty and waits in the list.",
        zh: "`web` 期望 10 个副本。它的 key 在 dirty 中，正在列表里排队。",
      },
      state(),
    );

    const w1 = await take();
    show(
      {
        get: {
          en: "Worker 1 takes `web`, which is then no longer dirty.",
          zh: "worker 1 取走 `web`，同时把它从 dirty 中清除。",
        },
        done: {
          en: "Worker 1 takes `web`, which stays dirty for now.",
          zh: "worker 1 取走 `web`，它暂时还留在 dirty 中。",
        },
        both: {
          en: "Worker 1 takes `web`, which moves from dirty to processing.",
          zh: "worker 1 取走 `web`，它从 dirty 移到 processing。",
        },
      }[design],
      { ...state(), w1 },
    );

    wanted = 20;
    queue.add("web");
    show(
      {
        get: {
          en: "Someone asks for 20 replicas. The key is not dirty, so it is queued.",
          zh: "有人把副本数改成 20。这个 key 不在 dirty 中，于是入队。",
        },
        done: {
          en: "Someone asks for 20 replicas. The key is still dirty, so `add` does nothing.",
          zh: "有人把副本数改成 20。这个 key 还在 dirty 中，`add` 什么也不做。",
        },
        both: {
          en: "Someone asks for 20 replicas. The key becomes dirty, but stays out of the list.",
          zh: "有人把副本数改成 20。这个 key 进入 dirty，但不进列表。",
        },
      }[design],
      state(),
      { send: [{ from: "handler", to: "queue", label: "add(web)" }] },
    );

    if (queue.len() > 0) {
      const w2 = await take();
      show(
        {
          en: "Worker 2 takes `web` too. Two workers now create pods for it at the same time.",
          zh: "worker 2 也取走了 `web`。现在两个 worker 同时在为它创建 Pod。",
        },
        { ...state(), w1: { ...w1, tone: "fail" }, w2: { ...w2, tone: "fail" } },
      );
      return { collided: true, applied };
    }

    queue.done("web");
    const done = { send: [{ from: "w1", to: "queue", label: "done(web)" }] };

    if (queue.len() === 0) {
      show(
        {
          en: "Worker 1 is done, and the key leaves the dirty set.",
          zh: "worker 1 处理完毕，key 从 dirty 中清除。",
        },
        { ...state(), w1: [] },
        done,
      );
      show(
        {
          en: `Nothing is queued, so the change to ${wanted} replicas is lost. \`web\` stays at ${applied}.`,
          zh: `队列空了，扩到 ${wanted} 个副本的修改就此丢失，\`web\` 一直停在 ${applied} 个。`,
        },
        { handler: { note: `replicas: ${wanted}`, tone: "fail" } },
      );
    } else {
      show(
        {
          en: "Worker 1 is done. The key is dirty, so it goes back into the list.",
          zh: "worker 1 处理完毕。key 还在 dirty 中，于是回到列表。",
        },
        { ...state(), w1: [] },
        done,
      );
      const w2 = await take();
      show(
        {
          en: `Worker 2 gets \`web\` after worker 1 is done, and reads ${applied} replicas. The change was not lost, and the workers never overlapped.`,
          zh: `worker 1 做完后，worker 2 才取到 \`web\`，读到 ${applied} 个副本。修改没有丢，两个 worker 也没有同时处理它。`,
        },
        { ...state(), w2: { ...w2, tone: "ok" } },
      );
    }
    return { collided: false, applied };
  },
});
