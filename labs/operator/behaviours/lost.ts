import { conditionOf, reported } from "./reported";
import { membersUpTo, Scene } from "./scene";
import type { Builder } from "./student";

/** Stage 6: a disk is gone for good. */
export function lostTests(lab: Builder): void {
  lab.test(
    "lost.disk",
    {
      en: "A member without its disk is replaced by a new one",
      zh: "成员丢了磁盘，就换成新成员",
    },
    async (t) => {
      const scene = await Scene.of(t, 3);
      await scene.play.loseDisk("db-2");
      await scene.rest(2_000);
      await scene.reach(membersUpTo(3), {
        en: "the pod db-2 and its disk were lost. An empty disk cannot replace that of a member that has voted: remove the member, then add it again",
        zh: "Pod db-2 连同磁盘一起丢失（空磁盘不能冒充投过票的成员：先移除，再重新加入）",
      });
    },
  );

  lab.test(
    "lost.first",
    {
      en: "The first member is nothing special later on",
      zh: "第一个成员后来并不特殊",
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
      en: "When all data are lost, no empty database takes their place",
      zh: "数据全部丢失时，不会用空数据库顶替",
    },
    async (t) => {
      const scene = await Scene.of(t, 1);
      await scene.play.loseDisk("db-0");
      await scene.rest(10_000);
      t.expect(scene.play.etcd.read(), {
        en: "What a client reads after the only disk was lost. An application that finds an empty database takes it for the truth; only people can decide here",
        zh: "唯一的磁盘丢失之后，客户端读到的内容。应用会把空数据库当真，所以这里只能由人来决定",
      }).toBe("no answer");
      scene
        .expect(scene.condition("Available"), {
          en: "Available, after the only disk was lost",
          zh: "唯一的磁盘丢失之后的 Available",
        })
        .toBe("False");
      scene
        .expect(scene.condition("BootstrapComplete"), {
          en: "BootstrapComplete, after the only disk was lost. Once it is True, it never changes",
          zh: "唯一的磁盘丢失之后的 BootstrapComplete。它一旦为 True，就不再改变",
        })
        .toBe("True");
    },
  );

  lab.test(
    "lost.bootstrap",
    {
      en: "BootstrapComplete waits until etcd is available",
      zh: "etcd 可用之后才设置 BootstrapComplete",
    },
    async (t) => {
      for (const members of [undefined, ["down"]] as const)
        t.expect(conditionOf(await reported(t, members), "BootstrapComplete")?.status === "True", {
          en: `Whether a new cluster gets BootstrapComplete=True while ${members ? "its only member isn't healthy" : "no member answers"}`,
          zh: `${members ? "唯一的成员还不健康" : "没有成员响应"}时，新集群是否得到了 BootstrapComplete=True`,
        }).toBe(false);
    },
  );

  lab.test(
    "lost.all-down",
    {
      en: "When no member answers, the members that still have a disk are started",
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
        en: "Members that were removed. Only db-0 (m1) lost its disk; the others only need a new pod",
        zh: "被移除的成员。只有 db-0（m1）丢了磁盘，其他成员只需要新的 Pod",
      }).toEqual(["memberRemove m1"]);
    },
  );

  lab.test(
    "lost.learner",
    {
      en: "A learner that has run and lost its disk is replaced too",
      zh: "运行过的 learner 丢了磁盘，同样要更换",
    },
    async (t) => {
      const scene = await Scene.of(t, 1);
      await scene.play.change({ size: 2 });
      while (scene.play.etcd.roleOf("db-1") !== "learner" && scene.sim.now < 10_000)
        await scene.rest(100);
      await scene.play.loseDisk("db-1");
      await scene.reach(membersUpTo(2), {
        en: "db-1 lost its disk while it was a learner. started, not isLearner, says whether a member has ever run",
        zh: "db-1 还是 learner 时丢了磁盘（成员是否运行过，要看 started，而不是 isLearner）",
      });
    },
  );
}
