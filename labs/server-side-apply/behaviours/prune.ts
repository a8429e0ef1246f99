import { configMap, webApp, type Manifest } from "../play/objects";
import type { Rig } from "../play/rig";
import { appLabel, fieldManager, idOf, pruneAnnotation } from "../starter/gitops";
import { chaos } from "./chaos";
import { expectInventory, expectObjects, newRig, runSync, syncs } from "./scene";
import type { Builder, Context } from "./student";

const kept = configMap("kept");
const old = configMap("old");
const fresh = configMap("new");

/** A cluster in which the app has synced these manifests. */
export async function synced(t: Context, manifests: readonly Manifest[]): Promise<Rig> {
  const rig = newRig(t);
  await syncs(t, rig, manifests);
  return rig;
}

/** The app blog applies the ConfigMap `old`. */
function takeOver({ store }: Rig): void {
  store.apply(fieldManager, configMap("old", { labels: { [appLabel]: "blog" } }), true);
}

/** Somebody sets the prune annotation of a live object. */
export function annotate({ store }: Rig, object: Manifest, value: string): void {
  store.edit("kubectl-annotate", idOf(object), ({ metadata }) => {
    metadata.annotations = { [pruneAnnotation]: value };
  });
}

export function pruneTests(lab: Builder): void {
  lab.test(
    "prune.inventory",
    { en: "The inventory lists the repository's objects", zh: "对象名录列出仓库里的对象" },
    async (t) => {
      const rig = await synced(t, [kept]);
      await syncs(t, rig, [kept, fresh]);
      expectInventory(
        t,
        rig,
        { en: "A commit adds a second manifest.", zh: "一次提交加入了第二份清单。" },
        [kept, fresh],
      );
    },
  );

  lab.test(
    "prune.deletes",
    { en: "An object that leaves the repository is deleted", zh: "从仓库移除的对象会被删除" },
    async (t) => {
      const namesakes = [configMap("kept", { namespace: "test" }), webApp({}, { name: "kept" })];
      const rig = await synced(t, [kept, ...namesakes]);
      await syncs(t, rig, [kept]);
      const story = {
        en: "A commit removes two of three objects with the same name.",
        zh: "三个同名对象中，有两个被一次提交移除。",
      };
      expectObjects(t, rig, story, [kept]);
      expectInventory(t, rig, story, [kept]);
      await syncs(t, rig, []);
      const empty = {
        en: "A commit removes the last manifest.",
        zh: "一次提交移除了最后一份清单。",
      };
      expectObjects(t, rig, empty, []);
      expectInventory(t, rig, empty, []);
    },
  );

  lab.test(
    "prune.gone",
    { en: "An object that is already gone is no error", zh: "对象已经不在，不算错误" },
    async (t) => {
      for (const moment of ["GET", "DELETE"]) {
        const rig = await synced(t, [old, fresh]);
        rig.intercept = ({ verb, id }) => {
          if (verb === moment && id === idOf(old)) rig.store.delete(id);
        };
        await syncs(t, rig, []);
        const story = {
          en: `Somebody deletes one of two stale objects just before your ${moment}.`,
          zh: `就在你的 ${moment} 到达之前，有人删除了两个过期对象中的一个。`,
        };
        expectObjects(t, rig, story, []);
        expectInventory(t, rig, story, []);
      }
    },
  );

  lab.test(
    "prune.foreign",
    { en: "An object that is no longer the app's stays", zh: "已不属于本应用的对象要保留" },
    async (t) => {
      const rig = await synced(t, [old, kept, fresh]);
      takeOver(rig);
      rig.store.delete(idOf(kept));
      rig.store.put("kubectl-create", kept);
      await syncs(t, rig, []);
      const story = {
        en: "Of three stale objects, one has moved to the app blog, and one was created again by hand.",
        zh: "三个过期对象中，一个已转给应用 blog，一个被人手动重建。",
      };
      expectObjects(t, rig, story, [old, kept]);
      expectInventory(t, rig, story, []);
    },
  );

  lab.test(
    "prune.disabled",
    { en: "An annotation protects an object", zh: "注解可以保护对象" },
    async (t) => {
      const rig = await synced(t, [kept, old]);
      annotate(rig, kept, "disabled");
      annotate(rig, old, "enabled");
      await syncs(t, rig, []);
      const story = {
        en: "Pruning is disabled for one stale object, and enabled for the other.",
        zh: "一个过期对象禁止清理，另一个允许清理。",
      };
      expectObjects(t, rig, story, [kept]);
      expectInventory(t, rig, story, []);
    },
  );

  lab.test(
    "prune.race",
    { en: "An object that moves at the last moment stays", zh: "最后一刻被转走的对象也要保留" },
    async (t) => {
      const rig = await synced(t, [old]);
      rig.intercept = ({ verb }) => (verb === "DELETE" ? takeOver(rig) : undefined);
      await runSync(t, rig, []);
      await syncs(t, rig, []);
      expectObjects(
        t,
        rig,
        {
          en: "The app blog takes the object just before your DELETE.",
          zh: "就在你的 DELETE 到达之前，应用 blog 接管了这个对象。",
        },
        [old],
      );
    },
  );

  lab.test(
    "prune.busy",
    { en: "A conflict doesn't make the app forget an object", zh: "冲突不会让应用忘掉对象" },
    async (t) => {
      const rig = await synced(t, [old]);
      rig.intercept = ({ verb }) => (verb === "DELETE" ? annotate(rig, old, "enabled") : undefined);
      await runSync(t, rig, []);
      await syncs(t, rig, []);
      expectObjects(
        t,
        rig,
        {
          en: "A harmless change precedes your first DELETE, and another sync follows.",
          zh: "你的第一次 DELETE 之前发生了一次无关紧要的修改，之后又同步了一次。",
        },
        [],
      );
    },
  );

  lab.test(
    "prune.rename",
    { en: "Nothing is pruned until the replacement exists", zh: "替代者就位之前不清理任何对象" },
    async (t) => {
      const rig = await synced(t, [old]);
      rig.intercept = ({ id }) => (id === idOf(fresh) ? "refused" : undefined);
      await runSync(t, rig, [fresh]);
      rig.intercept = () => {};
      await syncs(t, rig, [fresh]);
      expectObjects(
        t,
        rig,
        {
          en: "A commit renames an object, and only the second sync can apply it.",
          zh: "一次提交给对象改了名，直到第二次同步才 apply 成功。",
        },
        [fresh],
      );
    },
  );

  lab.test(
    "prune.crash",
    { en: "A crash after an apply leaks nothing", zh: "apply 之后崩溃也不会遗留对象" },
    async (t) => {
      const rig = await synced(t, [old]);
      rig.intercept = ({ id }) => (id === idOf(fresh) ? "crash" : undefined);
      await runSync(t, rig, [fresh]);
      rig.intercept = () => {};
      await syncs(t, rig, []);
      expectObjects(
        t,
        rig,
        {
          en: "The controller crashes just after it has created an object. Before it restarts, the repository is emptied.",
          zh: "控制器刚创建完一个对象就崩溃了。它重启之前，仓库被清空。",
        },
        [],
      );
    },
  );

  lab.test("prune.any-failure", { en: "Any request may fail", zh: "任何请求都可能失败" }, (t) =>
    t.failEachCall(
      async (calls) => {
        const rig = await synced(t, [old]);
        rig.intercept = ({ verb, id }) => calls.next(`${verb} ${id}`);
        const outcome = await runSync(t, rig, [fresh]);
        t.expect(outcome, {
          en: "A sync replaces one object with another. It should reject if one of its requests fails, and resolve otherwise. The outcome of `sync` differs",
          zh: "一次同步用一个对象替换另一个。只要有请求失败，它就应当 reject，否则应当 resolve。`sync` 的结果与预期不符",
        }).toBe(calls.failed ? "rejected" : "resolved");
        rig.intercept = () => {};
        await syncs(t, rig, []);
        expectObjects(
          t,
          rig,
          {
            en: "A sync replaced one object with another, and one of its requests may have failed. The repository is then emptied, and a second sync should delete both objects.",
            zh: "一次同步用一个对象替换了另一个，其中可能有一个请求失败。随后仓库被清空，第二次同步应当把两个对象都删除。",
          },
          [],
        );
      },
      { lostResponses: /^(APPLY|DELETE|WRITE)/ },
    ),
  );

  lab.test(
    "prune.random",
    { en: "Random commits, failures and crashes", zh: "随机的提交、失败和崩溃" },
    (t) => t.seeds(2, (seed) => chaos(t, seed)),
  );
}
