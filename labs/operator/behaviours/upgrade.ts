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
    { en: "An upgrade replaces the pod and keeps its disk", zh: "升级时替换 Pod，保留磁盘" },
    async (t) => {
      const scene = await Scene.of(t, 1);
      await scene.play.change({ version: "3.6.1" });
      await scene.until(() => scene.play.etcd.starts.length === 2, 10_000);
      scene
        .expect(versions(scene), {
          en: "The version changed from 3.5.21 to 3.6.1. The cluster's only pod should run the new version",
          zh: "version 从 3.5.21 改为 3.6.1 之后，唯一的 Pod 应运行新版本",
        })
        .toEqual(["db-0 v3.6.1"]);
      scene.expectSafe({ en: "after the upgrade", zh: "升级之后" });
    },
  );

  lab.test(
    "upgrade.all",
    {
      en: "Every pod is upgraded without an outage",
      zh: "每个 Pod 都换成新版本，etcd 始终能响应",
    },
    async (t) => {
      const scene = await Scene.of(t, 3);
      await scene.play.change({ version: "3.6.1" });
      const wanted = membersUpTo(3).map((name) => `${name} v3.6.1`);
      await scene.until(() => versions(scene).join() === wanted.join());
      scene
        .expect(versions(scene), {
          en: "The version changed from 3.5.21 to 3.6.1. Every pod should run the new version",
          zh: "version 从 3.5.21 改为 3.6.1 之后，每个 Pod 都应运行新版本",
        })
        .toEqual(wanted);
      t.expect(outagesOf(scene), {
        en: "etcd lost quorum during the upgrade. Two of the three members must stay up. Outages",
        zh: "升级期间 etcd 失去了多数派。三个成员中必须始终有两个在线。服务中断的时段",
      }).toEqual([]);
      scene.expectSafe({ en: "after the upgrade", zh: "升级之后" });
    },
  );

  lab.test(
    "upgrade.leader-last",
    { en: "The leader's pod is upgraded last", zh: "最后升级 Leader 的 Pod" },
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
          en: "db-1 is the leader, so its pod should be replaced last. Stopping a leader forces an election. Last pod replaced",
          zh: "db-1 是 Leader，它的 Pod 应最后替换，因为每次停掉 Leader 都会触发选举。最后替换的 Pod",
        })
        .toBe("db-1");
    },
  );

  lab.test(
    "upgrade.back",
    { en: "Rolling back replaces a stuck pod", zh: "回滚版本时替换卡住的 Pod" },
    async (t) => {
      const scene = await Scene.of(t, 3);
      scene.play.etcd.stuck.add("v3.66.1");
      await scene.play.change({ version: "3.66.1" });
      await scene.rest(10_000);
      await scene.play.change({ version: "3.5.21" });
      await scene.reach(membersUpTo(3), {
        en: "rolling back from 3.66.1, a version that does not exist. If every step waits for all members to be healthy, the stuck pod is never replaced",
        zh: "version 从不存在的 3.66.1 回滚（如果每一步都要等所有成员健康，卡住的 Pod 就永远不会被替换）",
      });
      t.expect(outagesOf(scene), {
        en: "etcd lost quorum while one pod was stuck on a nonexistent version. Do not replace a ready pod until all members are healthy. Outages",
        zh: "一个 Pod 卡在不存在的版本上时，etcd 失去了多数派。所有成员都健康之后，才能替换已就绪的 Pod。服务中断的时段",
      }).toEqual([]);
      t.expect(scene.writes("memberRemove"), {
        en: "No member should be removed. To change a member's version, delete only its pod",
        zh: "不应移除任何成员。更换版本只需删除 Pod",
      }).toEqual([]);
    },
  );

  lab.test(
    "upgrade.back-unanswered",
    {
      en: "A stuck pod is replaced even when no member responds",
      zh: "即使没有成员响应，也要替换卡住的 Pod",
    },
    async (t) => {
      const scene = await stuckOnBadVersion(t);
      await scene.play.change({ version: "3.5.21" });
      await scene.reach(["db-0"], {
        en: "rolling back from the nonexistent version 3.66.1. While the only pod is stuck, seen.members is undefined",
        zh: "唯一的 Pod 卡在不存在的 3.66.1 上（此时 seen.members 是 undefined），随后版本回滚",
      });
    },
  );
}
