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
    { en: "There is one condition of each type", zh: "每种类型只有一个 condition" },
    (t) => {
      const other = { ...available("True", early), type: "Progressing" };
      const conditions: Condition[] = [];
      const { setStatusCondition } = t.student.status;
      for (const condition of [available("False", early), other, available("True", late)])
        setStatusCondition(conditions, condition);
      t.expect(conditions.map(({ type, status }) => `${type}=${status}`).sort(), {
        en: "The list after setStatusCondition with Available=False, Progressing=True and Available=True",
        zh: "依次用 Available=False、Progressing=True、Available=True 调用 setStatusCondition 之后的列表",
      }).toEqual(["Available=True", "Progressing=True"]);
    },
  );

  lab.test(
    "status.since",
    {
      en: "lastTransitionTime says since when it has been so",
      zh: "lastTransitionTime 说明从何时起是这样",
    },
    (t) => {
      const conditions = [available("True", early)];
      t.student.status.setStatusCondition(conditions, available("True", late, "OneMemberDown"));
      t.expect(
        conditions.map(({ reason, lastTransitionTime }) => `${reason} since ${lastTransitionTime}`),
        {
          en: "The condition after 5 minutes: status is still True, only the reason is new",
          zh: "5 分钟之后的 condition：status 仍是 True，只有 reason 是新的",
        },
      ).toEqual([`OneMemberDown since ${early}`]);
      t.student.status.setStatusCondition(conditions, available("False", late));
      t.expect(conditions[0]?.lastTransitionTime, {
        en: "lastTransitionTime after status became False",
        zh: "status 变为 False 之后的 lastTransitionTime",
      }).toBe(late);
      const other = { ...available("False", late), type: "AvailableSoon" };
      const shorter = { ...available("False", late), type: "Avail" };
      const several = [{ ...other }, { ...shorter }, available("True", early)];
      const next = { ...available("True", late), message: "new", observedGeneration: 2 };
      t.student.status.setStatusCondition(several, { ...next });
      t.expect(Object.fromEntries(several.map((one) => [one.type, one])), {
        en: "The conditions after Available=True, the last of three, was set again with a new message and observedGeneration",
        zh: "三个 condition 中最后一个是 Available=True，用新的 message 和 observedGeneration 再次设置之后的结果",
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
      en: "kubectl wait --for=condition=Available ends when etcd answers",
      zh: "etcd 能响应时，kubectl wait --for=condition=Available 就会结束",
    },
    async (t) => {
      const scene = await Scene.of(t, 3);
      scene
        .expect(scene.condition("Available"), {
          en: "Available, with all three members up",
          zh: "三个成员都在线时的 Available",
        })
        .toBe("True");
    },
  );

  lab.test(
    "status.unavailable",
    { en: "Without a majority it is not available", zh: "没有多数派，就不可用" },
    async (t) => {
      const scene = await Scene.of(t, 3);
      await goDown(scene, "db-1");
      scene
        .expect(scene.condition("Available"), {
          en: "Available, with two of three members up",
          zh: "三个成员中有两个在线时的 Available",
        })
        .toBe("True");
      await goDown(scene, "db-2");
      scene
        .expect(scene.condition("Available"), {
          en: "Available, with one of three members up",
          zh: "三个成员中只有一个在线时的 Available",
        })
        .toBe("False");
    },
  );

  lab.test(
    "status.generation",
    {
      en: "observedGeneration says which spec the status belongs to",
      zh: "observedGeneration 说明 status 对应哪一版 spec",
    },
    async (t) => {
      const scene = await Scene.of(t, 1);
      await scene.play.change({ size: 2 });
      await scene.until(() => scene.play.etcd.members.join() === "db-0,db-1");
      const { metadata, status } = scene.cluster ?? {};
      scene
        .expect(status?.observedGeneration, {
          en: `status.observedGeneration after size was changed, and metadata.generation became ${metadata?.generation}`,
          zh: `size 修改后 metadata.generation 变为 ${metadata?.generation}，此时的 status.observedGeneration`,
        })
        .toBe(metadata?.generation);
      t.expect(
        (status?.conditions ?? [])
          .filter(({ type }) => type === "Available")
          .map((one) => one.observedGeneration),
        {
          en: "observedGeneration of the condition Available",
          zh: "Available 这个 condition 的 observedGeneration",
        },
      ).toEqual([metadata?.generation]);
    },
  );

  lab.test(
    "status.quiet",
    { en: "A status that is the same is not written", zh: "status 没有变化，就不写入" },
    async (t) => {
      const scene = await Scene.of(t, 1);
      const before = scene.play.writes.length;
      await scene.play.label("db-0");
      await scene.rest(3_000);
      t.expect(scene.play.writes.slice(before), {
        en: "What the operator writes after kubectl label pod db-0 seen=yes",
        zh: "执行 kubectl label pod db-0 seen=yes 之后，Operator 写入的内容",
      }).toEqual([]);
    },
  );

  lab.test(
    "status.majority",
    {
      en: "Available needs more than half of the voting members",
      zh: "Available 要求超过一半有投票权的成员健康",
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
            ? `Available, when etcd's members are: ${given}. A learner has no vote`
            : "Available, when no member answers",
          zh: given
            ? `etcd 的成员依次是 ${given} 时的 Available。learner 没有投票权`
            : "没有成员响应时的 Available",
        }).toBe(expected);
        if (members !== undefined)
          t.expect(status?.memberCount, {
            en: `memberCount, when etcd's members are: ${given}. Every member counts`,
            zh: `etcd 的成员依次是 ${given} 时的 memberCount。每个成员都要计入`,
          }).toBe(members.length);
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
      } of first?.conditions ?? [])
        t.expect(
          {
            reason: typeof reason,
            message: typeof message,
            observedGeneration,
            lastTransitionTime,
          },
          {
            en: `The fields of the new condition ${type}, for generation 1 at ${early}`,
            zh: `generation 为 1、时间为 ${early} 时，新的 condition ${type} 的各个字段`,
          },
        ).toEqual({
          reason: "string",
          message: "string",
          observedGeneration: 1,
          lastTransitionTime: early,
        });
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
            en: `At ${early}, generation 1 had one healthy member, and someone else set the condition Audited. At ${late}, generation ${generation} has: ${members.join(", ")}. The status after reportStatus`,
            zh: `${early} 时 generation 为 1，有一个健康的成员，别人还设置了 condition Audited。${late} 时 generation 为 ${generation}，成员依次是 ${members.join(", ")}。reportStatus 之后的 status`,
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
      zh: "即使成员一时修不好，status 也要更新",
    },
    async (t) => {
      const scene = await Scene.of(t, 1);
      scene.play.refuses = (request) => request === "create pods";
      await scene.play.losePod("db-0");
      await scene.rest(1_000);
      scene
        .expect(scene.condition("Available"), {
          en: "Available, when the only pod is lost and creating a new one keeps failing. Call reportStatus before reconcileMembers",
          zh: "唯一的 Pod 丢失，重新创建又一直失败，此时的 Available。reportStatus 要在 reconcileMembers 之前调用",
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
