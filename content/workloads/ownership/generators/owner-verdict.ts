import {
  directApi,
  referencesOf,
  referenceTo,
  Store,
  uidOf,
} from "@/labs/ownership/public/generators";
import { collect } from "@/labs/ownership/solution/collect";
import { OwnerGraph } from "@/labs/ownership/solution/graph";
import { generator, sentences, shuffled } from "@/lib/contract/generator";
import type { Text } from "@/lib/contract/text";

/** The owners that keep the ConfigMap. */
const variants = ["none", "first", "second", "both"] as const;

const fates = ["exists", "gone", "replaced", "held", "waiting"] as const;
type Fate = (typeof fates)[number];

const reasons: Readonly<Record<Fate, (name: string) => Text>> = {
  exists: (name) => ({
    en: `\`${name}\` exists with the right UID, so it keeps the ConfigMap.`,
    zh: `\`${name}\` 存在且 UID 一致，能保住这个 ConfigMap。`,
  }),
  gone: (name) => ({ en: `\`${name}\` is gone.`, zh: `\`${name}\` 已经消失。` }),
  replaced: (name) => ({
    en: `The \`${name}\` on the server has another UID, so the owner is gone.`,
    zh: `服务端的 \`${name}\` 是另一个 UID，所以原来的属主已经消失。`,
  }),
  held: (name) => ({
    en: `\`${name}\` is terminating, but still exists, so it keeps the ConfigMap.`,
    zh: `\`${name}\` 正在删除，但仍然存在，能保住这个 ConfigMap。`,
  }),
  waiting: (name) => ({
    en: `\`${name}\` is being deleted in the foreground, so it counts as gone.`,
    zh: `\`${name}\` 正以前台方式删除，按已消失处理。`,
  }),
};

const stays: Text = { en: "Its reference stays.", zh: "指向它的引用会保留。" };
const goes: Text = { en: "It cannot keep the ConfigMap.", zh: "它保不住这个 ConfigMap。" };

/** Changes an owner on the server, and describes the response to a read of its name. */
function bringAbout(store: Store, at: string, fate: Fate): Text {
  if (fate === "held") store.patch(at, { finalizers: ["example.com/backup"] });
  if (fate !== "exists")
    store.delete(at, { propagationPolicy: fate === "waiting" ? "Foreground" : "Background" });
  if (fate === "replaced") store.create(at);
  const live = store.find(at);
  if (!live) return { en: "NotFound", zh: "NotFound" };
  const uid = `\`${uidOf(live)}\``;
  const finalizer = live.metadata?.finalizers?.[0];
  if (!finalizer) return { en: uid, zh: uid };
  return {
    en: `${uid}, terminating, with the finalizer \`${finalizer}\``,
    zh: `${uid}，正在删除，带有 finalizer \`${finalizer}\``,
  };
}

export default generator({
  title: { en: "The garbage collector's decision", zh: "垃圾回收器的决定" },
  section: "policies",
  variants,
  async draw(random, variant) {
    const store = new Store();
    const [first = "", second = ""] = shuffled(random, ["shop", "blog", "wiki", "chat"]);
    const drawn = shuffled(random, fates);
    const owners = [first, second].map((name, i) => ({
      name,
      fate: drawn[i]!,
      reference: referenceTo(store.create(`Deployment/${name}`)),
    }));
    const references = owners.map(({ reference }) => reference);
    const settings = store.create("ConfigMap/settings", references);
    const rows = owners.map(({ name, fate, reference }) => [
      `\`${name}\``,
      `\`${reference.uid}\``,
      bringAbout(store, `Deployment/${name}`, fate),
    ]);
    await collect(settings, new OwnerGraph(), directApi(store));
    const kept = referencesOf(store.find("ConfigMap/settings") ?? {}).map(({ name }) => name);
    if (variant !== variants[Number(kept.includes(first)) + 2 * Number(kept.includes(second))])
      return undefined;

    /** A wrong option is explained by the owners that it misjudges, and the right one by both. */
    function explain(keepers: readonly string[]): Text {
      const misjudged = owners.filter(({ name }) => keepers.includes(name) !== kept.includes(name));
      if (misjudged.length === 0)
        return sentences(...owners.map(({ name, fate }) => reasons[fate](name)));

      const consequence = (name: string) => (kept.includes(name) ? stays : goes);
      return sentences(
        ...misjudged.flatMap(({ name, fate }) => [reasons[fate](name), consequence(name)]),
      );
    }
    const keepsOnly = (name: string, other: string) => ({
      value: name,
      text: {
        en: `It keeps the ConfigMap, and removes the reference to \`${other}\``,
        zh: `保留 ConfigMap，移除指向 \`${other}\` 的引用`,
      },
      reason: explain([name]),
    });

    return {
      given: [
        {
          caption: {
            en: "The owner references of a ConfigMap, and the server's response for each name",
            zh: "一个 ConfigMap 的属主引用，以及按名字向服务端查询的结果",
          },
          columns: [
            { en: "Owner", zh: "属主" },
            { en: "UID in the reference", zh: "引用里的 UID" },
            { en: "On the server", zh: "服务端" },
          ],
          rows,
        },
      ],
      prompt: { en: "What does the garbage collector do?", zh: "垃圾回收器会怎么做？" },
      answer: kept.join() || "deleted",
      keepOrder: true,
      options: [
        {
          value: `${first},${second}`,
          text: { en: "Nothing", zh: "什么也不做" },
          reason: explain([first, second]),
        },
        keepsOnly(first, second),
        keepsOnly(second, first),
        {
          value: "deleted",
          text: { en: "It deletes the ConfigMap", zh: "删除 ConfigMap" },
          reason: explain([]),
        },
      ],
    };
  },
});
