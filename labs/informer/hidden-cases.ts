import { metaNamespaceKeyFunc, type Pod } from "@reconcile/api";
import { pod, show, showAll } from "@/labs/world/pod-watch/pods";
import { hiddenCase } from "@/labs/world/testing/hidden-case";
import { delta, listening, processing } from "./behaviours/handlers";
import { QueueScene } from "./behaviours/queue-scene";
import type { Builder } from "./behaviours/student";

/** The visible rules of the stages after the Reflector, with other names and numbers. */
export function hiddenCases(lab: Builder): void {
  hiddenCase(
    lab,
    "deltas",
    { en: "Other changes are grouped by key", zh: "其他变化同样按 key 归组" },
    async (t, same) => {
      const scene = new QueueScene(t);
      scene.queue.update(pod("mail", 71));
      scene.queue.add(pod("cart", 72));
      scene.queue.update(pod("mail", 73));
      same(await scene.popAll(), [["Updated mail@71", "Updated mail@73"], ["Added cart@72"]]);
    },
  );

  hiddenCase(
    lab,
    "deletions",
    { en: "Other deletions are merged or dropped", zh: "其他删除同样会被合并或丢弃" },
    async (t, same) => {
      const scene = new QueueScene(t, [pod("cart", 71)]);
      scene.queue.delete(pod("wiki", 72));
      scene.queue.delete({ key: "default/cart", obj: pod("cart", 71) });
      scene.queue.delete(pod("cart", 74));
      same(await scene.popAll(), [["Deleted cart@74"]]);
    },
  );

  hiddenCase(
    lab,
    "tombstones",
    { en: "Another list reveals other deletions", zh: "换一份 list，同样能发现其中缺少的对象" },
    async (t, same) => {
      const scene = new QueueScene(t, [pod("cart", 71), pod("mail", 72), pod("wiki", 73)]);
      scene.queue.update(pod("mail", 75));
      scene.queue.replace([pod("wiki", 78)], "79");
      const popped = await scene.popAll();
      same(popped.flat().sort(), [
        "Deleted tombstone of cart@71",
        "Deleted tombstone of mail@75",
        "Replaced wiki@78",
        "Updated mail@75",
      ]);
    },
  );

  hiddenCase(
    lab,
    "store",
    { en: "The store keeps and deletes other objects", zh: "本地缓存同样能保存和删除其他对象" },
    (t, same) => {
      const store = new t.student.indexer.Cache<Pod>(metaNamespaceKeyFunc);
      store.add(pod("cart", 71));
      store.add(pod("mail", 72));
      store.update(pod("cart", 74));
      store.delete({ key: "default/mail", obj: pod("mail", 72) });
      same(showAll(store.list()), ["cart@74"]);
    },
  );

  hiddenCase(
    lab,
    "process-deltas",
    {
      en: "Other deltas reach the store before the handler",
      zh: "其他 delta 同样先写入本地缓存，再通知处理函数",
    },
    (t, same) => {
      const calls = processing(t, [
        delta("Updated", pod("mail", 81)),
        delta("Replaced", pod("mail", 86)),
      ]);
      same(calls, [
        "add mail@81; the store has mail@81, web@1",
        "update mail@81 to mail@86; the store has mail@86, web@1",
      ]);
    },
  );

  hiddenCase(
    lab,
    "handlers",
    {
      en: "Other deltas and notifications reach the handler in order",
      zh: "其他 delta 和通知同样按顺序到达处理函数",
    },
    async (t, same) => {
      same(
        processing(t, [
          delta("Replaced", pod("cart", 71)),
          delta("Added", pod("cart", 74)),
          { type: "Deleted", object: pod("cart", 78) },
        ]).map((line) => line.split(";")[0]),
        ["add cart@71", "update cart@71 to cart@74", "delete cart@78"],
      );

      const { sim, order, listener } = listening(t, 370);
      listener.add({ type: "add", newObj: pod("mail", 81), isInInitialList: true });
      listener.add({ type: "delete", oldObj: pod("mail", 85) });
      await sim.advance(300);
      const syncedEarly = listener.hasSynced();
      await sim.advance(500);
      same(
        { order, synced: [syncedEarly, listener.hasSynced()] },
        {
          order: [
            "begins add mail@81 (initial)",
            "ends add mail@81 (initial)",
            "begins delete mail@85",
            "ends delete mail@85",
          ],
          synced: [false, true],
        },
      );
    },
  );

  hiddenCase(
    lab,
    "indexer",
    {
      en: "Other objects are found by key, and by an index that is added later",
      zh: "其他对象能按键查找，也能按后来添加的索引查找",
    },
    (t, same) => {
      const store = new t.student.indexer.Cache<Pod>(metaNamespaceKeyFunc);
      for (const [name, version] of [
        ["cart", 71],
        ["mail", 72],
        ["wiki", 73],
      ] as const)
        store.add(pod(name, version));

      store.addIndexers({ letter: ({ metadata }) => [...(metadata?.name ?? "")] });
      same(
        {
          keys: store.listKeys().sort(),
          byKey: show(store.getByKey("default/mail")),
          byObject: show(store.get(pod("wiki", 1))),
          byIndex: store.byIndex("letter", "i").map(show).sort(),
          indexers: Object.keys(store.getIndexers()),
        },
        {
          keys: ["default/cart", "default/mail", "default/wiki"],
          byKey: "mail@72",
          byObject: "wiki@73",
          byIndex: ["mail@72", "wiki@73"],
          indexers: ["letter"],
        },
      );
    },
  );
}
