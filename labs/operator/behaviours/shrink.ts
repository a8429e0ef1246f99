import { membersUpTo, objectsOf, Scene } from "./scene";
import type { Builder } from "./student";

/** Stage 4: a member leaves etcd first, then its pod ends, then its disk goes. */
export function shrinkTests(lab: Builder): void {
  lab.test(
    "shrink.leaves",
    { en: "From three members to two", zh: "从三个成员减到两个" },
    async (t) => {
      const scene = await Scene.of(t, 3);
      await scene.play.change({ size: 2 });
      await scene.reach(["db-0", "db-1"]);
      await scene.until(() => podsOf(scene).length === 2, 20_000);
      scene
        .expect(podsOf(scene), {
          en: "Pods after size 3 became 2",
          zh: "size 从 3 改为 2 之后的 Pod",
        })
        .toEqual(["Pod db-0", "Pod db-1"]);
    },
  );

  lab.test(
    "shrink.order",
    { en: "From two to one without an outage", zh: "从两个减到一个，不中断服务" },
    async (t) => {
      const scene = await Scene.of(t, 2);
      await scene.play.change({ size: 1 });
      await scene.until(() => scene.play.etcd.members.length === 1, 20_000);
      t.expect(outagesOf(scene), {
        en: "Outages. Of two members both have to be up, so etcd must know that it has only one before a pod ends",
        zh: "中断服务的时段。两个成员必须都在线，所以先要让 etcd 知道只剩一个成员，才能结束 Pod",
      }).toEqual([]);
      scene
        .expect(scene.play.etcd.members.length, {
          en: "Members after size 2 became 1",
          zh: "size 从 2 改为 1 之后的成员个数",
        })
        .toBe(1);
    },
  );

  lab.test(
    "shrink.back",
    { en: "Down to one, and up to three again", zh: "减到一个，再增加到三个" },
    async (t) => {
      const scene = await Scene.of(t, 3);
      await scene.play.change({ size: 1 });
      await scene.reach(["db-0"]);
      await scene.play.change({ size: 3 });
      await scene.until(() => scene.play.etcd.members.join() === membersUpTo(3).join());
      t.expect(scene.play.etcd.refusals, {
        en: "Why etcd did not start in the new pods. A disk of a member that was removed is of no use to a new one",
        zh: "etcd 没有在新 Pod 里启动的原因。已移除成员的磁盘，新成员不能用",
      }).toEqual([]);
      await scene.reach(membersUpTo(3));
    },
  );

  lab.test(
    "shrink.broken-first",
    { en: "A member that is down goes first", zh: "先移除不在线的成员" },
    async (t) => {
      const scene = await Scene.of(t, 3);
      scene.play.etcd.stuck.add("db-1");
      await scene.play.losePod("db-1");
      await scene.play.change({ size: 2 });
      await scene.reach(["db-0", "db-2"], {
        en: "size 3 became 2 while db-1 was down. Without db-2, one of two members would be up, so etcd refuses to let it go",
        zh: "db-1 不在线时 size 从 3 改为 2（如果移除 db-2，两个成员中只有一个在线，所以 etcd 会拒绝）",
      });
    },
  );

  lab.test(
    "shrink.half-done",
    {
      en: "Killed after a member left etcd: its pod and its claim go, too",
      zh: "成员离开 etcd 之后被杀掉：它的 Pod 和 PVC 也会清理掉",
    },
    async (t) => {
      const scene = await Scene.of(t, 2);
      scene.play.crashAt("memberRemove");
      await scene.play.change({ size: 1 });
      await scene.until(() => scene.play.objects.length === 3, 20_000);
      scene
        .expect(scene.play.objects.length, {
          en: "Objects of the cluster (Service, claim, pod), when the operator was killed right after memberRemove",
          zh: "Operator 在 memberRemove 之后立即被杀掉，集群最终的对象个数（Service、PVC、Pod）",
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
        en: "size went from 1 to 2 and back, while the pod db-1 could not start. A learner counts as a member",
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
            en: `Objects of a cluster with the members db-0, db-1 and db-10, after size became 2 while ${down} was down`,
            zh: `集群的成员是 db-0、db-1 和 db-10。${down} 不在线时 size 改为 2，之后集群的对象`,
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
