import { deepCopy, type CustomResource, type CustomResourceDefinition } from "@reconcile/api";
import { databases, webhook } from "../databases";
import { customResources, type CustomResourceParts } from "../registry/custom-resources";
import { World } from "@/labs/world/world";
import { Journey } from "./journey";
import type { Builder, Context } from "./student";

const database = (version: string, spec: object): CustomResource => ({
  apiVersion: `example.com/${version}`,
  kind: "Database",
  metadata: { name: "main" },
  spec: { engine: "postgres", ...spec },
});

const codecOf = (t: Context, crd: CustomResourceDefinition) =>
  new t.student.codec.CustomResourceCodec(crd, new t.student.converter.CRConverter(crd, webhook));

export function codecTests(lab: Builder): void {
  lab.test(
    "codec.decode",
    {
      en: "What a client sends is pruned and gets its defaults, by the schema of its own version",
      zh: "客户端发来的对象按它自己版本的 schema 裁剪、去掉 null、填充默认值",
    },
    (t) => {
      const journey = new Journey(t);
      const object = journey.show("sent", database("v1", { replica: 3, size: null }));
      const unknown = codecOf(t, databases()).decode(object);
      journey.show("decoded", object);
      t.expect(
        { object, unknown },
        {
          en: "A Database of v1 with the unknown field spec.replica and size null. In v1, replicas is 1 by default and size 10Gi",
          zh: "v1 的 Database，有未知字段 spec.replica，size 为 null。在 v1 中，replicas 默认为 1，size 默认为 10Gi",
        },
      ).toEqual({
        object: database("v1", { replicas: 1, size: "10Gi" }),
        unknown: ["spec.replica"],
      });
    },
  );

  lab.test(
    "codec.encode",
    {
      en: "An object is stored in the storage version, without the fields that this version does not know",
      zh: "对象以存储版本写入，存储版本不认识的字段会丢掉",
    },
    async (t) => {
      const journey = new Journey(t);
      const object = journey.show("sent", database("v2", { replicas: 2, backups: true }));
      const stored = await codecOf(t, databases({ storage: "v1" })).encode(object);
      t.expect(journey.show("stored", stored), {
        en: "A Database of v2 on its way to etcd. The storage version is v1, which knows no backups, and the conversion strategy is None",
        zh: "v2 的 Database 写入 etcd。存储版本是 v1，没有 backups 字段；转换策略是 None",
      }).toEqual(database("v1", { replicas: 2 }));
    },
  );

  lab.test(
    "codec.read",
    {
      en: "An object that is read gets the defaults of the version in which it was stored, and is then converted",
      zh: "读出的对象先按存储时的版本填充默认值，再转换版本",
    },
    async (t) => {
      const journey = new Journey(t);
      const old = database("v1", { replicas: 1 });
      const stored = journey.show("stored", old);
      const crd = databases({ storage: "v2", strategy: "Webhook" });
      const [read] = await codecOf(t, crd).read([stored], "v2");
      t.expect(journey.show("read", read), {
        en: "A Database that was stored in v1, before size had the default 10Gi there. A client reads it in v2, to which the webhook moves the size. The default of backups is one of v2, and not filled in",
        zh: "一个以 v1 存储的 Database，当时 v1 的 size 还没有默认值 10Gi。客户端以 v2 读取，webhook 会移动 size 的位置。backups 的默认值属于 v2，不会填充",
      }).toEqual(database("v2", { replicas: 1, storage: { size: "10Gi" } }));
      t.expect(stored, {
        en: "The object that was given to read, afterwards. It is in a cache",
        zh: "传给 read 的那个对象，读取之后。它来自缓存",
      }).toEqual(old);
    },
  );

  lab.test(
    "codec.around-conversion",
    {
      en: "Objects are tidied on both sides of one conversion, each with the schema of its version",
      zh: "在一次转换的前后都要整理对象，各用自己版本的 schema",
    },
    async (t) => {
      const crd = databases({ storage: "v2" });
      const [v1, v2] = crd.spec.versions;
      if (v1 && v2) crd.spec.versions = [{ ...v1, name: "v2beta1" }, v1, v2];
      const asked: unknown[] = [];
      const codec = new t.student.codec.CustomResourceCodec(crd, {
        async convert(objects, version) {
          asked.push(deepCopy(objects));
          return objects.map((object) => ({
            ...object,
            apiVersion: `example.com/${version}`,
            spec: { ...(object.spec as object), engine: null, junk: 1 },
          }));
        },
      });
      const tidy = (version: string, spec: object) => ({ ...database(version, {}), spec });
      const sent = database("v2", { engine: null, size: "1Gi" });
      codec.decode(sent);
      t.expect(sent, {
        en: "A Database of v2 after decode. It has engine null, which has no default, and size, which only v1 and v2beta1 know",
        zh: "v2 的 Database 经过 decode 之后。它的 engine 为 null 且没有默认值，还带有只有 v1 和 v2beta1 才认识的 size",
      }).toEqual(tidy("v2", { replicas: 1, backups: false }));
      t.expect(await codec.encode(database("v1", { size: "1Gi" })), {
        en: "A Database of v1 with a size, encoded for v2. The converter keeps size, sets engine to null and adds the field junk",
        zh: "带有 size 的 v1 Database 编码为 v2。转换器保留了 size，把 engine 设为 null，并添加了字段 junk",
      }).toEqual(tidy("v2", {}));
      asked.length = 0;
      const stored = () => [
        database("v1", { engine: null, backups: true }),
        database("v2", { size: "1Gi" }),
      ];
      const given = stored();
      const read = await codec.read(given, "v1");
      t.expect(asked, {
        en: "What read passes to each call of the converter, for a Database of v1 with engine null and backups, and one of v2 with a size",
        zh: "读取两个 Database：一个是 v1，engine 为 null 且带有 backups；一个是 v2，带有 size。read 每次调用转换器时传入的对象",
      }).toEqual([
        [
          tidy("v1", { replicas: 1, size: "10Gi" }),
          database("v2", { replicas: 1, backups: false }),
        ],
      ]);
      t.expect(read, {
        en: "The same two objects as read returns them in v1. The converter sets engine to null and adds the field junk",
        zh: "read 以 v1 返回的这两个对象。转换器把 engine 设为 null，并添加了字段 junk",
      }).toEqual([tidy("v1", { replicas: 1, size: "10Gi" }), tidy("v1", { replicas: 1 })]);
      t.expect(given, {
        en: "The objects that were given to read, afterwards",
        zh: "传给 read 的对象在调用之后的样子",
      }).toEqual(stored());
    },
  );

  lab.test(
    "codec.failure",
    {
      en: "If the conversion fails, nothing is stored or returned",
      zh: "转换失败时，不存储也不返回任何对象",
    },
    (t) =>
      t.failEachCall(async (calls) => {
        const crd = databases({ storage: "v2", strategy: "Webhook" });
        const codec = new t.student.codec.CustomResourceCodec(
          crd,
          new t.student.converter.CRConverter(crd, calls.wrap("webhook", webhook)),
        );
        const outcome = await codec
          .encode(database("v1", {}))
          .then(() => codec.read([database("v1", {})], "v2"))
          .then(
            () => "resolved",
            () => "rejected",
          );
        t.expect(outcome, {
          en: "The outcome of encode and then read, for a Database of v1 that has to become v2",
          zh: "先 encode 再 read 一个需要转换成 v2 的 v1 Database，得到的结果",
        }).toBe(calls.failed === undefined ? "resolved" : "rejected");
      }),
  );

  lab.test(
    "codec.served",
    {
      en: "An API server serves your kind in both versions",
      zh: "API Server 用你的代码，同时以两个版本提供这种资源",
    },
    async (t) => {
      const { validation, strategy } = t.student;
      const parts: CustomResourceParts = {
        ...validation,
        ...strategy,
        codec: (crd) => codecOf(t, crd),
      };
      const crd = databases({ storage: "v2", strategy: "Webhook" });
      const world = new World(t.sim(), { resources: customResources(crd, parts, webhook) });
      const client = (version: string) =>
        world.client.resource<CustomResource>(
          { group: "example.com", version, resource: "databases" },
          "shop",
        );
      const created = await client("v1").create(database("v1", { size: "20Gi" }));
      await client("v1").updateStatus({ ...created, status: { readyReplicas: 1 } });
      const read = await client("v2").get("main");
      const changed = await client("v2").update({
        ...read,
        spec: { engine: "postgres", replicas: 3 },
      });
      const show = ({ apiVersion, metadata, spec, status }: CustomResource) => ({
        apiVersion,
        generation: metadata?.generation,
        spec,
        status,
      });
      t.expect([created, read, changed].map(show), {
        en: "A Database is created in v1, gets a status, is read in v2, and is changed in v2. The storage version is v2, where backups is false by default",
        zh: "以 v1 创建 Database，写入 status，以 v2 读取，再以 v2 修改。存储版本是 v2，其中 backups 默认为 false",
      }).toEqual([
        {
          apiVersion: "example.com/v1",
          generation: 1,
          spec: { engine: "postgres", replicas: 1, size: "20Gi" },
          status: undefined,
        },
        {
          apiVersion: "example.com/v2",
          generation: 1,
          spec: { engine: "postgres", replicas: 1, backups: false, storage: { size: "20Gi" } },
          status: { readyReplicas: 1 },
        },
        {
          apiVersion: "example.com/v2",
          generation: 2,
          spec: { engine: "postgres", replicas: 3, backups: false },
          status: { readyReplicas: 1 },
        },
      ]);
    },
  );
}
