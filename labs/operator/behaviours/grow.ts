import { membersUpTo, Scene } from "./scene";
import type { Builder } from "./student";

/** Stage 3: etcd hears of each new member before its pod starts, and gives it a vote when it has the data. */
export function growTests(lab: Builder): void {
  lab.test(
    "grow.joins",
    { en: "A second member joins the cluster", zh: "第二个成员加入集群" },
    async (t) => {
      const scene = new Scene(t);
      await scene.play.create(2);
      await scene.until(() => scene.play.etcd.members.length === 2, 20_000);
      await scene.until(() => scene.play.etcd.starts.includes("db-1"), 20_000);
      t.expect(scene.play.etcd.refusals, {
        en: "etcd should start without errors in every pod",
        zh: "每个 Pod 里的 etcd 都应正常启动，没有报错",
      }).toEqual([]);
      scene
        .expect(
          scene.play.etcd.members.map((member) => member.split(" ")[0]),
          {
            en: "With size 2, etcd should have two members",
            zh: "size 为 2 时，etcd 应有两个成员",
          },
        )
        .toEqual(["db-0", "db-1"]);
      scene.expectSafe({ en: "after the second member has joined", zh: "第二个成员加入之后" });
    },
  );

  lab.test(
    "grow.votes",
    { en: "A learner is promoted once it has caught up", zh: "learner 追上数据后获得投票权" },
    async (t) => {
      const scene = new Scene(t);
      await scene.play.create(2);
      await scene.reach(["db-0", "db-1"]);
    },
  );

  lab.test(
    "grow.three",
    { en: "Three members join one at a time", zh: "三个成员，逐个加入" },
    async (t) => {
      const scene = new Scene(t);
      await scene.play.create(3);
      await scene.reach(membersUpTo(3));
      t.expect(scene.play.errors, {
        en: "Scaling to three members should cause no errors. etcd accepts only one learner at a time",
        zh: "扩容到三个成员的过程中不应出错。etcd 一次只接受一个 learner",
      }).toEqual([]);
      const { passes } = scene.play;
      await scene.rest(2_000);
      t.expect(scene.play.passes - passes, {
        en: "Once all three members can vote, reconcile should return {} so that it is not called again. Passes in the next 2 s",
        zh: "三个成员都有投票权之后，reconcile 应返回 {}，不再重新入队。随后 2 秒内的调和轮数",
      }).toBe(0);
    },
  );

  lab.test(
    "grow.half-done",
    {
      en: "After a crash right after memberAddAsLearner, the pod is still created",
      zh: "memberAddAsLearner 之后崩溃，重启后会补建 Pod",
    },
    async (t) => {
      const scene = await Scene.of(t, 1);
      scene.play.crashAt("memberAddAsLearner");
      await scene.play.change({ size: 2 });
      await scene.reach(["db-0", "db-1"], {
        en: "the operator was killed between calling memberAddAsLearner and creating the pod",
        zh: "Operator 在 memberAddAsLearner 和创建 Pod 之间被杀掉",
      });
    },
  );
}
