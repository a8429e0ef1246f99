import { deepCopy, type CustomResource, type CustomResourceDefinition } from "@reconcile/api";
import { expectEach } from "@/labs/world/testing/expect-each";
import { databases, webhook } from "../databases";
import { customResources, type CustomResourceParts } from "../registry/custom-resources";
import { World } from "@/labs/world/world";
import { frozen } from "@/labs/world/testing/given";
import { Journey } from "./journey";
import type { Builder, Context } from "./student";

const database = (version: string, spec: object): CustomResource => ({
  apiVersion: `example.com/${version}`,
  kind: "Database",
  metadata: { name: "main" },
  spec: { engine: "postgres", ...spec },
});

const codecOf = (t: Context, crd: CustomResourceDefinition) =>
  new t.student.codec.CustomResourceCodec(
    frozen(crd),
    new t.student.converter.CRConverter(frozen(crd), webhook),
  );

export function codecTests(lab: Builder): void {
  lab.test(
    "codec.decode",
    {
      en: "decode prunes and defaults an object using its own version's schema",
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
          en: "A v1 Database has the unknown field spec.replica and a null size. decode should remove and report the unknown field, and default replicas to 1 and size to 10Gi",
          zh: "v1 的 Database 带有未知字段 spec.replica，size 为 null。decode 应删除并报告未知字段，再把 replicas 和 size 填为默认的 1 和 10Gi",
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
      en: "encode converts to the storage version and prunes fields that this version does not define",
      zh: "encode 转换成存储版本，并裁剪该版本没有的字段",
    },
    async (t) => {
      const journey = new Journey(t);
      const object = journey.show("sent", database("v2", { replicas: 2, backups: true }));
      const stored = await codecOf(t, databases({ storage: "v1" })).encode(object);
      t.expect(journey.show("stored", stored), {
        en: "A v2 Database is stored as v1, with the conversion strategy None. v1 has no backups field, so encode should remove it. It should not fill in the defaults of v1",
        zh: "v2 的 Database 要以 v1 存储，转换策略是 None。v1 没有 backups 字段，所以 encode 应删除它，但不应填入 v1 的默认值",
      }).toEqual(database("v1", { replicas: 2 }));
    },
  );

  lab.test(
    "codec.read",
    {
      en: "read applies the stored version's defaults, then converts",
      zh: "读出的对象先按存储时的版本填充默认值，再转换版本",
    },
    async (t) => {
      const journey = new Journey(t);
      const old = database("v1", { replicas: 1 });
      const stored = journey.show("stored", old);
      const crd = databases({ storage: "v2", strategy: "Webhook" });
      const [read] = await codecOf(t, crd).read([stored], "v2");
      t.expect(journey.show("read", read), {
        en: "A Database was stored as v1 without a size, and is read as v2. It should get v1's default size before the webhook converts it, but not v2's default for backups",
        zh: "一个没有 size 的 Database 以 v1 存储，现在以 v2 读取。应先填上 v1 的默认 size 再交给 webhook 转换，不应填充 v2 中 backups 的默认值",
      }).toEqual(database("v2", { replicas: 1, storage: { size: "10Gi" } }));
      t.expect(stored, {
        en: "read should not modify the object it is given, which comes from a cache",
        zh: "read 不应修改传入的对象，因为它来自缓存",
      }).toEqual(old);
    },
  );

  lab.test(
    "codec.around-conversion",
    {
      en: "Objects are pruned before and after conversion, using the right version's schema",
      zh: "转换前后都要裁剪，各用对应版本的 schema",
    },
    async (t) => {
      const crd = databases({ storage: "v2" });
      const [v1, v2] = crd.spec.versions;
      if (v1 && v2) crd.spec.versions = [{ ...v1, name: "v2beta1" }, v1, v2];
      const asked: unknown[] = [];
      const codec = new t.student.codec.CustomResourceCodec(frozen(crd), {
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
        en: "decode should remove two fields from this v2 Database: engine, which is null and has no default, and size, which v2 does not define",
        zh: "decode 应从这个 v2 的 Database 中删除两个字段：值为 null 且没有默认值的 engine，以及 v2 没有定义的 size",
      }).toEqual(tidy("v2", { replicas: 1, backups: false }));

      t.expect(await codec.encode(database("v1", { size: "1Gi" })), {
        en: "When a v1 Database is encoded as v2, the converter keeps size, sets engine to null and adds a field called junk. encode should remove all three",
        zh: "把 v1 的 Database 编码为 v2 时，转换器保留了 size，把 engine 设为 null，还添加了字段 junk。encode 应删除这三个字段",
      }).toEqual(tidy("v2", {}));

      asked.length = 0;
      const stored = () => [
        database("v1", { engine: null, backups: true }),
        database("v2", { size: "1Gi" }),
      ];
      const given = stored();
      const read = await codec.read(given, "v1");
      t.expect(asked, {
        en: "read is given a v1 and a v2 Database. It should prune and default each with its own schema, then pass both to the converter in one call. Calls to the converter",
        zh: "read 收到一个 v1 和一个 v2 的 Database。应先按各自的 schema 裁剪并填充默认值，再一次性交给转换器。对转换器的调用",
      }).toEqual([
        [
          tidy("v1", { replicas: 1, size: "10Gi" }),
          database("v2", { replicas: 1, backups: false }),
        ],
      ]);
      t.expect(read, {
        en: "The converter sets engine to null and adds a field called junk. read should remove both from the converted objects",
        zh: "转换器把 engine 设为 null，还添加了字段 junk。read 应从转换结果中删除这两个字段",
      }).toEqual([tidy("v1", { replicas: 1, size: "10Gi" }), tidy("v1", { replicas: 1 })]);
      t.expect(given, {
        en: "read should not modify the objects it is given",
        zh: "read 不应修改传入的对象",
      }).toEqual(stored());
    },
  );

  lab.test(
    "codec.failure",
    {
      en: "If conversion fails, nothing is stored or returned",
      zh: "转换失败时，不存储也不返回任何对象",
    },
    (t) =>
      t.failEachCall(async (calls) => {
        const crd = databases({ storage: "v2", strategy: "Webhook" });
        const codec = new t.student.codec.CustomResourceCodec(
          frozen(crd),
          new t.student.converter.CRConverter(frozen(crd), calls.wrap("webhook", webhook)),
        );
        const outcome = await codec
          .encode(database("v1", {}))
          .then(() => codec.read([database("v1", {})], "v2"))
          .then(
            () => "resolved",
            () => "rejected",
          );
        t.expect(outcome, {
          en: "A v1 Database is encoded and then read as v2. Both encode and read should reject if their conversion fails, and resolve otherwise",
          zh: "先对 v1 的 Database 调用 encode，再以 v2 调用 read。转换失败时调用应抛出错误，否则应成功",
        }).toBe(calls.failed === undefined ? "resolved" : "rejected");
      }),
  );

  lab.test(
    "codec.served",
    {
      en: "An API server uses your code to serve a kind in two versions",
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
      expectEach(
        t,
        [created, read, changed].map(show),
        {
          en: "A Database is created as v1, given a status, then read and updated as v2, the storage version",
          zh: "以 v1 创建 Database 并写入 status，再以存储版本 v2 读取和更新",
        },
        [
          { en: "The response to the create", zh: "创建的响应" },
          { en: "The response to the read", zh: "读取的响应" },
          { en: "The response to the update", zh: "更新的响应" },
        ],
      ).toEqual([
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
