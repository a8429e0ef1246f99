import type { Pod } from "@reconcile/api";
import { Informer } from "@/labs/informer/solution/informer";
import { Scene } from "@/labs/world/pod-watch/scene";
import { Storage } from "@/labs/world/pod-watch/storage";
import { drain, generator, sentences, shuffled } from "@/lib/contract/generator";
import type { Text } from "@/lib/contract/text";
import { Simulation } from "@/lib/sim";

type Change = "create" | "update" | "delete";

/** Makes the changes while the reference informer is cut off, and returns the handlers that it calls afterward. */
async function callsAfter(name: string, changes: readonly Change[], keepsHistory: boolean) {
  const sim = new Simulation({ seed: 1, drain });
  const storage = new Storage();
  if (changes[0] !== "create") storage.create(name);
  const calls: string[] = [];
  new Scene(
    sim,
    (world) => {
      const informer = new Informer<Pod>(world);
      informer.addEventHandler({
        onAdd: () => void calls.push("onAdd"),
        onUpdate: () => void calls.push("onUpdate"),
        onDelete: () => void calls.push("onDelete"),
      });
      return informer;
    },
    { storage },
  );
  await sim.advance(2_000);
  calls.length = 0;
  const heal = sim.partition(["informer"], ["apiserver"]);
  for (const change of changes) storage[change](name);
  if (!keepsHistory) storage.compact();
  await sim.advance(6_000);
  heal();
  await sim.advance(20_000);
  return calls;
}

const happenings: Record<Change, Text> = {
  create: { en: "A pod of that name is created", zh: "创建了一个叫这个名字的 Pod" },
  update: { en: "Its labels are changed", zh: "它的标签被修改" },
  delete: { en: "It is deleted", zh: "它被删除" },
};

/** The differences between a new list and the store, by the handler that they call. */
function findings(pod: string): Record<string, Text> {
  return {
    onAdd: {
      en: `The new list has ${pod}, and the store does not.`,
      zh: `新列表里有 ${pod}，本地缓存里没有。`,
    },
    onUpdate: {
      en: `Both the new list and the store have the key of ${pod}, which counts as one update, whatever happened in between.`,
      zh: `新列表和本地缓存里都有 ${pod} 这个 key，不管中间发生过什么，都只算一次更新。`,
    },
    onDelete: {
      en: `The store has ${pod}, and the new list does not, so the handler gets a tombstone.`,
      zh: `本地缓存里有 ${pod}，新列表里没有，所以处理函数会收到一个墓碑。`,
    },
    "": {
      en: `Neither the new list nor the store has ${pod}, so the informer never learns of it.`,
      zh: `新列表和本地缓存里都没有 ${pod}，Informer 根本不知道它存在过。`,
    },
  };
}

export default generator({
  title: { en: "Handler calls after a reconnection", zh: "重连后调用哪些处理函数" },
  section: "tombstone",
  variants: ["lost", "lost", "lost", "kept"],
  async draw(random, variant) {
    const name = random.pick(["web", "db", "api", "cache"]);
    const pod = `\`${name}\``;
    const existed = random.int(0, 1) === 0;
    const changes: Change[] = [];
    for (let count = random.int(2, 4), exists = existed; count > 0; count--) {
      const change: Change = exists ? random.pick(["update", "delete"] as const) : "create";
      changes.push(change);
      exists = change !== "delete";
    }
    const isKept = variant === "kept";
    const watched = await callsAfter(name, changes, true);
    const listed = await callsAfter(name, changes, false);
    const right = isKept ? watched : listed;
    const finding = findings(pod)[String(listed)];

    const option = (calls: readonly string[], reason: Text | undefined) => ({
      value: String(calls),
      text:
        calls.length > 0
          ? calls.map((call) => `\`${call}\``).join(", ")
          : { en: "None", zh: "都不调用" },
      reason: sentences(reason),
    });

    const resumes: Text = {
      en: "The informer resumes its watch from its last version, and the server sends every change that it missed.",
      zh: "Informer 从上次的版本继续 watch，服务端会把错过的每一次变化都补发过来。",
    };
    const relists: Text = {
      en: "The watch fails with 410, so the informer lists again, and compares the list with its store.",
      zh: "watch 收到 410，于是 Informer 重新 list，再拿列表和本地缓存比较。",
    };

    const others = shuffled(random, [[], ["onAdd"], ["onUpdate"], ["onDelete"], watched.slice(1)]);
    const options = [
      option(
        watched,
        isKept
          ? resumes
          : {
              en: "A watch would report that, but the history is gone. A list shows only the final state.",
              zh: "watch 才会这样逐条通知，可历史已经没了，list 只能看到最终状态。",
            },
      ),
      option(
        listed,
        isKept
          ? {
              en: "A new list would give that. But the history is still there, so the informer does not list.",
              zh: "重新 list 才是这个结果。现在历史还在，Informer 用不着 list。",
            }
          : sentences(relists, finding),
      ),
      ...others.map((calls) =>
        option(
          calls,
          isKept
            ? {
                en: `That leaves out some of the ${changes.length} changes, and a watch has no gaps.`,
                zh: `这漏掉了 ${changes.length} 次变化中的一部分，而 watch 不会有遗漏。`,
              }
            : finding,
        ),
      ),
    ].filter(({ value }, index, all) => all.findIndex((one) => one.value === value) === index);

    return {
      given: [
        existed
          ? {
              en: `An informer is cut off from the API server while its store has the pod ${pod}.`,
              zh: `一个 Informer 和 API Server 断开了，此时它的本地缓存里有 Pod ${pod}。`,
            }
          : {
              en: `An informer is cut off from the API server while there is no pod ${pod}.`,
              zh: `一个 Informer 和 API Server 断开了，此时还没有叫 ${pod} 的 Pod。`,
            },
        {
          caption: { en: "While it is cut off", zh: "断开期间" },
          columns: [
            { en: "Step", zh: "顺序" },
            { en: `What happens to ${pod}`, zh: `${pod} 的变化` },
          ],
          rows: changes.map((change, index) => [`${index + 1}`, happenings[change]]),
        },
        isKept
          ? {
              en: "When it reconnects, the server's history still has all these changes.",
              zh: "重新连上时，服务端的历史里还保留着这些变化。",
            }
          : {
              en: "When it reconnects, the server's history no longer has these changes.",
              zh: "重新连上时，服务端的历史里已经没有这些变化了。",
            },
      ],
      prompt: {
        en: `Which handlers are called for ${pod}, in order?`,
        zh: `针对 ${pod}，会依次调用哪些处理函数？`,
      },
      answer: String(right),
      options: options.slice(0, 4),
    };
  },
});
