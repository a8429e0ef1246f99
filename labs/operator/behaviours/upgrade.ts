import type { Pod } from "@reconcile/api";
import { membersUpTo, Scene } from "./scene";
import { outagesOf } from "./shrink";
import type { Builder, Context } from "./student";

export const versions = ({ play }: Scene): string[] =>
  play.world
    .objects<Pod>("pods")
    .map(({ metadata, spec }) => `${metadata?.name} ${spec?.containers[0]?.image?.split(":")[1]}`);

/** A cluster whose only pod was upgraded to a version that does not start. */
export async function stuckOnBadVersion(t: Context): Promise<Scene> {
  const scene = await Scene.of(t, 1);
  scene.play.etcd.stuck.add("v3.66.1");
  await scene.play.change({ version: "3.66.1" });
  await scene.until(() => versions(scene).includes("db-0 v3.66.1"), 10_000);
  return scene;
}

/** Stage 7: a new version, pod by pod. */
export function upgradeTests(lab: Builder): void {
  lab.test(
    "upgrade.one",
    { en: "A pod is replaced, and keeps its disk", zh: "替换 Pod，磁盘不变" },
    async (t) => {
      const scene = await Scene.of(t, 1);
      await scene.play.change({ version: "3.6.1" });
      await scene.until(() => scene.play.etcd.starts.length === 2, 10_000);
      scene
        .expect(versions(scene), {
          en: "The pod of a cluster of size 1, after version 3.5.21 became 3.6.1",
          zh: "size 为 1 的集群，version 从 3.5.21 改为 3.6.1 之后的 Pod",
        })
        .toEqual(["db-0 v3.6.1"]);
      scene.expectSafe({ en: "after the upgrade", zh: "升级之后" });
    },
  );

  lab.test(
    "upgrade.all",
    {
      en: "Every pod gets the new version, and etcd keeps answering",
      zh: "每个 Pod 都换成新版本，etcd 始终能响应",
    },
    async (t) => {
      const scene = await Scene.of(t, 3);
      await scene.play.change({ version: "3.6.1" });
      const wanted = membersUpTo(3).map((name) => `${name} v3.6.1`);
      await scene.until(() => versions(scene).join() === wanted.join());
      scene
        .expect(versions(scene), {
          en: "Pods after version 3.5.21 became 3.6.1",
          zh: "version 从 3.5.21 改为 3.6.1 之后的 Pod",
        })
        .toEqual(wanted);
      t.expect(outagesOf(scene), {
        en: "Times without a majority during the upgrade. Two of three members have to be up",
        zh: "升级过程中没有多数派的时段。三个成员中要有两个在线",
      }).toEqual([]);
      scene.expectSafe({ en: "after the upgrade", zh: "升级之后" });
    },
  );

  lab.test(
    "upgrade.leader-last",
    { en: "The leader's pod comes last", zh: "最后才轮到 leader 的 Pod" },
    async (t) => {
      const scene = await Scene.of(t, 3);
      // Without its leader, etcd elects the next one.
      await scene.play.losePod("db-0");
      await scene.reach(membersUpTo(3));
      const before = scene.play.etcd.starts.length;
      await scene.play.change({ version: "3.6.1" });
      await scene.until(() => scene.play.etcd.starts.length === before + 3);
      scene
        .expect(scene.play.etcd.starts.slice(before).at(-1), {
          en: "The pod that is replaced last, when db-1 is the leader. Each end of a leader costs an election",
          zh: "db-1 是 leader 时，最后替换的 Pod。leader 每结束一次，就要重新选举一次",
        })
        .toBe("db-1");
    },
  );

  lab.test(
    "upgrade.back",
    { en: "Back to the old version: the stuck pod is freed", zh: "改回旧版本：卡住的 Pod 能恢复" },
    async (t) => {
      const scene = await Scene.of(t, 3);
      scene.play.etcd.stuck.add("v3.66.1");
      await scene.play.change({ version: "3.66.1" });
      await scene.rest(10_000);
      await scene.play.change({ version: "3.5.21" });
      await scene.reach(membersUpTo(3), {
        en: "the version was set back from 3.66.1, which does not exist. If every step waits until all members are healthy, the stuck pod is never replaced",
        zh: "version 从并不存在的 3.66.1 改回（如果每一步都要等所有成员健康，卡住的 Pod 就永远不会被替换）",
      });
      t.expect(outagesOf(scene), {
        en: "Times without a majority while one pod was stuck on a version that does not exist. No ready pod may be replaced until all members are healthy",
        zh: "一个 Pod 卡在不存在的版本上期间，没有多数派的时段。所有成员都健康之后，才能替换已就绪的 Pod",
      }).toEqual([]);
      t.expect(scene.writes("memberRemove"), {
        en: "Members that were removed on the way. To change a pod's version, delete only the pod",
        zh: "这期间被移除的成员。更换版本只需要删除 Pod",
      }).toEqual([]);
    },
  );

  lab.test(
    "upgrade.back-unanswered",
    {
      en: "A stuck pod is replaced even when no member answers",
      zh: "即使没有成员响应，也要替换卡住的 Pod",
    },
    async (t) => {
      const scene = await stuckOnBadVersion(t);
      await scene.play.change({ version: "3.5.21" });
      await scene.reach(["db-0"], {
        en: "the only pod was stuck on 3.66.1, which does not exist, and the version was set back. Meanwhile seen.members is undefined",
        zh: "唯一的 Pod 卡在不存在的 3.66.1 上，随后 version 被改回（这期间 seen.members 是 undefined）",
      });
    },
  );
}
