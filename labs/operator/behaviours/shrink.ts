import { membersUpTo, objectsOf, Scene } from "./scene";
import type { Builder } from "./student";

/** Stage 4: a member leaves etcd first, then its pod ends, then its disk goes. */
export function shrinkTests(lab: Builder): void {
  lab.test(
    "shrink.leaves",
    { en: "The cluster scales down from three members to two", zh: "从三个成员缩容到两个" },
    async (t) => {
      const scene = await Scene.of(t, 3);
      await scene.play.change({ size: 2 });
      await scene.reach(["db-0", "db-1"]);
      await scene.until(() => podsOf(scene).length === 2, 20_000);
      scene
        .expect(podsOf(scene), {
          en: "After scaling from 3 to 2, the pods db-0 and db-1 should remain",
          zh: "size 从 3 改为 2 之后，应剩下 db-0 和 db-1 两个 Pod",
        })
        .toEqual(["Pod db-0", "Pod db-1"]);
    },
  );

  lab.test(
    "shrink.order",
    {
      en: "Scaling from two members to one causes no outage",
      zh: "从两个成员缩容到一个，不中断服务",
    },
    async (t) => {
      const scene = await Scene.of(t, 2);
      await scene.play.change({ size: 1 });
      await scene.until(() => scene.play.etcd.members.length === 1, 20_000);
      t.expect(outagesOf(scene), {
        en: "etcd lost quorum. With two members, both must be up, so call memberRemove before you delete the pod. Outages",
        zh: "etcd 失去了多数派。只有两个成员时，两个都必须在线，所以要先调用 memberRemove，再删除 Pod。服务中断的时段",
      }).toEqual([]);
      scene
        .expect(scene.play.etcd.members.length, {
          en: "After scaling from 2 to 1, etcd should have one member",
          zh: "size 从 2 改为 1 之后，etcd 应只有一个成员",
        })
        .toBe(1);
    },
  );

  lab.test(
    "shrink.back",
    {
      en: "The cluster scales down to one member and back up to three",
      zh: "缩容到一个成员，再扩容到三个",
    },
    async (t) => {
      const scene = await Scene.of(t, 3);
      await scene.play.change({ size: 1 });
      await scene.reach(["db-0"]);
      await scene.play.change({ size: 3 });
      await scene.until(() => scene.play.etcd.members.join() === membersUpTo(3).join());
      t.expect(scene.play.etcd.refusals, {
        en: "etcd should start without errors in the new pods. A new member cannot reuse a removed member's disk",
        zh: "新 Pod 里的 etcd 应正常启动。新成员不能沿用已移除成员的磁盘",
      }).toEqual([]);
      await scene.reach(membersUpTo(3));
    },
  );

  lab.test(
    "shrink.broken-first",
    { en: "Scaling down removes an unhealthy member first", zh: "缩容时先移除不在线的成员" },
    async (t) => {
      const scene = await Scene.of(t, 3);
      scene.play.etcd.stuck.add("db-1");
      await scene.play.losePod("db-1");
      await scene.play.change({ size: 2 });
      await scene.reach(["db-0", "db-2"], {
        en: "scaling from 3 to 2 while db-1 was down. etcd refuses to remove db-2, because only one of the two remaining members would be up",
        zh: "db-1 不在线时 size 从 3 改为 2（如果移除 db-2，剩下的两个成员只有一个在线，所以 etcd 会拒绝）",
      });
    },
  );

  lab.test(
    "shrink.half-done",
    {
      en: "After a crash right after memberRemove, the pod and claim are still deleted",
      zh: "memberRemove 之后崩溃，重启后仍会清理 Pod 和 PVC",
    },
    async (t) => {
      const scene = await Scene.of(t, 2);
      scene.play.crashAt("memberRemove");
      await scene.play.change({ size: 1 });
      await scene.until(() => scene.play.objects.length === 3, 20_000);
      scene
        .expect(scene.play.objects.length, {
          en: "The operator was killed right after memberRemove. Only the Service, one claim and one pod should remain. Number of objects",
          zh: "Operator 在 memberRemove 之后立即被杀掉。最终应只剩 Service、一个 PVC 和一个 Pod。对象个数",
        })
        .toBe(3);
    },
  );

  lab.test(
    "shrink.learner",
    { en: "A learner that never started can be removed", zh: "从未启动的 learner 也能移除" },
    async (t) => {
      const scene = await Scene.of(t, 1);
      scene.play.etcd.stuck.add("db-1");
      await scene.play.change({ size: 2 });
      await scene.rest();
      await scene.play.change({ size: 1 });
      await scene.reach(["db-0"], {
        en: "scaling from 1 to 2 and back while the pod db-1 could not start. A learner counts as a member",
        zh: "size 从 1 改为 2 又改回 1，其间 Pod db-1 始终无法启动（learner 也算成员）",
      });
    },
  );

  lab.test(
    "shrink.names",
    { en: "db-1 and db-10 are different members", zh: "db-1 和 db-10 是不同的成员" },
    async (t) => {
      for (const [down, staying] of [
        ["db-1", "db-10"],
        ["db-10", "db-1"],
      ] as const) {
        const scene = await Scene.of(t, 3, [0, 1, 10]);
        scene.play.etcd.stuck.add(down);
        await scene.play.losePod(down);
        await scene.play.change({ size: 2 });
        await scene.until(() => scene.play.objects.length === 5, 10_000);
        scene
          .expect(scene.play.objects, {
            en: `A cluster with the members db-0, db-1 and db-10 was scaled to 2 while ${down} was down. Only that member's pod and claim should be deleted. Remaining objects`,
            zh: `集群有 db-0、db-1、db-10 三个成员，在 ${down} 不在线时缩容到 2。只应删除该成员的 Pod 和 PVC。剩余的对象`,
          })
          .toEqual(objectsOf(["db-0", staying]));
      }
    },
  );
}

const podsOf = ({ play }: Scene) => play.objects.filter((object) => object.startsWith("Pod"));

/** `from 1200 ms to 1700 ms` */
export function outagesOf({ play }: Scene): string[] {
  return play.etcd.outages.map(
    ({ from, to }) =>
      `from ${Math.round(from)} ms to ${to === Infinity ? "the end" : `${Math.round(to)} ms`}`,
  );
}
