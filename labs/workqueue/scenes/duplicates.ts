import { scene, type Item } from "@/lib/contract/scene";
import { ManualClock } from "@/lib/sim/manual-clock";
import { observeQueue } from "../observe";
import { Queue } from "../solution/queue";

/** The reference without its dirty set, which behaves like a channel. */
class PlainList extends Queue<string> {
  override add(key: string): void {
    this.dirty.clear();
    super.add(key);
  }
}

export default scene({
  layout: ["handler worker", "queue queue", "jobs jobs"],
  phone: ["handler", "queue", "worker", "jobs"],
  places: {
    handler: { kind: "process", label: { en: "handler", zh: "处理函数" } },
    queue: { kind: "queue", label: { en: "Queue", zh: "队列" }, slots: 8 },
    worker: { kind: "process", label: "worker" },
    jobs: { kind: "set", label: { en: "Reconciles so far", zh: "已进行的调和" } },
  },
  links: ["handler > queue", "queue > worker"],
  controls: {
    queue: {
      label: { en: "Queue", zh: "队列" },
      options: [
        { value: "list", label: { en: "plain list", zh: "普通列表" } },
        { value: "dirty", label: { en: "with a dirty set", zh: "加上 dirty 集合" } },
      ],
    },
  },
  async run({ show }, choices) {
    const merges = choices.queue === "dirty";
    const queue = new (merges ? Queue<string> : PlainList)({ clock: new ManualClock() });
    const queued = () =>
      (observeQueue(queue).queue ?? []).map((label) => ({ label, from: "handler" }));

    const add = (key: string, times: number) => {
      for (let i = 0; i < times; i++) queue.add(key);
      return {
        send: [{ from: "handler", to: "queue", label: times > 1 ? `${key} ×${times}` : key }],
      };
    };

    show(
      {
        en: "The worker is busy with something else, and events start to arrive.",
        zh: "worker 正忙着别的事，这时事件陆续到来。",
      },
      { worker: { note: { en: "busy", zh: "忙碌" } } },
    );

    let sent = add("web", 1);
    show(
      {
        en: "A pod of `web` changes. The handler adds the key.",
        zh: "`web` 的一个 Pod 变了，处理函数把 key 加入队列。",
      },
      { queue: queued() },
      sent,
    );

    sent = add("web", 6);
    show(
      merges
        ? {
            en: "Six more events for `web`. The key is already dirty, so nothing is added.",
            zh: "`web` 又来了六个事件。这个 key 已在 dirty 中，不再入队。",
          }
        : {
            en: "Six more events for `web`. Each one takes a slot.",
            zh: "`web` 又来了六个事件，每个都占一个位置。",
          },
      { queue: queued() },
      sent,
    );

    const ahead = queue.len();
    sent = add("db", 1);
    show(
      {
        en: `Now \`db\` changes. It is number ${ahead + 1} in line.`,
        zh: `这时 \`db\` 变了，它排在第 ${ahead + 1} 位。`,
      },
      { queue: queued() },
      sent,
    );

    let reconciles = 0;
    const jobs: Exclude<Item, string>[] = [];

    while (queue.len() > 0) {
      const { item: key = "" } = await queue.get();
      reconciles += 1;
      const needless = jobs.some((job) => job.label === key);
      jobs.push({ id: `job ${reconciles}`, label: key, tone: needless ? "warn" : "ok" });

      const places = {
        jobs: [...jobs],
        queue: queued(),
        worker: { items: [key], note: { en: `job ${reconciles}`, zh: `第 ${reconciles} 次` } },
      };
      if (reconciles === 1) {
        show(
          {
            en: "The worker reconciles `web`. It reads the newest state, which covers all seven events.",
            zh: "worker 调和 `web`。它读到的是最新状态，七个事件一次就处理完了。",
          },
          places,
        );
      } else if (key === "db") {
        show(
          {
            en: `\`db\` gets its turn. Eight events for two keys have cost ${reconciles} reconciles.`,
            zh: `轮到 \`db\` 了。两个 key 的 8 个事件，一共引发了 ${reconciles} 次调和。`,
          },
          places,
        );
      } else if (reconciles === ahead) {
        show(
          {
            en: `It reconciles \`web\` ${ahead - 1} more times, and never finds anything to do.`,
            zh: `它又调和了 ${ahead - 1} 次 \`web\`，每次都无事可做。`,
          },
          places,
        );
      }
      queue.done(key);
    }

    return { reconciles };
  },
});
