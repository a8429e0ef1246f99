import { metaNamespaceKeyFunc, type Pod } from "@reconcile/api";
import { expired, tooManyRequests } from "@/labs/world/pod-watch/api-server";
import { pod, show } from "@/labs/world/pod-watch/pods";
import { hiddenCase } from "@/labs/world/testing/hidden-case";
import { fixedRandom } from "@/labs/world/testing/fakes";
import { delta, listening, processing } from "./behaviours/handlers";
import { Scripted } from "./behaviours/scripted";
import { rounding } from "./behaviours/sequences/backoff";
import type { Builder } from "./behaviours/student";

/** The visible rules of each stage, with other names and numbers. */
export function hiddenCases(lab: Builder): void {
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

  hiddenCase(
    lab,
    "reflector",
    {
      en: "Backoff follows other settings, and the Reflector other events",
      zh: "Backoff 能遵循其他配置，Reflector 能处理其他事件",
    },
    async (t, same) => {
      const backoff = new t.student.backoff.Backoff({
        clock: t.sim().clock,
        random: fixedRandom(0.5),
        duration: 140,
        factor: 3,
        cap: 2_000,
        jitter: 0.4,
        resetInterval: 50_000,
      });
      for (const expected of [168, 504, 1512, 2400]) {
        const delay = backoff.step();
        if (!(Math.abs(delay - expected) <= rounding)) same(delay, expected);
      }

      const it = new Scripted(t, [
        { version: "730" },
        {
          events: [
            { type: "ADDED", object: pod("cart", 734) },
            { type: "DELETED", object: pod("mail", 741) },
            { type: "BOOKMARK", object: pod("", 790) },
          ],
          lasts: 4_300,
        },
      ]);
      await it.sim.advance(5_000);
      same(
        {
          requests: it.requests,
          heard: it.store.take(),
          version: it.reflector.lastSyncResourceVersion(),
        },
        {
          requests: ['0 ms: list from "0"', '0 ms: watch from "730"', '4300 ms: watch from "790"'],
          heard: ["replace [] at 730", "add cart@734", "delete mail@741"],
          version: "790",
        },
      );
    },
  );

  hiddenCase(
    lab,
    "failures",
    {
      en: "The Reflector recovers from another sequence of failures",
      zh: "Reflector 能从另一串故障中恢复",
    },
    async (t, same) => {
      const it = new Scripted(t, [
        { version: "730" },
        { refusal: tooManyRequests },
        {
          events: [
            { type: "MODIFIED", object: pod("cart", 734) },
            { type: "ERROR", object: expired },
          ],
        },
        { refusal: expired },
        { version: "912" },
      ]);
      await it.sim.advance(20_000);
      same(
        it.requests.map((request) => request.split(": ")[1]),
        [
          'list from "0"',
          'watch from "730"',
          'watch from "730"',
          'list from "734"',
          'list from ""',
          'watch from "912"',
        ],
      );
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
}
