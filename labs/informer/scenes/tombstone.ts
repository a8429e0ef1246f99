import { scene, type Item } from "@/lib/contract/scene";
import { pod } from "@/labs/world/pod-watch/pods";
import { isDeletedFinalStateUnknown, metaNamespaceKeyFunc, type Pod } from "@reconcile/api";
import { DeltaFIFO } from "../solution/delta_fifo";
import { Cache } from "../solution/indexer";
import { processDeltas } from "../solution/process_deltas";
import { nameOf, stored } from "./shared/server";

export default scene({
  layout: ["list store handler"],
  places: {
    list: { kind: "set", label: { en: "The new list", zh: "新的列表" } },
    store: { kind: "store", label: { en: "Your store", zh: "你的本地缓存" } },
    handler: { kind: "process", label: { en: "Your code", zh: "你的代码" } },
  },
  links: ["list > store", "store > handler"],
  controls: {
    relist: {
      label: { en: "With a new list", zh: "拿到新列表后" },
      options: [
        { value: "add", label: { en: "only add", zh: "只添加" } },
        { value: "compare", label: { en: "compare", zh: "与本地缓存比较" } },
      ],
    },
  },
  async run({ show }, { relist }) {
    const store = new Cache<Pod>(metaNamespaceKeyFunc);
    for (const name of ["api", "web", "db"]) store.add(pod(name, 102));
    // A queue that cannot see the store has nothing to compare a list with.
    const queue = new DeltaFIFO<Pod>({
      keyFunc: metaNamespaceKeyFunc,
      ...(relist === "compare" && { knownObjects: store }),
    });
    const tombstones: string[] = [];
    const handler = {
      onAdd() {},
      onUpdate() {},
      onDelete: (old: unknown) =>
        void (isDeletedFinalStateUnknown(old) && tombstones.push(nameOf(old.key))),
    };
    const pop = () => queue.pop((deltas) => processDeltas(handler, store, deltas, false));
    const listed = ["api", "db"];
    const marked = (tone: "warn" | "fail"): Item[] =>
      stored(store).map((label) => ({ label, tone: listed.includes(label) ? "ok" : tone }));

    show(
      {
        en: "You were cut off while `web` was deleted, so your store still has it.",
        zh: "`web` 被删除时你正好断线，所以本地缓存里还有它。",
      },
      { store: stored(store) },
    );

    queue.replace(
      listed.map((name) => pod(name, 250)),
      "250",
    );
    queue.close();
    show(
      {
        en: "You list again. A list has only what exists, so it does not mention `web`.",
        zh: "你重新 list。列表里只有现存的对象，根本不会提到 `web`。",
      },
      { list: listed },
    );

    for (const _name of listed) await pop();
    show(
      {
        en: "Each pod of the list replaces its copy in the store.",
        zh: "列表中的每个 Pod 都会覆盖本地缓存里的旧副本。",
      },
      {
        store: stored(store).map((label) => ({
          label,
          tone: listed.includes(label) ? "ok" : undefined,
        })),
      },
      { send: [{ from: "list", to: "store", label: listed.join(", ") }] },
    );

    const before = marked("warn");
    if (await pop()) {
      show(
        {
          en: "The store has a key that the list lacks, so that pod must have been deleted.",
          zh: "有一个 key 在本地缓存里，却不在列表里，说明这个 Pod 已被删除。",
        },
        { store: before },
      );
      show(
        {
          en: "The list lacks `web`, so it leaves the store. Your code gets a tombstone: the key, and the last state that you saw.",
          zh: "列表里没有 `web`，于是把它移出本地缓存。你的代码收到一个墓碑，里面是 key 和最后见到的状态。",
        },
        {
          store: marked("warn"),
          handler: {
            items: tombstones.map((id) => ({ id, label: `† ${id}`, tone: "faded" })),
            note: "onDelete",
          },
        },
      );
    } else {
      show(
        {
          en: "The list does not mention `web`. It stays in the store, and your code never hears of its deletion.",
          zh: "列表没有提到 `web`。它留在本地缓存里，你的代码永远不知道它已被删除。",
        },
        { store: marked("fail") },
      );
    }

    return { pods: stored(store), tombstones };
  },
});
