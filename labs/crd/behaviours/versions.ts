import { deepCopy, type CustomResource, type FieldError } from "@reconcile/api";
import { frozen } from "@/labs/world/testing/given";
import { databases, webhook } from "../databases";
import { Journey } from "./journey";
import type { Builder, Context } from "./student";

export const named = (...names: string[]) => {
  const storage = names.find((name) => name.startsWith("*"));
  return names.map((name) => ({
    name: name.replace("*", ""),
    served: true,
    storage: name === storage,
  }));
};

const database = (name: string, version: string, spec: object): CustomResource => ({
  apiVersion: `example.com/${version}`,
  kind: "Database",
  metadata: { name, namespace: "shop", uid: `uid-${name}` },
  spec,
});

/** Converts through a webhook that a test has written, and counts its calls. */
async function convert(
  t: Context,
  objects: readonly CustomResource[],
  version: string,
  answer: (objects: readonly CustomResource[], apiVersion: string) => readonly CustomResource[],
) {
  const journey = new Journey(t);
  const asked: string[] = [];
  const converter = new t.student.converter.CRConverter(
    frozen(databases({ strategy: "Webhook" })),
    {
      convert: async (some, apiVersion) => {
        asked.push(`${some.map(({ metadata }) => metadata?.name).join(", ")} → ${apiVersion}`);
        return answer(some, apiVersion);
      },
    },
  );
  const sent = objects.map((object) => journey.show("stored", object));
  const converted = await converter.convert(sent, version);
  for (const object of converted) journey.show("converted", object);
  return { converted, asked };
}

export function versionTests(lab: Builder): void {
  lab.test(
    "versions.stored",
    {
      en: "storedVersions lists every version in which objects may have been stored",
      zh: "storedVersions 记录对象可能用过的所有存储版本",
    },
    (t) => {
      const after = (stored: string[], ...versions: string[]) =>
        t.student.stored_versions.storedVersionsAfter(frozen(stored), frozen(named(...versions)));
      t.expect(
        {
          "new definition with v1": after([], "*v1"),
          "changed to v2": after(["v1"], "v1", "*v2"),
          "changed back to v1": after(["v1", "v2"], "*v1", "v2"),
        },
        {
          en: "storedVersionsAfter should add each new storage version once, and never remove one",
          zh: "storedVersionsAfter 应把每个新的存储版本添加一次，且从不删除",
        },
      ).toEqual({
        "new definition with v1": ["v1"],
        "changed to v2": ["v1", "v2"],
        "changed back to v1": ["v1", "v2"],
      });
      const stored = ["v2", "v1beta1"];
      t.expect(
        { result: after(stored, "v3", "*v1"), input: stored },
        {
          en: "The stored versions are v2 and v1beta1, and the storage version becomes v1. storedVersionsAfter should append v1 without modifying its input",
          zh: "已存储的版本是 v2 和 v1beta1，存储版本现在改为 v1。storedVersionsAfter 应追加 v1，且不修改传入的列表",
        },
      ).toEqual({ result: ["v2", "v1beta1", "v1"], input: ["v2", "v1beta1"] });
    },
  );

  lab.test(
    "versions.errors",
    {
      en: "A version cannot be removed while objects may still be stored in it",
      zh: "只要还可能有对象以某个版本存储，就不能删除这个版本",
    },
    (t) => {
      const errors = (stored: string[], ...versions: string[]) => {
        const found = t.student.stored_versions.storedVersionsErrors(
          "status.storedVersions",
          frozen(stored),
          frozen(named(...versions)),
        );
        // An empty list also lacks the storage version, so it may be reported once or twice.
        return Array.isArray(found)
          ? [...new Set(found.map(({ field }: FieldError) => field))]
          : found;
      };
      t.expect(
        {
          valid: errors(["v1", "v2"], "v1", "*v2"),
          "stored version removed": errors(["v2", "v1"], "*v2", "v3"),
          "storage version not listed": errors(["v1"], "v1", "*v2"),
          "empty list": errors([], "*v1"),
        },
        {
          en: "storedVersionsErrors reported the wrong fields. Paths for each case",
          zh: "storedVersionsErrors 报告的字段不对。各情况下的错误路径",
        },
      ).toEqual({
        valid: [],
        "stored version removed": ["status.storedVersions[1]"],
        "storage version not listed": ["status.storedVersions"],
        "empty list": ["status.storedVersions"],
      });
      t.expect(errors(["v1beta1", "v2", "v3"], "*v1", "v2", "v3beta1").sort(), {
        en: "storedVersions lists v1beta1, v2 and v3, but the CRD has v1 (the storage version), v2 and v3beta1. There should be errors for v1, which is missing from the list, and for both removed versions",
        zh: "storedVersions 里有 v1beta1、v2、v3，而 CRD 现有的版本是 v1（存储版本）、v2、v3beta1。缺少的 v1 和两个被删除的版本都应报错",
      }).toEqual(["status.storedVersions", "status.storedVersions[0]", "status.storedVersions[2]"]);
      t.expect(errors(["v1"], "*v1", "v2"), {
        en: "A version that has never been stored does not need to be in storedVersions, so there should be no errors",
        zh: "从未用于存储的版本不必出现在 storedVersions 里，所以不应报错",
      }).toEqual([]);
    },
  );

  lab.test(
    "versions.none",
    {
      en: "The strategy None changes only the apiVersion",
      zh: "转换策略 None 只改 apiVersion，其他都不动",
    },
    async (t) => {
      const journey = new Journey(t);
      const old = database("main", "v1", { engine: "postgres", size: "20Gi" });
      const stored = journey.show("stored", old);
      const converter = new t.student.converter.CRConverter(frozen(databases()), webhook);
      const [converted] = await converter.convert([stored], "v2");
      journey.show("converted", converted);
      t.expect(converted, {
        en: "With the strategy None, converting a Database to v2 should change only its apiVersion",
        zh: "策略为 None 时，把 Database 转成 v2 只应改变 apiVersion",
      }).toEqual({ ...old, apiVersion: "example.com/v2" });
      t.expect(stored, {
        en: "convert should not modify the object it is given",
        zh: "convert 不应修改传入的对象",
      }).toEqual(old);
      const { conversion: _, ...spec } = databases().spec;
      const plain = new t.student.converter.CRConverter(
        { ...databases(), spec: { ...spec, group: "db.io" } },
        { convert: () => Promise.reject(new Error("the webhook was called")) },
      );
      const objects = frozen(
        [old, database("other", "v2", {})].map((object) => ({
          ...object,
          apiVersion: object.apiVersion?.replace("example.com", "db.io"),
        })),
      );
      t.expect(await plain.convert(objects, "v2"), {
        en: "A CRD in the group db.io has no conversion field. Converting its objects to v2 should change only their apiVersion",
        zh: "db.io 组的 CRD 没有 conversion 字段。把它的对象转成 v2 只应改变 apiVersion",
      }).toEqual(objects.map((object) => ({ ...object, apiVersion: "db.io/v2" })));
    },
  );

  lab.test(
    "versions.webhook",
    {
      en: "The strategy Webhook makes one call for all objects that need converting",
      zh: "转换策略 Webhook：只调用一次，带上所有需要转换的对象",
    },
    async (t) => {
      const objects = [
        database("a", "v1", { engine: "postgres" }),
        database("b", "v2", { engine: "mysql" }),
        database("c", "v1", { engine: "mysql" }),
      ];
      const answer = (some: readonly CustomResource[], apiVersion: string) =>
        some.map((object) => ({ ...object, apiVersion, spec: { moved: true } }));
      const { converted, asked } = await convert(t, objects, "v2", answer);
      t.expect(asked, {
        en: "The objects a, b and c are converted to v2, and b is already v2. The webhook should be called once, with a and c",
        zh: "要把 a、b、c 转成 v2，其中 b 已经是 v2。应只调用一次 webhook，带上 a 和 c",
      }).toEqual(["a, c → example.com/v2"]);
      t.expect(
        converted.map(({ metadata, spec }) => `${metadata?.name}: ${JSON.stringify(spec)}`),
        {
          en: "convert should return all three objects in their original order",
          zh: "convert 应按原来的顺序返回三个对象",
        },
      ).toEqual(['a: {"moved":true}', 'b: {"engine":"mysql"}', 'c: {"moved":true}']);
      const again = await convert(t, objects.slice(1, 2), "v2", answer);
      t.expect(again.asked, {
        en: "The only object is already v2, so the webhook should not be called",
        zh: "唯一的对象已经是 v2，不应调用 webhook",
      }).toEqual([]);
    },
  );

  lab.test(
    "versions.metadata",
    {
      en: "A webhook can change labels and annotations, but no other metadata",
      zh: "webhook 只能改 labels 和 annotations，不能改其他元数据",
    },
    async (t) => {
      const old = database("main", "v1", { engine: "postgres" });
      old.metadata = {
        ...old.metadata,
        generation: 3,
        labels: { a: "1" },
        annotations: { b: "1" },
      };
      const { converted } = await convert(t, [old], "v2", ([object], apiVersion) => [
        {
          ...object,
          apiVersion,
          metadata: {
            name: "main",
            namespace: "shop",
            uid: "uid-main",
            generation: 99,
            finalizers: ["example.com/x"],
            labels: { a: "2" },
          },
        },
      ]);
      t.expect(converted[0]?.metadata, {
        en: "The webhook changed the generation and a label, added a finalizer, and removed the annotations. Only the label and annotation changes should be kept",
        zh: "webhook 修改了 generation 和一个标签，添加了 finalizer，删除了注解。只有对标签和注解的修改应保留",
      }).toEqual({
        name: "main",
        namespace: "shop",
        uid: "uid-main",
        generation: 3,
        labels: { a: "2" },
      });
    },
  );

  lab.test(
    "versions.mistakes",
    {
      en: "An invalid webhook response is rejected",
      zh: "webhook 的响应无效时抛出错误",
    },
    async (t) => {
      const objects = [database("main", "v1", { engine: "postgres" })];
      const answers: Record<string, (object: CustomResource) => readonly CustomResource[]> = {
        "the right object": (object) => [object],
        "no object": () => [],
        "another version": (object) => [{ ...object, apiVersion: "example.com/v1" }],
        "another kind": (object) => [{ ...object, kind: "Cache" }],
        "another name": (object) => [{ ...object, metadata: { ...object.metadata, name: "x" } }],
        "another uid": (object) => [{ ...object, metadata: { ...object.metadata, uid: "x" } }],
      };
      for (const [name, answer] of Object.entries(answers)) {
        const outcome = await convert(t, objects, "v2", ([object], apiVersion) =>
          answer({ ...object, apiVersion }),
        ).then(
          () => "accepted",
          () => "refused",
        );
        t.expect(`${name}: ${outcome}`, {
          en: "convert should accept the webhook's object only if its apiVersion, kind, name, namespace and uid are correct",
          zh: "只有 apiVersion、kind、名称、命名空间和 uid 都正确，convert 才应接受 webhook 返回的对象",
        }).toBe(`${name}: ${name === "the right object" ? "accepted" : "refused"}`);
      }
    },
  );

  lab.test(
    "versions.pairs",
    {
      en: "Each converted object is checked against its own original, and keeps that object's metadata",
      zh: "每个转换后的对象都与它自己的原对象比对，并取得原对象的元数据",
    },
    async (t) => {
      const inNamespace = (namespace: string, version: string): CustomResource => ({
        ...database("main", version, {}),
        metadata: {
          name: "main",
          namespace,
          uid: `uid-${namespace}`,
          resourceVersion: `rv-${namespace}`,
          labels: { from: namespace },
        },
      });
      const made = () => [
        inNamespace("shop", "v2"),
        inNamespace("bank", "v2beta1"),
        inNamespace("mall", "v1"),
      ];
      const objects = made();

      const through = (change: (good: CustomResource[]) => CustomResource[]) =>
        new t.student.converter.CRConverter(frozen(databases({ strategy: "Webhook" })), {
          convert: async (some, apiVersion) =>
            change(some.map((object) => ({ ...deepCopy(object), apiVersion }))),
        }).convert(objects, "v2");
      const annotate = ({
        metadata: { labels: _, ...metadata } = {},
        ...object
      }: CustomResource): CustomResource => ({
        ...object,
        metadata: { ...metadata, annotations: { new: "yes" } },
      });

      const converted = await through((good) =>
        good
          .map(annotate)
          .map((one) => ({ ...one, metadata: { ...one.metadata, resourceVersion: "0" } })),
      );
      t.expect(converted, {
        en: "Three objects named main are converted to v2. The webhook removes their labels, adds an annotation and changes their resourceVersion. Each should keep the rest of its own metadata",
        zh: "把三个都叫 main 的对象转成 v2。webhook 去掉了标签，添加了注解，还修改了 resourceVersion。除标签和注解外，每个对象都应保留自己原来的元数据",
      }).toEqual([
        inNamespace("shop", "v2"),
        annotate(inNamespace("bank", "v2")),
        annotate(inNamespace("mall", "v2")),
      ]);
      t.expect(objects, {
        en: "convert should not modify the objects it is given",
        zh: "convert 不应修改传入的对象",
      }).toEqual(made());

      const last =
        (change: (object: CustomResource) => CustomResource) => (good: CustomResource[]) => [
          ...good.slice(0, -1),
          ...good.slice(-1).map(change),
        ];
      const mistakes: [string, string, (good: CustomResource[]) => CustomResource[]][] = [
        ["one object too many", "多了一个对象", (good) => [...good, ...good.slice(-1)]],
        [
          "another namespace in the last object",
          "最后一个对象的命名空间变了",
          last((one) => ({ ...one, metadata: { ...one.metadata, namespace: "shop" } })),
        ],
        [
          "no metadata in the last object",
          "最后一个对象没有 metadata",
          last(({ metadata: _, ...one }) => one),
        ],
        [
          "another group in the last object",
          "最后一个对象的组变了",
          last((one) => ({ ...one, apiVersion: "db.io/v2" })),
        ],
        [
          "an error",
          "返回错误",
          () => {
            throw new Error("connection refused");
          },
        ],
      ];
      for (const [en, zh, change] of mistakes) {
        t.expect(
          await through(change).then(
            () => "accepted",
            () => "refused",
          ),
          {
            en: `The webhook is sent two objects and responds with ${en}. convert should reject`,
            zh: `发给 webhook 两个对象，convert 应拒绝下面这种响应：${zh}`,
          },
        ).toBe("refused");
      }
    },
  );
}
