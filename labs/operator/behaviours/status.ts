import type { Condition } from "@reconcile/api";
import { conditionOf, reported, type MemberState } from "./reported";
import { Scene } from "./scene";
import type { Builder } from "./student";

const early = "2026-01-01T00:00:00Z";
const late = "2026-01-01T00:05:00Z";

function available(status: "True" | "False", at: string, reason = "ClusterAvailable"): Condition {
  return { type: "Available", status, reason, message: "", lastTransitionTime: at };
}

/** Stage 5: the status says what is there, for people and for programs. */
export function statusTests(lab: Builder): void {
  lab.test(
    "status.sets",
    {
      en: "setStatusCondition keeps one condition per type",
      zh: "setStatusCondition 对每种类型只保留一个 condition",
    },
    (t) => {
      const other = { ...available("True", early), type: "Progressing" };
      const conditions: Condition[] = [];
      const { setStatusCondition } = t.student.status;
      for (const condition of [available("False", early), other, available("True", late)])
        setStatusCondition(conditions, condition);
      t.expect(conditions.map(({ type, status }) => `${type}=${status}`).sort(), {
        en: "setStatusCondition was called with Available=False, Progressing=True and then Available=True. The last call should replace the first condition",
        zh: "依次用 Available=False、Progressing=True、Available=True 调用 setStatusCondition。最后一次调用应替换第一个 condition",
      }).toEqual(["Available=True", "Progressing=True"]);
    },
  );

  lab.test(
    "status.since",
    {
      en: "lastTransitionTime changes only when the condition's status changes",
      zh: "只有 condition 的 status 变化时才更新 lastTransitionTime",
    },
    (t) => {
      const conditions = [available("True", early)];
      t.student.status.setStatusCondition(conditions, available("True", late, "OneMemberDown"));
      t.expect(
        conditions.map(({ reason, lastTransitionTime }) => `${reason} since ${lastTransitionTime}`),
        {
          en: "The condition was set again 5 minutes later with the same status and a new reason. It should get the new reason and keep its lastTransitionTime",
          zh: "5 分钟后再次设置 condition，status 相同而 reason 不同。应更新 reason，保留原来的 lastTransitionTime",
        },
      ).toEqual([`OneMemberDown since ${early}`]);
      t.student.status.setStatusCondition(conditions, available("False", late));
      t.expect(conditions[0]?.lastTransitionTime, {
        en: "lastTransitionTime should be updated when the status changes to False",
        zh: "status 变为 False 时，应更新 lastTransitionTime",
      }).toBe(late);
      const other = { ...available("False", late), type: "AvailableSoon" };
      const shorter = { ...available("False", late), type: "Avail" };
      const several = [{ ...other }, { ...shorter }, available("True", early)];
      const next = { ...available("True", late), message: "new", observedGeneration: 2 };
      t.student.status.setStatusCondition(several, { ...next });
      t.expect(Object.fromEntries(several.map((one) => [one.type, one])), {
        en: "Available=True, the last of three conditions, was set again with a new message and observedGeneration. Only that condition should change",
        zh: "列表里有三个 condition，用新的 message 和 observedGeneration 再次设置最后一个 Available=True。只有它应发生变化",
      }).toEqual({
        AvailableSoon: other,
        Avail: shorter,
        Available: { ...next, lastTransitionTime: early },
      });
    },
  );

  lab.test(
    "status.available",
    {
      en: "Available is True once etcd is serving requests",
      zh: "etcd 能处理请求时，Available 为 True",
    },
    async (t) => {
      const scene = await Scene.of(t, 3);
      scene
        .expect(scene.condition("Available"), {
          en: "Available should be True when all three members are up",
          zh: "三个成员都在线时，Available 应为 True",
        })
        .toBe("True");
    },
  );

  lab.test(
    "status.unavailable",
    { en: "Available is False without a quorum", zh: "没有多数派时，Available 为 False" },
    async (t) => {
      const scene = await Scene.of(t, 3);
      await goDown(scene, "db-1");
      scene
        .expect(scene.condition("Available"), {
          en: "Available should be True when two of three members are up",
          zh: "三个成员中有两个在线时，Available 应为 True",
        })
        .toBe("True");
      await goDown(scene, "db-2");
      scene
        .expect(scene.condition("Available"), {
          en: "Available should be False when only one of three members is up",
          zh: "三个成员中只有一个在线时，Available 应为 False",
        })
        .toBe("False");
    },
  );

  lab.test(
    "status.generation",
    {
      en: "observedGeneration tracks metadata.generation",
      zh: "observedGeneration 说明 status 对应哪一版 spec",
    },
    async (t) => {
      const scene = await Scene.of(t, 1);
      await scene.play.change({ size: 2 });
      await scene.until(() => scene.play.etcd.members.join() === "db-0,db-1");
      const { metadata, status } = scene.cluster ?? {};
      scene
        .expect(status?.observedGeneration, {
          en: `Changing size raised metadata.generation to ${metadata?.generation}. status.observedGeneration should match it`,
          zh: `修改 size 后，metadata.generation 变为 ${metadata?.generation}，status.observedGeneration 应与它一致`,
        })
        .toBe(metadata?.generation);
      t.expect(
        (status?.conditions ?? [])
          .filter(({ type }) => type === "Available")
          .map((one) => one.observedGeneration),
        {
          en: "The Available condition's observedGeneration should match metadata.generation",
          zh: "Available condition 的 observedGeneration 应与 metadata.generation 一致",
        },
      ).toEqual([metadata?.generation]);
    },
  );

  lab.test(
    "status.quiet",
    { en: "An unchanged status is not written", zh: "status 没有变化，就不写入" },
    async (t) => {
      const scene = await Scene.of(t, 1);
      const before = scene.play.writes.length;
      await scene.play.label("db-0");
      await scene.rest(3_000);
      t.expect(scene.play.writes.slice(before), {
        en: "kubectl label pod db-0 seen=yes does not affect the status, so the operator should not write anything",
        zh: "kubectl label pod db-0 seen=yes 不影响 status，所以 Operator 不应有任何写入",
      }).toEqual([]);
    },
  );

  lab.test(
    "status.majority",
    {
      en: "Available is True only if more than half of the voting members are healthy",
      zh: "有投票权的成员中超过一半健康，Available 才为 True",
    },
    async (t) => {
      const cases: [members: MemberState[] | undefined, available: "True" | "False"][] = [
        [undefined, "False"],
        [["healthy"], "True"],
        [["healthy", "down"], "False"],
        [["down", "healthy", "healthy", "down"], "False"],
        [["down", "healthy", "healthy", "healthy"], "True"],
        [["healthy", "copying learner"], "True"],
        [["healthy", "down", "healthy learner"], "False"],
        [["healthy", "down", "down", "healthy learner"], "False"],
        [["healthy", "healthy", "down", "healthy learner"], "True"],
      ];
      for (const [members, expected] of cases) {
        const status = await reported(t, members);
        const given = members?.join(", ");
        t.expect(conditionOf(status, "Available")?.status, {
          en: given
            ? `etcd's members are: ${given}. Available should be ${expected}, counting only voting members`
            : "Available should be False when no member responds",
          zh: given
            ? `etcd 的成员依次是 ${given}。只统计有投票权的成员，Available 应为 ${expected}`
            : "没有成员响应时，Available 应为 False",
        }).toBe(expected);
        if (members !== undefined) {
          t.expect(status?.memberCount, {
            en: `memberCount should count every member. etcd's members are: ${given}`,
            zh: `etcd 的成员依次是 ${given}，memberCount 应计入每一个成员`,
          }).toBe(members.length);
        }
      }
    },
  );

  lab.test(
    "status.changes",
    {
      en: "Every change is written, and the rest of the status is kept",
      zh: "有变化就写入，status 的其余部分保持不变",
    },
    async (t) => {
      const first = await reported(t, ["healthy"]);
      for (const {
        type,
        reason,
        message,
        observedGeneration,
        lastTransitionTime,
      } of first?.conditions ?? []) {
        t.expect(
          {
            reason: typeof reason,
            message: typeof message,
            observedGeneration,
            lastTransitionTime,
          },
          {
            en: `reportStatus was called at ${early} for a cluster at generation 1. The new ${type} condition should have all its fields set`,
            zh: `generation 为 1、时间为 ${early} 时，新增的 condition ${type} 应填好所有字段`,
          },
        ).toEqual({
          reason: "string",
          message: "string",
          observedGeneration: 1,
          lastTransitionTime: early,
        });
      }

      const foreign = { ...available("True", early), type: "Audited" };
      const status = { ...first, conditions: [foreign, ...(first?.conditions ?? [])] };
      const cases: [members: MemberState[], generation: number, since: string][] = [
        [["healthy"], 2, early],
        [["healthy", "copying learner"], 1, early],
        [["down"], 1, late],
      ];
      for (const [members, generation, since] of cases) {
        const next = await reported(t, members, { status, generation, now: late });
        const condition = conditionOf(next, "Available");
        t.expect(
          {
            observedGeneration: next?.observedGeneration,
            memberCount: next?.memberCount,
            Available: `generation ${condition?.observedGeneration}, since ${condition?.lastTransitionTime}`,
            Audited: conditionOf(next, "Audited")?.status,
          },
          {
            en: `At ${early}, the cluster was at generation 1 with one healthy member, and another controller set the condition Audited. At ${late}, it is at generation ${generation} with these members: ${members.join(", ")}. reportStatus should write the changes and keep Audited`,
            zh: `${early} 时 generation 为 1，有一个健康的成员，另一个控制器设置了 condition Audited。${late} 时 generation 为 ${generation}，成员依次是 ${members.join(", ")}。reportStatus 应写入变化，并保留 Audited`,
          },
        ).toEqual({
          observedGeneration: generation,
          memberCount: members.length,
          Available: `generation ${generation}, since ${since}`,
          Audited: "True",
        });
      }
    },
  );

  lab.test(
    "status.first",
    {
      en: "The status is written even while the members can't be repaired",
      zh: "即使成员暂时无法恢复，status 也要更新",
    },
    async (t) => {
      const scene = await Scene.of(t, 1);
      scene.play.refuses = (request) => request === "create pods";
      await scene.play.losePod("db-0");
      await scene.rest(1_000);
      scene
        .expect(scene.condition("Available"), {
          en: "The only pod was lost, and recreating it keeps failing. Available should still become False, so call reportStatus before reconcileMembers",
          zh: "唯一的 Pod 丢失，重建又一直失败。Available 仍应变为 False，所以要先调用 reportStatus，再调用 reconcileMembers",
        })
        .toBe("False");
    },
  );
}

async function goDown(scene: Scene, name: string): Promise<void> {
  scene.play.etcd.stuck.add(name);
  await scene.play.losePod(name);
  await scene.rest(3_000);
}
