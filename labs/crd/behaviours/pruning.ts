import { deepCopy, type JSONSchemaProps } from "@reconcile/api";
import { Journey } from "./journey";
import type { Builder, Context } from "./student";

const text: JSONSchemaProps = { type: "string" };
const object = (
  properties: Record<string, JSONSchemaProps>,
  more: JSONSchemaProps = {},
): JSONSchemaProps => ({ type: "object", properties, ...more });

/** What is left of a value, and what is said to have been removed. */
function prune(t: Context, value: unknown, schema: JSONSchemaProps, isRoot = false) {
  const journey = new Journey(t);
  const left = journey.show("sent", value);
  const paths = t.student.pruning.prune(left, schema, isRoot);
  journey.show("pruned", left);
  return { left, paths };
}

export function pruningTests(lab: Builder): void {
  lab.test(
    "pruning.unknown",
    { en: "A field that the schema does not know is removed", zh: "schema 里没有的字段会被删除" },
    (t) => {
      const schema = object({ engine: text, replicas: { type: "integer" } });
      t.expect(prune(t, { engine: "postgres", replica: 3 }, schema).left, {
        en: "{ engine, replica } after pruning. The schema knows engine and replicas; replica is a typing mistake",
        zh: "{ engine, replica } 裁剪之后。schema 里有 engine 和 replicas；replica 是拼写错误",
      }).toEqual({ engine: "postgres" });
    },
  );

  lab.test(
    "pruning.depth",
    {
      en: "Unknown fields are removed at every depth, in the items of lists too",
      zh: "每一层的未知字段都会删除，包括列表元素里的",
    },
    (t) => {
      const schema = object({
        storage: object({ size: text }),
        users: { type: "array", items: object({ name: text }) },
      });
      const value = {
        storage: { size: "10Gi", sise: "20Gi" },
        users: [{ name: "ann", rolle: "admin" }, { name: "bob" }],
      };
      t.expect(prune(t, value, schema).left, {
        en: "An object with the unknown fields storage.sise and users[0].rolle, after pruning",
        zh: "对象中有未知字段 storage.sise 和 users[0].rolle，裁剪之后",
      }).toEqual({ storage: { size: "10Gi" }, users: [{ name: "ann" }, { name: "bob" }] });
    },
  );

  lab.test(
    "pruning.map",
    {
      en: "The keys of a map are data, and stay; its values are pruned",
      zh: "映射（map）的键是数据，要保留；它的值照样裁剪",
    },
    (t) => {
      const schema = object({
        users: { type: "object", additionalProperties: object({ role: text }) },
      });
      t.expect(prune(t, { users: { ann: { role: "admin", age: 30 }, bob: {} } }, schema).left, {
        en: "users is a map: additionalProperties says what each value looks like. The value of ann has the unknown field age",
        zh: "users 是映射，additionalProperties 规定每个值的样子。ann 的值里有未知字段 age",
      }).toEqual({ users: { ann: { role: "admin" }, bob: {} } });
    },
  );

  lab.test(
    "pruning.metadata",
    {
      en: "A whole object keeps its apiVersion, kind and metadata",
      zh: "完整的对象保留 apiVersion、kind 和 metadata",
    },
    (t) => {
      const database = {
        apiVersion: "example.com/v1",
        kind: "Database",
        metadata: { name: "main", labels: { app: "shop" } },
        spec: { engine: "postgres", metadata: { name: "x" } },
      };
      t.expect(prune(t, database, object({ spec: object({ engine: text }) }), true).left, {
        en: "A Database after pruning with isResourceRoot. The schema names spec.engine only. The metadata within spec is a field like any other",
        zh: "以 isResourceRoot 裁剪一个 Database。schema 只写了 spec.engine。spec 里面的 metadata 只是普通字段",
      }).toEqual({ ...database, spec: { engine: "postgres" } });
      const schema = object({ metadata: { type: "object" } });
      const whole = { kind: "Database", metadata: { name: "main" } };
      for (const isRoot of [true, false]) {
        const value = deepCopy(whole);
        if (isRoot) t.student.pruning.prune(value, schema, true);
        else t.student.pruning.prune(value, schema);
        t.expect(value as unknown, {
          en: `An object with a kind and a name after pruning ${isRoot ? "with" : "without"} isResourceRoot. The schema only says that metadata is an object`,
          zh: `带有 kind 和名字的对象，${isRoot ? "指定" : "不指定"} isResourceRoot 时裁剪的结果。schema 只说明 metadata 是对象`,
        }).toEqual(isRoot ? whole : { metadata: {} });
      }
    },
  );

  lab.test(
    "pruning.embedded",
    {
      en: "So does a Kubernetes object that is embedded in another one",
      zh: "嵌在其他对象里的 Kubernetes 对象也一样",
    },
    (t) => {
      const schema = object({
        template: object({ spec: object({}) }, { "x-kubernetes-embedded-resource": true }),
      });
      const template = { apiVersion: "v1", kind: "Pod", metadata: { name: "db" } };
      t.expect(prune(t, { template: { ...template, sepc: {}, spec: { a: 1 } } }, schema).left, {
        en: "template has x-kubernetes-embedded-resource, and its schema names spec only",
        zh: "template 带有 x-kubernetes-embedded-resource，它的 schema 只写了 spec",
      }).toEqual({ template: { ...template, spec: {} } });
    },
  );

  lab.test(
    "pruning.preserve",
    {
      en: "x-kubernetes-preserve-unknown-fields keeps the unknown fields of its own object only",
      zh: "x-kubernetes-preserve-unknown-fields 只保留它所在那一层的未知字段",
    },
    (t) => {
      const schema = object(
        { storage: object({ size: text }) },
        { "x-kubernetes-preserve-unknown-fields": true },
      );
      const value = { shared_buffers: "1GB", more: { any: [1] }, storage: { size: "1Gi", x: 1 } };
      t.expect(prune(t, value, schema).left, {
        en: "The object keeps its unknown fields with all that is in them. storage has a schema of its own, which does not keep x",
        zh: "这个对象保留未知字段及其全部内容。storage 有自己的 schema，它不保留 x",
      }).toEqual({ shared_buffers: "1GB", more: { any: [1] }, storage: { size: "1Gi" } });
    },
  );

  lab.test(
    "pruning.paths",
    {
      en: "The paths of the removed fields are returned, so that the client can be warned",
      zh: "返回被删除字段的路径，以便警告客户端",
    },
    (t) => {
      const schema = object({
        spec: object({ users: { type: "array", items: object({ name: text }) } }),
      });
      const value = { spec: { replica: 3, users: [{ name: "ann" }, { nam: "bob" }] } };
      const { paths } = prune(t, value, schema, true);
      t.expect(Array.isArray(paths) ? [...paths].sort() : paths, {
        en: "What prune returns for an object with the unknown fields replica (in spec) and nam (in its second user)",
        zh: "对象的 spec 里有未知字段 replica，第二个用户里有未知字段 nam，prune 返回的结果",
      }).toEqual(["spec.replica", "spec.users[1].nam"]);
    },
  );

  lab.test(
    "pruning.nested",
    {
      en: "Each rule holds wherever its schema stands, and every removed field is reported once",
      zh: "无论 schema 位于哪一层，每条规则都成立；每个被删除的字段只报告一次",
    },
    (t) => {
      const list = (items: JSONSchemaProps): JSONSchemaProps => ({ type: "array", items });
      const keeps = { "x-kubernetes-preserve-unknown-fields": true };
      const embedded = object({ spec: object({}) }, { "x-kubernetes-embedded-resource": true });
      const meta = { kind: "Pod", metadata: { name: "db" } };
      const cases: [JSONSchemaProps, sent: unknown, left: unknown, paths: string[]][] = [
        [
          object({ b: text }),
          { a: null, b: null, c: 0, d: { e: 1 }, constructor: "" },
          { b: null },
          ["a", "c", "constructor", "d"],
        ],
        [list(list(object({}))), [[{}], [null, { a: 1 }]], [[{}], [null, {}]], ["[1][1].a"]],
        [
          { type: "object", additionalProperties: object({}) },
          { a: { x: 1 }, b: { x: 1 } },
          { a: {}, b: {} },
          ["a.x", "b.x"],
        ],
        [{ type: "object" }, { kind: "Pod" }, {}, ["kind"]],
        [
          list(embedded),
          [{ ...meta, spec: { kind: "Job" } }],
          [{ ...meta, spec: {} }],
          ["[0].spec.kind"],
        ],
        [{ ...embedded, properties: { metadata: { type: "object" } } }, meta, meta, []],
        [list(object({}, keeps)), [{ a: { b: 1 } }], [{ a: { b: 1 } }], []],
        [
          object({ b: list(object({})) }, keeps),
          { a: 1, b: [{ c: 1 }] },
          { a: 1, b: [{}] },
          ["b[0].c"],
        ],
      ];
      for (const [schema, sent, left, paths] of cases) {
        const value = { spec: deepCopy(sent) };
        const removed = t.student.pruning.prune(value, object({ spec: schema }));
        t.expect([value.spec, removed.toSorted()], {
          en: `spec is ${JSON.stringify(sent)}, and its schema is ${JSON.stringify(schema)}. What is left of it, and the paths that prune returns`,
          zh: `spec 是 ${JSON.stringify(sent)}，它的 schema 是 ${JSON.stringify(schema)}。裁剪后剩下的内容，以及 prune 返回的路径`,
        }).toEqual([
          left,
          paths.map((path) => (path.startsWith("[") ? `spec${path}` : `spec.${path}`)),
        ]);
      }
    },
  );
}
