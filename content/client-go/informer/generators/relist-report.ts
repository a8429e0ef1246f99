import { DeltaFIFO } from "@/labs/informer/solution/delta_fifo";
import { Cache } from "@/labs/informer/solution/indexer";
import { processDeltas } from "@/labs/informer/solution/process_deltas";
import { generator, offerCombinations, shuffled } from "@/lib/contract/generator";

interface Situation {
  readonly isStored: boolean;
  readonly queued?: "Added" | "Updated" | "Deleted" | undefined;
  readonly isListed: boolean;
}

interface Pod extends Situation {
  readonly name: string;
}

type Calls = Record<"onAdd" | "onUpdate" | "onDelete", string[]>;

const apps = ["api", "cache", "db", "web"];

const situations: Situation[] = [
  { isStored: true, isListed: true },
  { isStored: true, isListed: false },
  { isStored: false, isListed: true },
  { isStored: false, queued: "Added", isListed: true },
  { isStored: false, queued: "Added", isListed: false },
  { isStored: true, queued: "Updated", isListed: true },
  { isStored: true, queued: "Updated", isListed: false },
  { isStored: true, queued: "Deleted", isListed: true },
];

/** Gives the reference a new list, and returns the pods for which it calls each handler. */
async function relist(pods: readonly Pod[]): Promise<Calls> {
  const keyFunc = (name: string) => name;
  const store = new Cache(keyFunc);
  const queue = new DeltaFIFO({ keyFunc, knownObjects: store });
  for (const { name, isStored, queued } of pods) {
    if (isStored) store.add(name);
    if (queued === "Added") queue.add(name);
    if (queued === "Updated") queue.update(name);
    if (queued === "Deleted") queue.delete(name);
  }
  queue.replace(
    pods.filter(({ isListed }) => isListed).map(({ name }) => name),
    "",
  );
  queue.close();

  const calls: Calls = { onAdd: [], onUpdate: [], onDelete: [] };
  const handler = {
    onAdd: (name: string) => void calls.onAdd.push(name),
    onUpdate: (name: string) => void calls.onUpdate.push(name),
    onDelete: (gone: string | { key: string }) =>
      void calls.onDelete.push(typeof gone === "string" ? gone : gone.key),
  };
  while (await queue.pop((deltas) => processDeltas(handler, store, deltas, false)));
  return calls;
}

function countCalls({ onAdd, onUpdate, onDelete }: Calls): [number, number, number] {
  return [onAdd.length, onUpdate.length, onDelete.length];
}

export default generator({
  title: { en: "What a relist reports", zh: "重新 list 之后会通知什么" },
  section: "delta-rules",
  async draw(random) {
    // Each situation has several pods. With one each, only a few counts would ever be right.
    const groups = shuffled(random, situations)
      .slice(0, apps.length)
      .map((situation, index) => ({ ...situation, app: apps[index]!, size: random.int(1, 6) }));
    const pods = groups.flatMap(({ app, size, ...situation }) =>
      Array.from({ length: size }, (_, index): Pod => ({ ...situation, name: `${app}-${index}` })),
    );
    const calls = await relist(pods);
    const right = countCalls(calls);
    const [adds, updates, deletes] = right;
    const count = (matches: (pod: Situation) => boolean) => pods.filter(matches).length;
    const newKeys = count(
      (pod) => pod.isListed && (pod.queued === "Deleted" || (!pod.isStored && !pod.queued)),
    );
    const addedTwice = count((pod) => pod.isListed && pod.queued === "Added");
    const withoutQueued = await relist(pods.map((pod) => ({ ...pod, queued: undefined })));
    const story = Object.entries(calls).flatMap(([handler, keys]) =>
      apps.flatMap((app) => {
        const { length } = keys.filter((key) => key.startsWith(app));
        return length > 0 ? `${length} × \`${handler}(${app})\`` : [];
      }),
    );

    const choices = offerCombinations(
      random,
      (counts) => `${counts[0]} \`onAdd\`, ${counts[1]} \`onUpdate\`, ${counts[2]} \`onDelete\``,
      [
        right,
        {
          en: `Each pod's queued delta comes first, and then its \`Replaced\` delta or its tombstone. By handler, the calls are ${story.join(", ")}.`,
          zh: `每个 Pod 先处理已排队的 delta，再处理 \`Replaced\` 或墓碑。按处理函数列出，就是 ${story.join("、")}。`,
        },
      ],
      [
        [
          [adds, updates, deletes - count((pod) => !pod.isListed && !pod.isStored)],
          {
            en: "That compares the list only with the store. A key that is queued but not listed needs a tombstone too.",
            zh: "这是只拿列表和本地缓存比较。还在排队、却不在列表里的 key 同样需要墓碑。",
          },
        ],
        [
          [adds, updates, deletes - count((pod) => !pod.isListed)],
          {
            en: "That reports no deletion for a pod that the list lacks, so it would stay in the store forever.",
            zh: "这是没有为列表里缺少的 Pod 通知删除，它会永远留在本地缓存里。",
          },
        ],
        [
          [adds, updates, deletes + count((pod) => !pod.isListed && pod.isStored && !!pod.queued)],
          {
            en: "That reports two deletions for a key that is both queued and stored. It gets one tombstone.",
            zh: "这是给既在排队、又在本地缓存里的 key 通知了两次删除。它只有一个墓碑。",
          },
        ],
        [
          countCalls(withoutQueued),
          {
            en: "That drops the queued deltas. The list's deltas are appended to them, and all are processed.",
            zh: "这是丢掉了已排队的 delta。列表产生的 delta 追加在它们后面，每一个都会处理。",
          },
        ],
        [
          [adds - newKeys, updates + newKeys, deletes],
          {
            en: "That treats every listed pod as an update. It is an add if the store lacks the key at that moment.",
            zh: "这是把列表里的 Pod 都当成更新。处理时本地缓存里没有这个 key，就算新增。",
          },
        ],
        [
          [adds + addedTwice, updates - addedTwice, deletes],
          {
            en: "That adds a pod twice. Its queued delta has put it into the store by then, so the list causes an update.",
            zh: "这是把同一个 Pod 新增了两次。排队的 delta 已经先把它写入本地缓存，所以列表带来的是更新。",
          },
        ],
      ],
    );
    if (!choices) return undefined;

    const yesOrNo = (isSo: boolean) => (isSo ? { en: "yes", zh: "有" } : { en: "no", zh: "没有" });

    return {
      given: [
        {
          en: "After a 410, an informer gets a new list while older deltas still wait in its DeltaFIFO. Every listed pod has a version that the informer has not seen.",
          zh: "收到 410 之后，Informer 拿到了新列表，此时 DeltaFIFO 里还有之前的 delta 没处理。列表里每个 Pod 的版本，Informer 都没见过。",
        },
        {
          caption: {
            en: "Each pod of an app, when the list arrives",
            zh: "列表到达时，各应用每个 Pod 的情况",
          },
          columns: [
            { en: "App", zh: "应用" },
            { en: "Pods", zh: "Pod 数" },
            { en: "In the store", zh: "本地缓存里" },
            { en: "Queued delta", zh: "排队的 delta" },
            { en: "In the list", zh: "列表里" },
          ],
          rows: groups.map(({ app, size, isStored, queued, isListed }) => [
            `\`${app}\``,
            `${size}`,
            yesOrNo(isStored),
            queued ?? { en: "none", zh: "无" },
            yesOrNo(isListed),
          ]),
        },
      ],
      prompt: {
        en: "The informer now processes its whole queue. How many calls does each handler get?",
        zh: "Informer 随后处理完整个队列。各个处理函数分别被调用几次？",
      },
      ...choices,
    };
  },
});
