import type { ReplicaSet } from "@reconcile/api";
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
  const deployment = web(3, 1, 0, { revisionHistoryLimit });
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
      zh: "模板与当前模板相同的，才是新 ReplicaSet",
    },
    (t) => {
      const twin = { ...set(3, 0), spec: set(1, 0).spec };
      const find = (image: string, sets: ReplicaSet[]) =>
        unchanged(t, sets, () => t.student.revisions.findNewReplicaSet(running(image), [...sets]))
          ?.metadata?.name;
      t.expect(find("v1", [set(2, 3), set(1, 0)]), {
        en: "The match for template v1, ignoring pod-template-hash",
        zh: "忽略 pod-template-hash 后与模板 v1 匹配的 ReplicaSet",
      }).toBe("web-v1");
      t.expect(find("v9", [set(1, 3)]), {
        en: "The match for a template that was never used",
        zh: "与从未用过的模板匹配的 ReplicaSet",
      }).toBe(undefined);
      t.expect(find("v1", [twin, set(1, 0)]), {
        en: "The older of two matches",
        zh: "两个都匹配时较老的那个",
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
            en: `The match for template v1 when the Deployment's template also has the labels ${JSON.stringify(labels)}. Only the hash label is ignored, on both sides`,
            zh: `Deployment 的模板多了标签 ${JSON.stringify(labels)} 时，与模板 v1 匹配的 ReplicaSet。两边都只忽略哈希标签`,
          },
        ).toBe(expected);
      }
      t.expect(
        find("v1", [{ ...twin, spec: set(1, 3).spec }, set(1, 0, { revision: 9 }), set(10, 0)]),
        {
          en: "The older of two matches, when it is empty and has the higher revision",
          zh: "两个都匹配，较老的那个是空的、版本号也更大时的结果",
        },
      ).toBe("web-v1");
    },
  );
  lab.test("revisions.number", { en: "Revisions only go up", zh: "版本号只增不减" }, (t) => {
    const { revisionFor } = t.student.revisions;
    t.expect(revisionFor({}, []), { en: "The first revision", zh: "第一个版本号" }).toBe(1);
    t.expect(revisionFor(set(2, 0), [set(10, 3), set(9, 0)]), {
      en: "Revision 2 comes back after 9 and 10",
      zh: "版本 9、10 之后又回到版本 2",
    }).toBe(11);
    t.expect(revisionFor(set(7, 3), []), {
      en: "Revision 7 after all older ones were deleted",
      zh: "旧版本全部删除之后的版本 7",
    }).toBe(7);
    for (const [own, expected] of [
      [3, 6],
      [5, 6],
      [6, 6],
      [8, 8],
    ] as const)
      t.expect(revisionFor(set(own, 0), [set(1, 0), set(2, 0, { revision: 5 }), set(4, 3)]), {
        en: `A ReplicaSet with revision ${own}, when the old revisions are 1, 5 and 4`,
        zh: `旧版本号为 1、5、4 时，现有版本号为 ${own} 的 ReplicaSet`,
      }).toBe(expected);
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
        en: "Deleted with limit 1, when v1, v2, v3 have revisions 4, 2, 3",
        zh: "v1、v2、v3 的版本号为 4、2、3，上限为 1 时删除的",
      }).toEqual(["v2", "v3"]);
      t.expect(
        [4, undefined, 0].map((limit) => expired(t, limit, sets).length),
        {
          en: "How many of three are deleted with limit 4, unset and 0",
          zh: "上限为 4、未设置、0 时，三个里各删除几个",
        },
      ).toEqual([0, 0, 3]);
      const twelve = Array.from({ length: 12 }, (_, i) => set(12 - i, 0));
      t.expect(expired(t, undefined, twelve), {
        en: "Deleted from revisions 1 to 12, with the default limit",
        zh: "版本 1 到 12，使用默认上限时删除的",
      }).toEqual(["v1", "v2"]);
      t.expect(expired(t, 3, sets), {
        en: "Deleted from three with limit 3",
        zh: "上限为 3 时，三个里删除的",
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
        en: "Deleted with limit 1: v1 wants a pod, v2 has one, v3's status is stale, v4 and v5 are empty",
        zh: "上限为 1 时删除的：v1 期望一个 Pod，v2 还有一个，v3 的 status 已过时，v4、v5 为空",
      }).toEqual(["v4"]);
      const going = withMetadata(set(2, 0), { deletionTimestamp: "2026-01-01T00:01:00Z" });
      t.expect(expired(t, 1, [set(1, 0), going]), {
        en: "Deleted with limit 1, when one of two is already being deleted",
        zh: "上限为 1、两个里已有一个正在删除时，还要删除的",
      }).toEqual([]);
      t.expect(expired(t, 1, [set(1, 0), going, set(3, 0)]), {
        en: "Deleted with limit 1, when v2 is already being deleted, and v1 and v3 are empty",
        zh: "上限为 1，v2 正在删除，v1、v3 为空时，还要删除的",
      }).toEqual(["v1"]);
      t.expect(expired(t, 2, [set(1, 0), set(2, 0), set(3, 2)]), {
        en: "Deleted with limit 2, when v3 has pods. It counts toward the limit like any other",
        zh: "上限为 2，v3 还有 Pod 时删除的。它同样占用一个名额",
      }).toEqual(["v1"]);
      t.expect(expired(t, 0, [{ ...set(1, 0), status: { replicas: 0 } }]), {
        en: "Deleted with limit 0, when the only ReplicaSet has no observedGeneration yet",
        zh: "上限为 0，唯一的 ReplicaSet 还没有 observedGeneration 时删除的",
      }).toEqual([]);
    },
  );
  lab.test(
    "revisions.undo",
    {
      en: "A rollback copies an old template and nothing else of the spec",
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
        en: "The spec after undoing revision 3",
        zh: "从版本 3 回滚之后的 spec",
      }).toEqual(running("v2").spec);
      t.expect(undo(1), {
        en: "The spec after a rollback to revision 1",
        zh: "回滚到版本 1 之后的 spec",
      }).toEqual(running("v1").spec);
    },
  );
  lab.test(
    "revisions.cause",
    { en: "A rollback restores the change cause", zh: "回滚会恢复变更原因" },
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
        en: "The Deployment's annotations after the rollback",
        zh: "回滚之后 Deployment 的注解",
      }).toEqual(notes("2", "launch"));
      const named = withMetadata(deployment, { labels: { team: "shop" }, resourceVersion: "7" });
      const { annotations: _, ...rest } =
        unchanged(t, [named, sets], () => t.student.revisions.rollback(named, [...sets], 0))
          .metadata ?? {};
      t.expect(rest, {
        en: "The rest of the Deployment's metadata after the rollback",
        zh: "回滚之后 Deployment 的其余 metadata",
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
        { en: "Whether an unknown revision throws", zh: "版本号不存在时是否抛出异常" },
      ).toBe(true);
      t.expect(
        throws(() => rollback(running("v1"), [set(1, 3)], 0)),
        { en: "Whether undoing the only revision throws", zh: "只有一个版本时回滚是否抛出异常" },
      ).toBe(true);
      t.expect(
        throws(() => rollback(running("v2", true), sets, 0)),
        { en: "Whether a paused Deployment throws", zh: "Deployment 已暂停时是否抛出异常" },
      ).toBe(true);
      t.expect(
        throws(() => rollback(running("v2", true), sets, 1)),
        {
          en: "Whether a paused Deployment throws for an explicit revision",
          zh: "Deployment 已暂停、指定了版本号时是否抛出异常",
        },
      ).toBe(true);
      t.expect(
        throws(() => rollback(running("v12"), [set(10, 0), set(12, 3)], 1)),
        {
          en: "Whether revision 1 throws when the history has revisions 10 and 12",
          zh: "历史里只有版本 10 和 12 时，回滚到版本 1 是否抛出异常",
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
      ] as const)
        t.expect(t.student.revisions.rollback(running("v1"), [...sets], revision).spec?.template, {
          en: `The template after a rollback to revision ${revision}, when v1, v2, v3, v4 have revisions 12, 10, 1, 9`,
          zh: `v1、v2、v3、v4 的版本号为 12、10、1、9，回滚到版本 ${revision} 之后的模板`,
        }).toEqual(template(image));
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
        en: "The template after a rollback to a revision with other labels and an annotation",
        zh: "目标版本的标签不同，还带有注解，回滚之后的模板",
      }).toEqual(old());
    },
  );
}
