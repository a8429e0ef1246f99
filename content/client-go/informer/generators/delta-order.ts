import { DeltaFIFO } from "@/labs/informer/solution/delta_fifo";
import { generator, numbered, offerOutcomes } from "@/lib/contract/generator";

interface Change {
  readonly key: string;
  readonly version: number;
}

/** Pops once between the two lists of changes, and returns the changes that later pops deliver. */
async function popRest(before: readonly Change[], after: readonly Change[]): Promise<Change[]> {
  const queue = new DeltaFIFO<Change>({ keyFunc: ({ key }) => key });
  for (const change of before) queue.update(change);
  await queue.pop(() => {});
  for (const change of after) queue.update(change);
  queue.close();

  const rest: Change[] = [];
  while (
    await queue.pop((deltas) => void rest.push(...deltas.map(({ object }) => object as Change)))
  );
  return rest;
}

export default generator({
  title: { en: "The order in which DeltaFIFO delivers changes", zh: "DeltaFIFO 交付变化的顺序" },
  section: "delta-rules",
  async draw(random) {
    const start = random.int(11, 80);
    const changes = Array.from({ length: 7 }, (_, index): Change => ({
      key: random.pick(["web", "db", "api"]),
      version: start + index,
    }));
    const before = changes.slice(0, random.int(3, 4));
    const after = changes.slice(before.length);
    const right = await popRest(before, after);

    const keys = changes.map(({ key }) => key);
    const sortedBy = (rank: (change: Change) => number) =>
      right.toSorted((a, b) => rank(a) - rank(b));

    const choices = offerOutcomes(
      random,
      (order) => order.map(({ version }) => version).join(", "),
      [
        right,
        {
          en: `The first pop takes \`${keys[0]}\` with all its deltas so far. A key that is not queued joins at the end, and a queued key keeps its place and collects its deltas.`,
          zh: `第一次 pop 取走 \`${keys[0]}\` 和它当时的全部 delta。不在队列里的 key 排到末尾；已在队列里的 key 位置不变，delta 追加在它名下。`,
        },
      ],
      [
        [
          sortedBy(({ version }) => version),
          {
            en: "That is the order of arrival. DeltaFIFO delivers all deltas of one key together.",
            zh: "这是到达的顺序。DeltaFIFO 会把同一个 key 的 delta 一起交付。",
          },
        ],
        [
          sortedBy(({ key }) => keys.lastIndexOf(key)),
          {
            en: "That moves a key to the end with each change. A queued key keeps its place.",
            zh: "这是每次变化都把 key 挪到末尾。已在排队的 key 位置不变。",
          },
        ],
        [
          sortedBy(({ key }) => keys.indexOf(key)),
          {
            en: "That gives the popped key its old place back. It has left the queue, and joins again at the end.",
            zh: "这是让取走的 key 回到原位。它已经出队，再入队要排到末尾。",
          },
        ],
        [
          right.filter(({ key }, index) => right[index + 1]?.key !== key),
          {
            en: "That keeps only each key's newest change. Unlike a work queue, DeltaFIFO keeps every update.",
            zh: "这是每个 key 只留最新的变化。DeltaFIFO 和工作队列不同，每次更新都会保留。",
          },
        ],
      ],
    );
    if (!choices) return undefined;

    const rowOf = ({ key, version }: Change) => [
      { en: `\`${key}\` is updated to version ${version}`, zh: `\`${key}\` 更新到版本 ${version}` },
    ];

    return {
      given: [
        numbered({
          caption: {
            en: "An informer's DeltaFIFO, which is empty at first",
            zh: "一个 Informer 的 DeltaFIFO，起初是空的",
          },
          columns: [{ en: "What happens", zh: "发生了什么" }],
          rows: [
            ...before.map(rowOf),
            [
              {
                en: "The loop pops once, and processes the result",
                zh: "循环 pop 一次，并处理完取出的内容",
              },
            ],
            ...after.map(rowOf),
          ],
        }),
      ],
      prompt: {
        en: "The loop now pops until the queue is empty. Which versions do these pops write to the store, in order?",
        zh: "现在循环不断 pop，直到队列为空。这几次 pop 依次把哪些版本写入本地缓存？",
      },
      ...choices,
    };
  },
});
