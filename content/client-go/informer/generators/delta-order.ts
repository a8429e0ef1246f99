import { DeltaFIFO } from "@/labs/informer/solution/delta_fifo";
import { generator, numbered, offerOutcomes, sentences } from "@/lib/contract/generator";
import type { Text } from "@/lib/contract/text";

interface Change {
  readonly key: string;
  readonly version: number;
}

/** A mistake about the order of the keys. */
interface Mistake {
  readonly apply: (order: readonly Change[]) => Change[];
  readonly reason: Text;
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
  // Informers have not used this order by default since client-go 0.33.
  proposed: false,
  // Two of the wrong options have fewer versions than the key, or more.
  variants: ["fewer", "more"],
  async draw(random, variant) {
    const start = random.int(11, 80);
    const changes = Array.from({ length: 7 }, (_, index): Change => ({
      key: random.pick(["web", "db", "api"]),
      version: start + index,
    }));
    const before = changes.slice(0, random.int(3, 4));
    const after = changes.slice(before.length);
    const right = await popRest(before, after);

    const keys = changes.map(({ key }) => key);
    const sortBy = (order: readonly Change[], rank: (change: Change) => number) =>
      order.toSorted((a, b) => rank(a) - rank(b));

    const ofKeys = random.pick<Mistake>([
      {
        apply: (order) => sortBy(order, ({ key }) => keys.lastIndexOf(key)),
        reason: {
          en: "That moves a key to the end with each change. A queued key keeps its place.",
          zh: "这是每次变化都把 key 挪到末尾。已在排队的 key 位置不变。",
        },
      },
      {
        apply: (order) => sortBy(order, ({ key }) => keys.indexOf(key)),
        reason: {
          en: "That gives the popped key its old place back. It has left the queue, and joins again at the end.",
          zh: "这是让取走的 key 回到原位。它已经出队，再入队要排到末尾。",
        },
      },
    ]);
    const leftBehind = before.slice(1).filter(({ key }) => key === keys[0]);
    const placeOf = ({ key }: Change) => right.findIndex((each) => each.key === key);
    const ofDeltas: Record<typeof variant, readonly [Change[], Text]> = {
      fewer: [
        right.filter(({ key }, index) => right[index + 1]?.key !== key),
        {
          en: "That keeps only each key's newest change. Unlike a work queue, DeltaFIFO keeps every update.",
          zh: "这是每个 key 只留最新的变化。DeltaFIFO 和工作队列不同，每次更新都会保留。",
        },
      ],
      more: [
        sortBy([...leftBehind, ...right], placeOf),
        {
          en: "That lets the first pop take only one delta. A pop takes all the deltas of its key.",
          zh: "这是让第一次 pop 只取走一个 delta。pop 会取走这个 key 的全部 delta。",
        },
      ],
    };
    const [wrongDeltas, deltasReason] = ofDeltas[variant];

    // Two mistakes are offered alone and together, so that the key is not the option between them.
    const choices = offerOutcomes(
      random,
      (order: readonly Change[]) => order.map(({ version }) => version).join(", "),
      [
        right,
        {
          en: `The first pop takes \`${keys[0]}\` with all its deltas so far. A key that is not queued joins at the end, and a queued key keeps its place and collects its deltas.`,
          zh: `第一次 pop 取走 \`${keys[0]}\` 和它当时的全部 delta。不在队列里的 key 排到末尾；已在队列里的 key 位置不变，delta 追加在它名下。`,
        },
      ],
      [
        [ofKeys.apply(right), ofKeys.reason],
        [wrongDeltas, deltasReason],
        [
          ofKeys.apply(wrongDeltas),
          sentences(
            { en: "That has two mistakes.", zh: "这里有两处错误。" },
            ofKeys.reason,
            deltasReason,
          ),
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
