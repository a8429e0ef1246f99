import { CleanAtDone, CleanAtGet, observeQueue } from "@/labs/workqueue/public/generators";
import { Queue } from "@/labs/workqueue/solution/queue";
import { generator, listed, sentences, shuffled } from "@/lib/contract/generator";
import type { Text } from "@/lib/contract/text";
import { ManualClock } from "@/lib/sim/manual-clock";

interface Call {
  readonly method: "add" | "get" | "done";
  readonly key: string;
}

/** There are many, so that no list of keys is right much more often than the others. */
const allKeys = "web db api cache auth cart mail shop blog chat feed log pay search".split(" ");

/** The reference without its dirty set, so it merges nothing. */
class PlainList extends CleanAtGet {
  override add(key: string): void {
    super.add(key);
    this.dirty.clear();
  }
}

/** The queue after these calls. It is undefined if this design would have handed out other keys. */
async function replay(Design: typeof Queue<string>, calls: readonly Call[]) {
  const queue = new Design({ clock: new ManualClock() });
  for (const { method, key } of calls) {
    if (method !== "get") queue[method](key);
    else if (queue.len() === 0 || (await queue.get()).item !== key) return undefined;
  }
  return observeQueue(queue).queue;
}

const option = (keys: readonly string[], reason: Text) => ({
  value: String(keys),
  text:
    keys.length > 0 ? keys.map((key) => `\`${key}\``).join(", ") : { en: "None", zh: "一个也没有" },
  reason,
});

export default generator({
  title: { en: "The order of keys in the work queue", zh: "工作队列中 key 的顺序" },
  section: "lost-update",
  variants: ["done", "in-progress"],
  async draw(random, variant) {
    const keys = shuffled(random, allKeys).slice(0, 4);
    const [taken = ""] = keys;
    const add = (key: string): Call => ({ method: "add", key });
    const calls: Call[] = [
      add(taken),
      ...shuffled(random, [{ method: "get", key: taken } as const, add(random.pick(keys))]),
      ...shuffled(random, [taken, random.pick(keys), random.pick(keys), random.pick(keys)]).map(
        add,
      ),
    ];
    if (variant === "done") calls.splice(random.int(4, 7), 0, { method: "done", key: taken });
    const right = await replay(Queue, calls);
    const [got, done] = ["get", "done"].map((one) =>
      calls.findIndex(({ method }) => method === one),
    );
    const again = calls.findIndex(({ key }, index) => index > got! && key === taken);
    if (!right || right.length === 0 || again === done) return undefined;

    const step = again + 1;
    const merged = right.filter(
      (key) => key !== taken && calls.filter((call) => call.key === key).length > 1,
    );
    const lastAdd = (key: string) => calls.findLastIndex((call) => call.key === key);

    const mistakes: [readonly string[] | undefined, Text][] = [
      [
        await replay(CleanAtGet, calls),
        {
          en: `That queues \`${taken}\` at step ${step}, while a worker has it. A second worker could then take it too.`,
          zh: `这是在第 ${step} 步就让 \`${taken}\` 入队。那时它还在 worker 手里，第二个 worker 可能同时拿到它。`,
        },
      ],
      [
        await replay(CleanAtDone, calls),
        {
          en: `That loses the add at step ${step}. The worker had already read \`${taken}\`, so it has to run again.`,
          zh: `这样就丢掉了第 ${step} 步的 add。worker 在那之前已经读过 \`${taken}\`，必须再处理一次。`,
        },
      ],
      [
        await replay(PlainList, calls),
        {
          en: "That is a plain list, which queues every add. The work queue holds a key at most once, and not while a worker has it.",
          zh: "这是普通列表，每次 add 都入队。工作队列里同一个 key 最多一份，正在处理的 key 也不入队。",
        },
      ],
      [
        merged.length > 0 ? right.toSorted((a, b) => lastAdd(a) - lastAdd(b)) : undefined,
        {
          en: "Adding a key that is already waiting does nothing. It keeps its place.",
          zh: "key 已经在排队时，再 add 不起作用，它的位置不变。",
        },
      ],
      [
        right.includes(taken) ? [taken, ...right.filter((key) => key !== taken)] : undefined,
        {
          en: `\`done\` puts \`${taken}\` at the end of the list, behind the keys that are waiting.`,
          zh: `\`done\` 把 \`${taken}\` 放到列表末尾，排在已经在等的 key 后面。`,
        },
      ],
    ];

    const names = listed(merged.map((key) => `\`${key}\``));
    const options = [
      option(
        right,
        sentences(
          {
            en: `At step ${step}, a worker has \`${taken}\`, so the key only becomes dirty.`,
            zh: `第 ${step} 步时 \`${taken}\` 正在处理中，所以只是被标记为 dirty。`,
          },
          variant === "done"
            ? {
                en: `It joins the end of the list with \`done\`, at step ${done! + 1}.`,
                zh: `到第 ${done! + 1} 步调用 \`done\`，它才排到列表末尾。`,
              }
            : {
                en: "It stays out of the list until that worker calls `done`.",
                zh: "在这个 worker 调用 `done` 之前，它不会进列表。",
              },
          merged.length > 0 && {
            en: `The repeated adds of ${names.en} are merged.`,
            zh: `${names.zh} 的重复 add 被合并了。`,
          },
        ),
      ),
      ...mistakes.flatMap(([list, why]) => (list ? option(list, why) : [])),
    ].filter(({ value }, index, all) => all.findIndex((one) => one.value === value) === index);
    if (options.length < 4) return undefined;

    return {
      given: [
        {
          caption: { en: "All calls to a new work queue", zh: "一个新建的工作队列收到的全部调用" },
          columns: [
            { en: "Step", zh: "顺序" },
            { en: "Call", zh: "调用" },
          ],
          rows: calls.map(({ method, key }, index) => [
            `${index + 1}`,
            method === "get"
              ? { en: `\`get()\` returns \`${key}\``, zh: `\`get()\` 返回 \`${key}\`` }
              : `\`${method}(${key})\``,
          ]),
        },
      ],
      prompt: {
        en: "Idle workers now call `get` until it blocks. Which keys do they get, in order?",
        zh: "现在空闲的 worker 不断调用 `get`，直到阻塞为止。它们依次拿到哪些 key？",
      },
      answer: String(right),
      options: options.slice(0, 4),
    };
  },
});
