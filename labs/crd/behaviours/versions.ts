import { deepCopy, type CustomResource, type FieldError } from "@reconcile/api";
import { databases, webhook } from "../databases";
import { Journey } from "./journey";
import type { Builder, Context } from "./student";

const named = (...names: string[]) => {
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
  const converter = new t.student.converter.CRConverter(databases({ strategy: "Webhook" }), {
    convert: async (some, apiVersion) => {
      asked.push(`${some.map(({ metadata }) => metadata?.name).join(", ")} → ${apiVersion}`);
      return answer(some, apiVersion);
    },
  });
  const sent = objects.map((object) => journey.show("stored", object));
  const converted = await converter.convert(sent, version);
  for (const object of converted) journey.show("converted", object);
  return { converted, asked };
}

export function versionTests(lab: Builder): void {
  lab.test(
    "versions.stored",
    {
      en: "storedVersions remembers every version in which objects may have been written",
      zh: "storedVersions 记住对象曾经以哪些版本写入",
    },
    (t) => {
      const after = (stored: string[], ...versions: string[]) =>
        t.student.stored_versions.storedVersionsAfter(stored, named(...versions));
      t.expect([after([], "*v1"), after(["v1"], "v1", "*v2"), after(["v1", "v2"], "*v1", "v2")], {
        en: "A new definition that stores v1; then it stores v2; then v1 again",
        zh: "新的定义以 v1 存储；之后改为 v2；之后又改回 v1",
      }).toEqual([["v1"], ["v1", "v2"], ["v1", "v2"]]);
      const stored = ["v2", "v1beta1"];
      t.expect([after(stored, "v3", "*v1"), stored], {
        en: "The stored versions are v2 and v1beta1. The definition now has only v3 and v1, and stores v1. The result, and the list that was passed in, which must not change",
        zh: "已存储的版本是 v2 和 v1beta1。定义现在只有 v3 和 v1，存储版本是 v1。返回值，以及传入的列表（不应改变）",
      }).toEqual([
        ["v2", "v1beta1", "v1"],
        ["v2", "v1beta1"],
      ]);
    },
  );

  lab.test(
    "versions.errors",
    {
      en: "A version in which objects may still be stored cannot be removed",
      zh: "只要还可能有对象以某个版本存储，就不能删除这个版本",
    },
    (t) => {
      const errors = (stored: string[], ...versions: string[]) => {
        const found = t.student.stored_versions.storedVersionsErrors(
          "status.storedVersions",
          stored,
          named(...versions),
        );
        // An empty list also lacks the storage version, so it may be reported once or twice.
        return Array.isArray(found)
          ? [...new Set(found.map(({ field }: FieldError) => field))]
          : found;
      };
      t.expect(
        [
          errors(["v1", "v2"], "v1", "*v2"),
          errors(["v2", "v1"], "*v2", "v3"),
          errors(["v1"], "v1", "*v2"),
          errors([], "*v1"),
        ],
        {
          en: "Fields with errors: all is well; v1 is stored and no longer a version; the storage version v2 is missing in storedVersions; storedVersions is empty",
          zh: "出错的字段：一切正常；v1 仍有存储，却已不是版本之一；storedVersions 里缺少存储版本 v2；storedVersions 为空",
        },
      ).toEqual([
        [],
        ["status.storedVersions[1]"],
        ["status.storedVersions"],
        ["status.storedVersions"],
      ]);
      t.expect(errors(["v1beta1", "v2", "v3"], "*v1", "v2", "v3beta1").sort(), {
        en: "Fields with errors if v1beta1, v2 and v3 are stored, and the versions are v1 (the storage version), v2 and v3beta1",
        zh: "已存储 v1beta1、v2、v3，而现有版本是 v1（存储版本）、v2、v3beta1 时，有错误的字段",
      }).toEqual(["status.storedVersions", "status.storedVersions[0]", "status.storedVersions[2]"]);
      t.expect(errors(["v1"], "*v1", "v2"), {
        en: "Fields with errors if only v1 is stored and v2 has never been",
        zh: "只存储过 v1、从未存储过 v2 时，有错误的字段",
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
      const converter = new t.student.converter.CRConverter(databases(), webhook);
      const [converted] = await converter.convert([stored], "v2");
      journey.show("converted", converted);
      t.expect(converted, {
        en: "A Database of v1 as v2. Nobody moves spec.size to where v2 has it",
        zh: "把 v1 的 Database 转成 v2。没有人会把 spec.size 移到 v2 的位置",
      }).toEqual({ ...old, apiVersion: "example.com/v2" });
      t.expect(stored, {
        en: "The object that was given to convert, afterwards",
        zh: "传给 convert 的那个对象，转换之后",
      }).toEqual(old);
      const { conversion: _, ...spec } = databases().spec;
      const plain = new t.student.converter.CRConverter(
        { ...databases(), spec: { ...spec, group: "db.io" } },
        { convert: () => Promise.reject(new Error("the webhook was called")) },
      );
      const objects = [old, database("other", "v2", {})].map((object) => ({
        ...object,
        apiVersion: object.apiVersion?.replace("example.com", "db.io"),
      }));
      t.expect(await plain.convert(objects, "v2"), {
        en: "Two objects as v2, for a definition of the group db.io that has no conversion at all",
        zh: "定义属于 db.io 组，完全没有 conversion 字段。两个对象转换成 v2 的结果",
      }).toEqual(objects.map((object) => ({ ...object, apiVersion: "db.io/v2" })));
    },
  );

  lab.test(
    "versions.webhook",
    {
      en: "The strategy Webhook asks once, for all objects that need it",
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
        en: "Calls of the webhook to get a, b and c in v2. b is there already",
        zh: "要得到 v2 的 a、b、c，webhook 被调用的情况。b 已经是 v2",
      }).toEqual(["a, c → example.com/v2"]);
      t.expect(
        converted.map(({ metadata, spec }) => `${metadata?.name}: ${JSON.stringify(spec)}`),
        { en: "What comes back, in the same order", zh: "返回的结果，顺序不变" },
      ).toEqual(['a: {"moved":true}', 'b: {"engine":"mysql"}', 'c: {"moved":true}']);
      const again = await convert(t, objects.slice(1, 2), "v2", answer);
      t.expect(again.asked, {
        en: "Calls of the webhook to get b in v2, which it is in already",
        zh: "b 已经是 v2，要得到 v2 的 b 时，webhook 被调用的情况",
      }).toEqual([]);
    },
  );

  lab.test(
    "versions.metadata",
    {
      en: "A webhook can change labels and annotations, and no other metadata",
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
        en: "Metadata after a webhook has changed generation and the label a, added a finalizer and removed the annotations",
        zh: "webhook 改了 generation 和标签 a，加了 finalizer，删了 annotations，得到的元数据",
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
      en: "A wrong answer from the webhook is refused",
      zh: "webhook 的响应明显不对时，拒绝接受",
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
          en: "What becomes of a webhook's answer",
          zh: "webhook 返回的对象是否被接受",
        }).toBe(`${name}: ${name === "the right object" ? "accepted" : "refused"}`);
      }
    },
  );

  lab.test(
    "versions.pairs",
    {
      en: "Each converted object is checked against its own original, and gets that one's metadata",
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
        new t.student.converter.CRConverter(databases({ strategy: "Webhook" }), {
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
        en: "Three objects called main, in v2, v2beta1 and v1, as v2. The webhook removes the labels, adds an annotation and changes the resourceVersion",
        zh: "三个都叫 main 的对象，版本分别是 v2、v2beta1 和 v1，转换成 v2。webhook 去掉了标签，添加了注解，并修改了 resourceVersion",
      }).toEqual([
        inNamespace("shop", "v2"),
        annotate(inNamespace("bank", "v2")),
        annotate(inNamespace("mall", "v2")),
      ]);
      t.expect(objects, {
        en: "The objects that were given to convert, afterwards",
        zh: "传给 convert 的对象在调用之后的样子",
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
      for (const [en, zh, change] of mistakes)
        t.expect(
          await through(change).then(
            () => "accepted",
            () => "refused",
          ),
          {
            en: `The webhook is asked for two objects, and answers with ${en}`,
            zh: `请 webhook 转换两个对象，它的响应：${zh}`,
          },
        ).toBe("refused");
    },
  );
}
