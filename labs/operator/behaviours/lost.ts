import { conditionOf, reported } from "./reported";
import { membersUpTo, Scene } from "./scene";
import type { Builder } from "./student";

/** Stage 6: a disk is gone for good. */
export function lostTests(lab: Builder): void {
  lab.test(
    "lost.disk",
    {
      en: "A member that loses its disk is replaced",
      zh: "成员丢了磁盘，就换成新成员",
    },
    async (t) => {
      const scene = await Scene.of(t, 3);
      await scene.play.loseDisk("db-2");
      await scene.rest(2_000);
      await scene.reach(membersUpTo(3), {
        en: "the pod db-2 and its disk were lost. A member that has voted cannot restart on an empty disk, so remove it and add it again",
        zh: "Pod db-2 连同磁盘一起丢失（投过票的成员不能用空磁盘重启，要先移除再重新加入）",
      });
    },
  );

  lab.test(
    "lost.first",
    {
      en: "db-0 is replaced like any other member",
      zh: "db-0 的替换方式与其他成员相同",
    },
    async (t) => {
      const scene = await Scene.of(t, 3);
      await scene.play.loseDisk("db-0");
      await scene.rest(2_000);
      await scene.until(() => scene.play.etcd.members.join() === membersUpTo(3).join(), 30_000);
      scene.expectSafe({ en: "after db-0 has lost its disk", zh: "db-0 丢失磁盘之后" });
      await scene.reach(membersUpTo(3));
    },
  );

  lab.test(
    "lost.all",
    {
      en: "If all data is lost, the operator does not start an empty database",
      zh: "数据全部丢失时，Operator 不会启动空数据库",
    },
    async (t) => {
      const scene = await Scene.of(t, 1);
      await scene.play.loseDisk("db-0");
      await scene.rest(10_000);
      t.expect(scene.play.etcd.read(), {
        en: "The only disk was lost, so clients should get no response. Applications would mistake an empty database for the real one, so recovery must be left to a human",
        zh: "唯一的磁盘丢失后，客户端应得不到响应。应用会把空数据库当成真实数据，所以只能由人工恢复",
      }).toBe("no answer");
      scene
        .expect(scene.condition("Available"), {
          en: "Available should be False after the only disk is lost",
          zh: "唯一的磁盘丢失后，Available 应为 False",
        })
        .toBe("False");
      scene
        .expect(scene.condition("BootstrapComplete"), {
          en: "BootstrapComplete should stay True, even after the only disk is lost",
          zh: "即使唯一的磁盘丢失，BootstrapComplete 也应保持为 True",
        })
        .toBe("True");
    },
  );

  lab.test(
    "lost.bootstrap",
    {
      en: "BootstrapComplete is not set until etcd is available",
      zh: "etcd 可用之后才设置 BootstrapComplete",
    },
    async (t) => {
      for (const members of [undefined, ["down"]] as const) {
        t.expect(conditionOf(await reported(t, members), "BootstrapComplete")?.status === "True", {
          en: `A new cluster should not get BootstrapComplete=True while ${members ? "its only member isn't healthy" : "no member responds"}`,
          zh: `${members ? "唯一的成员还不健康" : "没有成员响应"}时，不应给新集群设置 BootstrapComplete=True`,
        }).toBe(false);
      }
    },
  );

  lab.test(
    "lost.all-down",
    {
      en: "When no member responds, members that still have a disk are restarted",
      zh: "没有成员响应时，启动磁盘还在的那些成员",
    },
    async (t) => {
      const scene = await Scene.of(t, 3);
      scene.play.operator.crash();
      await scene.play.loseDisk("db-0");
      for (const name of ["db-1", "db-2"]) await scene.play.losePod(name);
      scene.play.operator.restart();
      const after = {
        en: "all three pods and the disk of db-0 were lost",
        zh: "三个 Pod 和 db-0 的磁盘同时丢失",
      };
      await scene.reach(membersUpTo(3), after);
      scene.expectSafe({ en: `after ${after.en}`, zh: `${after.zh}之后` });
      t.expect(scene.writes("memberRemove"), {
        en: "Only db-0 (member ID m1) lost its disk, so only it should be removed. The others just need new pods",
        zh: "只有 db-0（成员 ID 为 m1）丢了磁盘，所以只应移除它。其他成员只需重建 Pod",
      }).toEqual(["memberRemove m1"]);
    },
  );

  lab.test(
    "lost.learner",
    {
      en: "A learner that started and then lost its disk is also replaced",
      zh: "运行过的 learner 丢了磁盘，同样要更换",
    },
    async (t) => {
      const scene = await Scene.of(t, 1);
      await scene.play.change({ size: 2 });
      while (scene.play.etcd.roleOf("db-1") !== "learner" && scene.sim.now < 10_000)
        await scene.rest(100);
      await scene.play.loseDisk("db-1");
      await scene.reach(membersUpTo(2), {
        en: "db-1 lost its disk while it was a learner. Use started, not isLearner, to tell whether a member has ever run",
        zh: "db-1 还是 learner 时丢了磁盘（成员是否运行过，要看 started，而不是 isLearner）",
      });
    },
  );
}
