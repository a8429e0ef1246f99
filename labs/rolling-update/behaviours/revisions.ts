import type { ReplicaSet } from "@reconcile/api";
import { checkReturnType, optionalObjectType } from "@/labs/world/testing/return-type";
import { expectEach, nameCases } from "@/labs/world/testing/expect-each";
import { frozen } from "@/labs/world/testing/given";
import { imageOf } from "../play/rollout";
import { revisionAnnotation } from "../starter/objects";
import { hashLabel } from "../starter/templates";
import { set, template, unchanged, web } from "./scene";
import type { Builder, Context } from "./student";

const running = (image: string, paused = false) =>
  web(3, 1, 0, { template: template(image), paused });
const withMetadata = <T extends { metadata?: object }>(object: T, metadata: object): T => ({
  ...object,
  metadata: { ...object.metadata, ...metadata },
});

function expired(
  t: Context,
  revisionHistoryLimit: number | undefined,
  sets: ReplicaSet[],
): string[] {
  const deployment = frozen(web(3, 1, 0, { revisionHistoryLimit }));
  return unchanged(t, sets, () => t.student.revisions.expiredReplicaSets(deployment, [...sets]))
    .map(imageOf)
    .sort();
}

function throws(call: () => unknown): boolean {
  try {
    call();
    return false;
  } catch {
    return true;
  }
}

export function revisionsTests(lab: Builder): void {
  lab.test(
    "revisions.find",
    {
      en: "The new ReplicaSet is the one with the current template",
      zh: "新 ReplicaSet 是使用当前模板的那一个",
    },
    (t) => {
      const twin = { ...set(3, 0), spec: set(1, 0).spec };
      const find = (image: string, sets: ReplicaSet[]) => {
        const found = unchanged(t, sets, () =>
          t.student.revisions.findNewReplicaSet(running(image), [...sets]),
        );
        checkReturnType(t, "findNewReplicaSet", optionalObjectType, found);
        return found?.metadata?.name;
      };
      t.expect(find("v1", [set(2, 3), set(1, 0)]), {
        en: "findNewReplicaSet should find the ReplicaSet with template v1, ignoring its pod-template-hash label",
        zh: "findNewReplicaSet 应忽略 pod-template-hash 标签，找到模板为 v1 的 ReplicaSet",
      }).toBe("web-v1");
      t.expect(find("v9", [set(1, 3)]), {
        en: "findNewReplicaSet should return undefined for a template that was never used",
        zh: "模板从未用过时，findNewReplicaSet 应返回 undefined",
      }).toBe(undefined);
      t.expect(find("v1", [twin, set(1, 0)]), {
        en: "If two ReplicaSets match, findNewReplicaSet should return the older one",
        zh: "两个 ReplicaSet 都匹配时，findNewReplicaSet 应返回较老的",
      }).toBe("web-v1");
      const labeled = (labels: Record<string, string>) =>
        web(3, 1, 0, { template: template("v1", labels) });
      for (const [labels, expected] of [
        [{ [hashLabel]: "copied" }, "web-v1"],
        [{ track: "canary" }, undefined],
        [{ [`${hashLabel}-note`]: "x" }, undefined],
      ] as const) {
        const deployment = labeled(labels);
        t.expect(
          unchanged(t, deployment, () =>
            t.student.revisions.findNewReplicaSet(deployment, [set(1, 3)]),
          )?.metadata?.name,
          {
            en: `The Deployment's template is v1 plus the labels ${JSON.stringify(labels)}. findNewReplicaSet should ignore only the hash label, in both templates`,
            zh: `Deployment 的模板是 v1 加上标签 ${JSON.stringify(labels)}。findNewReplicaSet 比较时，两边都只应忽略哈希标签`,
          },
        ).toBe(expected);
      }
      t.expect(
        find("v1", [{ ...twin, spec: set(1, 3).spec }, set(1, 0, { revision: 9 }), set(10, 0)]),
        {
          en: "findNewReplicaSet should return the older of two matches, even if it is empty and has the higher revision",
          zh: "两个 ReplicaSet 都匹配时，findNewReplicaSet 应返回较老的那个，即使它没有 Pod、版本号也更大",
        },
      ).toBe("web-v1");
    },
  );
  lab.test("revisions.number", { en: "Revisions only go up", zh: "版本号只增不减" }, (t) => {
    const { revisionFor } = t.student.revisions;
    t.expect(revisionFor({}, []), {
      en: "The first revision should be 1",
      zh: "第一个版本号应为 1",
    }).toBe(1);
    t.expect(revisionFor(frozen(set(2, 0)), frozen([set(10, 3), set(9, 0)])), {
      en: "Rolling back to revision 2 when revisions 9 and 10 exist should renumber it as revision 11",
      zh: "版本 9、10 之后回到版本 2，它的版本号应改为 11",
    }).toBe(11);
    t.expect(revisionFor(frozen(set(7, 3)), []), {
      en: "Revision 7 should keep its number after all older revisions are deleted",
      zh: "旧版本全部删除之后，版本 7 应保持不变",
    }).toBe(7);
    for (const [own, expected] of [
      [3, 6],
      [5, 6],
      [6, 6],
      [8, 8],
    ] as const) {
      t.expect(
        revisionFor(set(own, 0), frozen([set(1, 0), set(2, 0, { revision: 5 }), set(4, 3)])),
        {
          en: `revisionFor returned the wrong number for a ReplicaSet with revision ${own}, when the old revisions are 1, 5 and 4`,
          zh: `旧版本号为 1、5、4，新 ReplicaSet 现有的版本号为 ${own}，revisionFor 的结果不对`,
        },
      ).toBe(expected);
    }
  });
  lab.test(
    "revisions.history",
    {
      en: "History beyond the limit is deleted, lowest revision first",
      zh: "超出上限的历史从版本号最小的删起",
    },
    (t) => {
      const sets = [set(1, 0, { revision: 4 }), set(2, 0), set(3, 0)];
      t.expect(expired(t, 1, sets), {
        en: "v1, v2 and v3 have revisions 4, 2 and 3. With a history limit of 1, the two lowest revisions should be deleted",
        zh: "v1、v2、v3 的版本号为 4、2、3。历史上限为 1 时，应删除版本号最小的两个",
      }).toEqual(["v2", "v3"]);
      expectEach(
        t,
        [4, undefined, 0].map((limit) => expired(t, limit, sets).length),
        {
          en: "There are three old ReplicaSets. None should be deleted with a history limit of 4 or no limit set, and all three with a limit of 0",
          zh: "有三个旧 ReplicaSet。历史上限为 4 或未设置时都不应删除，为 0 时应全部删除",
        },
        nameCases([4, "undefined", 0], {
          en: "ReplicaSets deleted with the limit #",
          zh: "上限为 # 时删除的个数",
        }),
      ).toEqual([0, 0, 3]);
      const twelve = Array.from({ length: 12 }, (_, i) => set(12 - i, 0));
      t.expect(expired(t, undefined, twelve), {
        en: "There are 12 old revisions. The default history limit is 10, so the first two should be deleted",
        zh: "有 12 个旧版本。默认的历史上限是 10，应删除最早的两个",
      }).toEqual(["v1", "v2"]);
      t.expect(expired(t, 3, sets), {
        en: "With three old ReplicaSets and a history limit of 3, none should be deleted",
        zh: "有三个旧 ReplicaSet，历史上限为 3，不应删除任何一个",
      }).toEqual([]);
    },
  );
  lab.test(
    "revisions.in-use",
    {
      en: "A ReplicaSet that may still have pods is kept",
      zh: "可能还有 Pod 的 ReplicaSet 要保留",
    },
    (t) => {
      const sets = [
        { ...set(1, 1), status: set(1, 0).status },
        { ...set(2, 0), status: set(2, 1).status },
        withMetadata(set(3, 0), { generation: 2 }),
        set(4, 0),
        set(5, 0),
      ];
      t.expect(expired(t, 1, sets), {
        en: "The history limit is 1. v1 has size 1, v2 still has a pod, v3's status is stale, and v4 and v5 are empty. Only v4 should be deleted",
        zh: "历史上限为 1。v1 的副本数为 1，v2 还有一个 Pod，v3 的 status 已过时，v4、v5 为空。只应删除 v4",
      }).toEqual(["v4"]);
      const going = withMetadata(set(2, 0), { deletionTimestamp: "2026-01-01T00:01:00Z" });
      t.expect(expired(t, 1, [set(1, 0), going]), {
        en: "The history limit is 1, and one of two ReplicaSets is already being deleted. The other should be kept",
        zh: "历史上限为 1，两个 ReplicaSet 里已有一个正在删除，另一个应保留",
      }).toEqual([]);
      t.expect(expired(t, 1, [set(1, 0), going, set(3, 0)]), {
        en: "The history limit is 1. v2 is already being deleted, and v1 and v3 are empty. Only v1 should be deleted",
        zh: "历史上限为 1。v2 正在删除，v1、v3 为空。只应删除 v1",
      }).toEqual(["v1"]);
      t.expect(expired(t, 2, [set(1, 0), set(2, 0), set(3, 2)]), {
        en: "The history limit is 2. v3 still has pods, but it counts toward the limit, so v1 should be deleted",
        zh: "历史上限为 2。v3 还有 Pod，但同样占用名额，所以应删除 v1",
      }).toEqual(["v1"]);
      t.expect(expired(t, 0, [{ ...set(1, 0), status: { replicas: 0 } }]), {
        en: "A ReplicaSet without an observedGeneration should be kept, even with a history limit of 0",
        zh: "即使历史上限为 0，还没有 observedGeneration 的 ReplicaSet 也应保留",
      }).toEqual([]);
    },
  );
  lab.test(
    "revisions.undo",
    {
      en: "A rollback changes only the template in the spec",
      zh: "回滚只把旧模板复制回来，spec 的其余部分不动",
    },
    (t) => {
      const sets = [set(3, 3), set(1, 0), set(2, 0)];
      const deployment = running("v3");
      const undo = (revision: number) =>
        unchanged(t, [deployment, sets], () =>
          t.student.revisions.rollback(deployment, [...sets], revision),
        ).spec;
      t.expect(undo(0), {
        en: "Undoing revision 3 should restore the template of revision 2, and leave the rest of the spec unchanged",
        zh: "从版本 3 回滚，应恢复版本 2 的模板，spec 的其余部分不变",
      }).toEqual(running("v2").spec);
      t.expect(undo(1), {
        en: "Rolling back to revision 1 should restore its template, and leave the rest of the spec unchanged",
        zh: "回滚到版本 1，应恢复它的模板，spec 的其余部分不变",
      }).toEqual(running("v1").spec);
    },
  );
  lab.test(
    "revisions.cause",
    { en: "A rollback restores the change-cause annotation", zh: "回滚会恢复记录变更原因的注解" },
    (t) => {
      const notes = (revision: string, cause: string) => ({
        [revisionAnnotation]: revision,
        "kubernetes.io/change-cause": cause,
      });
      const deployment = withMetadata(running("v2"), {
        annotations: { ...notes("2", "new cart"), ticket: "42" },
      });
      const sets = [withMetadata(set(1, 0), { annotations: notes("1", "launch") }), set(2, 3)];
      t.expect(t.student.revisions.rollback(deployment, sets, 0).metadata?.annotations, {
        en: "After a rollback, the Deployment should keep its own annotations, and get the target's change-cause annotation",
        zh: "回滚之后，Deployment 应保留自己的注解，并换上目标版本的变更原因",
      }).toEqual(notes("2", "launch"));
      const named = withMetadata(deployment, { labels: { team: "shop" }, resourceVersion: "7" });
      const { annotations: _, ...rest } =
        unchanged(t, [named, sets], () => t.student.revisions.rollback(named, [...sets], 0))
          .metadata ?? {};
      t.expect(rest, {
        en: "A rollback should not change the rest of the Deployment's metadata",
        zh: "回滚不应改变 Deployment 的其余 metadata",
      }).toEqual({ name: "web", labels: { team: "shop" }, resourceVersion: "7" });
    },
  );
  lab.test(
    "revisions.refuses",
    {
      en: "A rollback needs a target and a Deployment that isn't paused",
      zh: "没有目标版本或已暂停时，不能回滚",
    },
    (t) => {
      const { rollback } = t.student.revisions;
      const sets = [set(1, 0), set(2, 3)];
      rollback(running("v2"), sets, 1);
      t.expect(
        throws(() => rollback(running("v2"), sets, 7)),
        {
          en: "rollback should throw for an unknown revision",
          zh: "版本号不存在时，rollback 应抛出异常",
        },
      ).toBe(true);
      t.expect(
        throws(() => rollback(running("v1"), [set(1, 3)], 0)),
        {
          en: "rollback should throw if there is no previous revision",
          zh: "没有上一个版本时，rollback 应抛出异常",
        },
      ).toBe(true);
      t.expect(
        throws(() => rollback(running("v2", true), sets, 0)),
        {
          en: "rollback should throw for a paused Deployment",
          zh: "Deployment 已暂停时，rollback 应抛出异常",
        },
      ).toBe(true);
      t.expect(
        throws(() => rollback(running("v2", true), sets, 1)),
        {
          en: "rollback should throw for a paused Deployment, even with an explicit revision",
          zh: "Deployment 已暂停时，即使指定了版本号，rollback 也应抛出异常",
        },
      ).toBe(true);
      t.expect(
        throws(() => rollback(running("v12"), [set(10, 0), set(12, 3)], 1)),
        {
          en: "The history has only revisions 10 and 12, so a rollback to revision 1 should throw",
          zh: "历史里只有版本 10 和 12，回滚到版本 1 应抛出异常",
        },
      ).toBe(true);
    },
  );

  lab.test(
    "revisions.target",
    { en: "A rollback finds its target by revision number", zh: "回滚按版本号确定目标" },
    (t) => {
      const sets = [
        set(1, 3, { revision: 12 }),
        set(2, 0, { revision: 10 }),
        set(3, 0, { revision: 1 }),
        set(4, 0, { revision: 9 }),
      ];
      for (const [revision, image] of [
        [0, "v2"],
        [1, "v3"],
        [9, "v4"],
        [12, "v1"],
      ] as const) {
        t.expect(t.student.revisions.rollback(running("v1"), [...sets], revision).spec?.template, {
          en: `v1, v2, v3 and v4 have revisions 12, 10, 1 and 9. A rollback to revision ${revision} restored the wrong template`,
          zh: `v1、v2、v3、v4 的版本号为 12、10、1、9。回滚到版本 ${revision} 之后，模板不对`,
        }).toEqual(template(image));
      }
    },
  );

  lab.test(
    "revisions.whole-template",
    { en: "A rollback replaces the whole template", zh: "回滚会替换整个模板" },
    (t) => {
      const old = (labels = {}) => {
        const { metadata, spec } = template("v1", { track: "stable", ...labels });
        return { metadata: { ...metadata, annotations: { config: "a" } }, spec };
      };
      const target = {
        ...set(1, 0),
        spec: { replicas: 0, selector: {}, template: old({ [hashLabel]: "h1" }) },
      };
      const deployment = web(3, 1, 0, { template: template("v2", { feature: "cart" }) });
      t.expect(t.student.revisions.rollback(deployment, [target, set(2, 3)], 0).spec?.template, {
        en: "A rollback should restore the target's whole template, including its labels and annotations",
        zh: "回滚应恢复目标版本的整个模板，包括标签和注解",
      }).toEqual(old());
    },
  );
}
