import { newServiceUnavailable, type ConfigMap } from "@reconcile/api";
import type { Manifest } from "../starter/app";
import { clientOf, TestCluster } from "./cluster";
import { workloadOf } from "./scene";
import type { Builder } from "./student";

export const config = (data: Record<string, string>): Manifest => ({
  apiVersion: "v1",
  kind: "ConfigMap",
  metadata: { name: "api" },
  data,
});
const stored = ({ world }: TestCluster) => world.objects<ConfigMap>("configmaps")[0];

export function applyTests(lab: Builder): void {
  lab.test(
    "apply.create",
    {
      en: "A missing object is created, and a changed one is updated",
      zh: "对象不存在就创建，有变化就更新",
    },
    async (t) => {
      const cluster = new TestCluster(t);
      await cluster.apply(config({ a: "1", b: "1" }));
      t.expect(stored(cluster)?.data, {
        en: "The first apply should create the ConfigMap with the manifest's data",
        zh: "第一次 apply 应按清单的 data 创建 ConfigMap",
      }).toEqual({ a: "1", b: "1" });
      await cluster.apply(config({ a: "2" }));
      t.expect(stored(cluster)?.data, {
        en: 'The new manifest changes the key "a" and removes "b". The stored data should match it',
        zh: "新清单修改了键 a，删除了键 b。保存的 data 应与它一致",
      }).toEqual({ a: "2" });
    },
  );
  lab.test(
    "apply.repeat",
    { en: "Applying the same manifest again writes nothing", zh: "重复应用同一份清单不产生写入" },
    async (t) => {
      const manifest = workloadOf(t, "Deployment", "api");
      const before = JSON.stringify(manifest);
      const cluster = new TestCluster(t);
      await cluster.apply(manifest);
      await cluster.apply(manifest);

      const writes = cluster.takeWrites();
      if (writes.length > 1 && JSON.stringify(manifest) !== before) {
        t.fail({
          en: "apply changed the manifest that it was given, and wrote again when that manifest was applied a second time. Change a copy, so that the manifest keeps its checksum",
          zh: "apply 修改了传入的清单，再次应用这份清单时又写入了一次。请修改副本，这样清单的校验和才不会变",
        });
      }
      t.expect(writes, {
        en: "The same Deployment was applied twice. Only the first apply should write",
        zh: "同一个 Deployment 应用了两次，只有第一次应产生写请求",
      }).toEqual(["create"]);
    },
  );
  lab.test(
    "apply.metadata",
    {
      en: "An update keeps other people's labels and annotations",
      zh: "更新时保留别人添加的标签和注解",
    },
    async (t) => {
      const cluster = new TestCluster(t);
      await clientOf(cluster.world.client, "ConfigMap").create({
        ...config({}),
        metadata: { name: "api", labels: { team: "chat" }, annotations: { backup: "daily" } },
      });
      await cluster.apply(config({ a: "2" }));
      const { labels, annotations } = stored(cluster)?.metadata ?? {};
      t.expect(
        { team: labels?.team, backup: annotations?.backup },
        {
          en: 'An update should keep the label "team" and the annotation "backup", which someone else added',
          zh: "更新时应保留别人添加的标签 team 和注解 backup",
        },
      ).toEqual({ team: "chat", backup: "daily" });
      await clientOf(cluster.world.client, "ConfigMap").patch(
        "api",
        "application/merge-patch+json",
        { metadata: { finalizers: ["example.com/keep"] } },
      );
      await cluster.apply(config({ a: "3" }));
      t.expect(stored(cluster)?.metadata?.finalizers, {
        en: "An update should keep all of the live metadata, including finalizers",
        zh: "更新时应保留原有的全部 metadata，包括 finalizers",
      }).toEqual(["example.com/keep"]);
    },
  );
  lab.test(
    "apply.conflict",
    {
      en: "After a conflict, apply reads the object again and retries",
      zh: "发生冲突时重新读取再试",
    },
    async (t) => {
      const cluster = new TestCluster(t);
      await cluster.apply(config({ a: "1" }));
      cluster.world.faults.next({ verb: "update" }, "outrun");
      await cluster.apply(config({ a: "2" }));
      t.expect(stored(cluster)?.data, {
        en: "The first update hit a conflict. apply should retry, and store the new data",
        zh: "第一次更新发生冲突，apply 应重试并保存新的数据",
      }).toEqual({ a: "2" });
    },
  );
  lab.test(
    "apply.errors",
    { en: "A failed read doesn't mean that the object is missing", zh: "读取失败不等于对象不存在" },
    async (t) => {
      const cluster = new TestCluster(t);
      cluster.world.faults.next({ verb: "get" }, newServiceUnavailable("etcd is down"));
      t.expect(await cluster.apply(config({})).then(() => "", String), {
        en: "get returned 503, so apply should throw that error instead of creating the object",
        zh: "get 返回了 503，apply 应抛出这个错误，而不是创建对象",
      }).toContain("etcd is down");
    },
  );

  lab.test(
    "apply.checksum",
    {
      en: "Every write stores the checksum of the whole manifest",
      zh: "每次写入都保存整份清单的校验和",
    },
    async (t) => {
      const cluster = new TestCluster(t);
      const labeled = { ...config({ a: "1" }), metadata: { name: "api", labels: { tier: "web" } } };
      const steps = [
        [config({ a: "1" }), ["create"]],
        [config({ a: "2" }), ["update"]],
        [config({ a: "2" }), []],
        [config({ a: "1" }), ["update"]],
        [labeled, ["update"]],
        [labeled, []],
      ] as const;
      let previous = "-";
      for (const [manifest, writes] of steps) {
        const text = JSON.stringify(manifest);
        await cluster.apply(manifest);
        t.expect(JSON.stringify(manifest), {
          en: "apply must not modify the manifest that it was given",
          zh: "apply 不能修改传入的清单",
        }).toBe(text);
        t.expect(
          cluster.takeWrites().map((verb) => verb.replace("patch", "update")),
          {
            en: `apply should write only if the manifest has changed. It was given ${text}, and the previous manifest was ${previous}`,
            zh: `只有清单变化时，apply 才应写入。这次的清单是 ${text}，上一次的是 ${previous}`,
          },
        ).toEqual([...writes]);
        previous = text;
      }
    },
  );

  lab.test(
    "apply.own-metadata",
    {
      en: "A new object gets the manifest's own labels",
      zh: "新对象要带上清单自己的标签",
    },
    async (t) => {
      const cluster = new TestCluster(t);
      const manifest = {
        ...config({}),
        metadata: { name: "api", labels: { tier: "web" }, annotations: { owner: "ann" } },
      };
      const text = JSON.stringify(manifest);
      await cluster.apply(manifest);
      t.expect(JSON.stringify(manifest), {
        en: "apply must not modify the manifest that it was given",
        zh: "apply 不能修改传入的清单",
      }).toBe(text);
      t.expect(stored(cluster)?.metadata?.labels?.tier, {
        en: 'An object that apply creates should have the manifest\'s label "tier"',
        zh: "apply 创建的对象应带有清单中的标签 tier",
      }).toBe("web");
    },
  );

  lab.test(
    "apply.concurrent",
    {
      en: "An update doesn't overwrite a change made after the get",
      zh: "更新不会覆盖 get 之后别人做的修改",
    },
    async (t) => {
      const cluster = new TestCluster(t);
      await cluster.apply(config({ a: "1" }));
      cluster.world.faults.next({ verb: "update" }, { delay: 100 }, "outrun");
      cluster.after(50, () =>
        clientOf(cluster.world.client, "ConfigMap").patch("api", "application/merge-patch+json", {
          metadata: { labels: { team: "chat" } },
        }),
      );
      await cluster.apply(config({ a: "2" }));
      t.expect(
        { labels: stored(cluster)?.metadata?.labels, data: stored(cluster)?.data },
        {
          en: "Someone added a label between apply's get and its update. Both that label and the new data should be stored. Send the live resourceVersion, so that the server detects the conflict",
          zh: "在 apply 的 get 和 update 之间，别人加了一个标签。这个标签和新的数据都应保存下来。请带上读到的 resourceVersion，服务端才能发现冲突",
        },
      ).toEqual({ labels: { team: "chat" }, data: { a: "2" } });
    },
  );

  lab.test(
    "apply.any-failure",
    { en: "A failed request is never reported as success", zh: "请求失败时，不能当作成功" },
    (t) =>
      t.failEachCall(async (calls) => {
        const cluster = new TestCluster(t, calls);
        for (const a of ["1", "2"]) {
          const error = await cluster.apply(config({ a })).then(() => undefined, String);
          if (error !== undefined) {
            return t
              .expect(error, {
                en: "When a request fails, apply should throw that request's error",
                zh: "请求失败时，apply 应抛出该请求的错误",
              })
              .toContain("etcd is down");
          }
          t.expect(stored(cluster)?.data, {
            en: "apply returned without an error, so the new data should already be stored",
            zh: "apply 已正常返回，此时新的数据应已保存",
          }).toEqual({ a });
        }
      }),
  );
}
