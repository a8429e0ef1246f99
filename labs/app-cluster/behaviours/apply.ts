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
        en: "The stored data after the first apply",
        zh: "第一次 apply 后保存的数据",
      }).toEqual({ a: "1", b: "1" });
      await cluster.apply(config({ a: "2" }));
      t.expect(stored(cluster)?.data, {
        en: "The stored data after changing a and removing b",
        zh: "修改 a、删除 b 之后保存的数据",
      }).toEqual({ a: "2" });
    },
  );
  lab.test(
    "apply.repeat",
    { en: "Applying the same manifest again writes nothing", zh: "重复应用同一份清单不产生写入" },
    async (t) => {
      const manifest = workloadOf(t, "Deployment", "api");
      const cluster = new TestCluster(t);
      await cluster.apply(manifest);
      await cluster.apply(manifest);
      t.expect(cluster.takeWrites(), {
        en: "The writes from applying one Deployment twice",
        zh: "同一个 Deployment 应用两次所产生的写请求",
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
          en: "The team label and the backup annotation after an update",
          zh: "更新后的 team 标签和 backup 注解",
        },
      ).toEqual({ team: "chat", backup: "daily" });
      await clientOf(cluster.world.client, "ConfigMap").patch(
        "api",
        "application/merge-patch+json",
        { metadata: { finalizers: ["example.com/keep"] } },
      );
      await cluster.apply(config({ a: "3" }));
      t.expect(stored(cluster)?.metadata?.finalizers, {
        en: "The finalizers after an update. Keep all of the live metadata",
        zh: "更新后的 finalizers。原有的 metadata 要全部保留",
      }).toEqual(["example.com/keep"]);
    },
  );
  lab.test(
    "apply.conflict",
    { en: "A conflict is retried with a fresh copy", zh: "发生冲突时重新读取再试" },
    async (t) => {
      const cluster = new TestCluster(t);
      await cluster.apply(config({ a: "1" }));
      cluster.world.faults.next({ verb: "update" }, "outrun");
      await cluster.apply(config({ a: "2" }));
      t.expect(stored(cluster)?.data, {
        en: "The stored data after a conflict",
        zh: "发生冲突后保存的数据",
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
        en: "The error that apply throws when get returns 503",
        zh: "get 返回 503 时 apply 抛出的错误",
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
          en: "The manifest after apply, which must not modify it",
          zh: "apply 之后的清单（不应被修改）",
        }).toBe(text);
        t.expect(
          cluster.takeWrites().map((verb) => verb.replace("patch", "update")),
          {
            en: `The writes from applying ${text}. The manifest before it was ${previous}`,
            zh: `应用 ${text} 所产生的写请求。上一次应用的清单是 ${previous}`,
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
        en: "The manifest after apply, which must not modify it",
        zh: "apply 之后的清单（不应被修改）",
      }).toBe(text);
      t.expect(stored(cluster)?.metadata?.labels?.tier, {
        en: "The stored label tier of an object that apply created",
        zh: "apply 创建的对象上保存的标签 tier",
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
          en: "Someone added a label between apply's get and its update. The stored object afterwards. Send the live resourceVersion, so that the server reports the conflict",
          zh: "在 apply 的 get 和 update 之间，别人加了一个标签。最终保存的对象。请带上读到的 resourceVersion，服务端才能发现冲突",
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
          if (error !== undefined)
            return t
              .expect(error, { en: "The error that apply throws", zh: "apply 抛出的错误" })
              .toContain("etcd is down");
          t.expect(stored(cluster)?.data, {
            en: "apply returned without an error. The stored data at that moment",
            zh: "apply 正常返回，此时保存的数据",
          }).toEqual({ a });
        }
      }),
  );
}
