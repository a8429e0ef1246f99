import { membersUpTo, Scene } from "./scene";
import type { Builder } from "./student";

/** Stage 3: etcd hears of each new member before its pod starts, and gives it a vote when it has the data. */
export function growTests(lab: Builder): void {
  lab.test(
    "grow.joins",
    { en: "The second member joins the first one", zh: "第二个成员加入第一个" },
    async (t) => {
      const scene = new Scene(t);
      await scene.play.create(2);
      await scene.until(() => scene.play.etcd.members.length === 2, 20_000);
      await scene.until(() => scene.play.etcd.starts.includes("db-1"), 20_000);
      t.expect(scene.play.etcd.refusals, {
        en: "Why etcd ended right after its start in a pod",
        zh: "etcd 在 Pod 里刚启动就退出的原因",
      }).toEqual([]);
      scene
        .expect(
          scene.play.etcd.members.map((member) => member.split(" ")[0]),
          { en: "etcd's members, with size 2", zh: "size 为 2 时，etcd 的成员" },
        )
        .toEqual(["db-0", "db-1"]);
      scene.expectSafe({ en: "after the second member has joined", zh: "第二个成员加入之后" });
    },
  );

  lab.test(
    "grow.votes",
    { en: "Once it has the data, it gets its vote", zh: "复制完数据，就获得投票权" },
    async (t) => {
      const scene = new Scene(t);
      await scene.play.create(2);
      await scene.reach(["db-0", "db-1"]);
    },
  );

  lab.test(
    "grow.three",
    { en: "Three members, one after the other", zh: "三个成员，逐个加入" },
    async (t) => {
      const scene = new Scene(t);
      await scene.play.create(3);
      await scene.reach(membersUpTo(3));
      t.expect(scene.play.errors, {
        en: "Errors on the way to three members. etcd takes one learner at a time",
        zh: "增加到三个成员的过程中出现的错误。etcd 一次只接受一个 learner",
      }).toEqual([]);
      const { passes } = scene.play;
      await scene.rest(2_000);
      t.expect(scene.play.passes - passes, {
        en: "Passes in 2 s, after all three members have their vote. Return {} when there is nothing left to do",
        zh: "三个成员都获得投票权之后，2 秒内又运行了几轮。没有事情可做时应当返回 {}",
      }).toBe(0);
    },
  );

  lab.test(
    "grow.half-done",
    {
      en: "Killed after etcd was told of a member: its pod follows",
      zh: "告诉 etcd 有新成员之后被杀掉：它的 Pod 会补上",
    },
    async (t) => {
      const scene = await Scene.of(t, 1);
      scene.play.crashAt("memberAddAsLearner");
      await scene.play.change({ size: 2 });
      await scene.reach(["db-0", "db-1"], {
        en: "the operator was killed between memberAddAsLearner and the pod",
        zh: "Operator 在 memberAddAsLearner 和创建 Pod 之间被杀掉",
      });
    },
  );
}
