import { deepCopy, type JSONSchemaProps } from "@reconcile/api";
import { frozen } from "@/labs/world/testing/given";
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
  const paths = t.student.pruning.prune(left, frozen(schema), isRoot);
  journey.show("pruned", left);
  return { left, paths };
}

export function pruningTests(lab: Builder): void {
  lab.test(
    "pruning.unknown",
    { en: "A field that the schema does not define is removed", zh: "schema 里没有的字段会被删除" },
    (t) => {
      const schema = object({ engine: text, replicas: { type: "integer" } });
      t.expect(prune(t, { engine: "postgres", replica: 3 }, schema).left, {
        en: "The schema defines engine and replicas, so the misspelled field replica should be removed",
        zh: "schema 定义了 engine 和 replicas，拼错的字段 replica 应被删除",
      }).toEqual({ engine: "postgres" });
    },
  );

  lab.test(
    "pruning.depth",
    {
      en: "Unknown fields are removed at every depth, including inside lists",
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
        en: "The nested unknown fields storage.sise and users[0].rolle should be removed",
        zh: "嵌套的未知字段 storage.sise 和 users[0].rolle 应被删除",
      }).toEqual({ storage: { size: "10Gi" }, users: [{ name: "ann" }, { name: "bob" }] });
    },
  );

  lab.test(
    "pruning.map",
    {
      en: "A map keeps all its keys, but its values are pruned",
      zh: "map 的键全部保留，值照样裁剪",
    },
    (t) => {
      const schema = object({
        users: { type: "object", additionalProperties: object({ role: text }) },
      });
      t.expect(prune(t, { users: { ann: { role: "admin", age: 30 }, bob: {} } }, schema).left, {
        en: "The field users is a map, with additionalProperties as the schema of its values. Its keys should stay, and the unknown field age should be removed from the entry ann",
        zh: "users 是 map，值的 schema 由 additionalProperties 规定。它的键应保留，ann 里的未知字段 age 应删除",
      }).toEqual({ users: { ann: { role: "admin" }, bob: {} } });
    },
  );

  lab.test(
    "pruning.metadata",
    {
      en: "A root object keeps its apiVersion, kind and metadata",
      zh: "根对象保留 apiVersion、kind 和 metadata",
    },
    (t) => {
      const database = {
        apiVersion: "example.com/v1",
        kind: "Database",
        metadata: { name: "main", labels: { app: "shop" } },
        spec: { engine: "postgres", metadata: { name: "x" } },
      };
      t.expect(prune(t, database, object({ spec: object({ engine: text }) }), true).left, {
        en: "With isResourceRoot, a Database should keep its top-level metadata. spec.metadata is an ordinary unknown field, and should be removed",
        zh: "指定 isResourceRoot 时，Database 应保留顶层的 metadata；spec.metadata 只是普通的未知字段，应删除",
      }).toEqual({ ...database, spec: { engine: "postgres" } });
      const schema = frozen(object({ metadata: { type: "object" } }));
      const whole = { kind: "Database", metadata: { name: "main" } };
      for (const isRoot of [true, false]) {
        const value = deepCopy(whole);
        if (isRoot) t.student.pruning.prune(value, schema, true);
        else t.student.pruning.prune(value, schema);
        t.expect(value as unknown, {
          en: `An object is pruned ${isRoot ? "with" : "without"} isResourceRoot, and its schema defines only an empty metadata object. Its kind and name should survive only with isResourceRoot`,
          zh: `裁剪时${isRoot ? "指定" : "不指定"} isResourceRoot，schema 只定义了空的 metadata 对象。只有指定 isResourceRoot，kind 和名称才应保留`,
        }).toEqual(isRoot ? whole : { metadata: {} });
      }
    },
  );

  lab.test(
    "pruning.embedded",
    {
      en: "An embedded resource keeps its apiVersion, kind and metadata",
      zh: "内嵌的资源保留 apiVersion、kind 和 metadata",
    },
    (t) => {
      const schema = object({
        template: object({ spec: object({}) }, { "x-kubernetes-embedded-resource": true }),
      });
      const template = { apiVersion: "v1", kind: "Pod", metadata: { name: "db" } };
      t.expect(prune(t, { template: { ...template, sepc: {}, spec: { a: 1 } } }, schema).left, {
        en: "The field template has x-kubernetes-embedded-resource, so it should keep its apiVersion, kind and metadata, and lose other unknown fields",
        zh: "template 带有 x-kubernetes-embedded-resource，应保留 apiVersion、kind 和 metadata，删除其他未知字段",
      }).toEqual({ template: { ...template, spec: {} } });
    },
  );

  lab.test(
    "pruning.preserve",
    {
      en: "x-kubernetes-preserve-unknown-fields applies only to its own object",
      zh: "x-kubernetes-preserve-unknown-fields 只保留它所在那一层的未知字段",
    },
    (t) => {
      const schema = object(
        { storage: object({ size: text }) },
        { "x-kubernetes-preserve-unknown-fields": true },
      );
      const value = { shared_buffers: "1GB", more: { any: [1] }, storage: { size: "1Gi", x: 1 } };
      t.expect(prune(t, value, schema).left, {
        en: "The outer object preserves unknown fields. Its field storage has its own schema, so its unknown field x should still be removed",
        zh: "外层对象保留未知字段，但 storage 有自己的 schema，它的未知字段 x 仍应删除",
      }).toEqual({ shared_buffers: "1GB", more: { any: [1] }, storage: { size: "1Gi" } });
    },
  );

  lab.test(
    "pruning.paths",
    {
      en: "prune returns the paths of the removed fields",
      zh: "prune 返回被删除字段的路径",
    },
    (t) => {
      const schema = object({
        spec: object({ users: { type: "array", items: object({ name: text }) } }),
      });
      const value = { spec: { replica: 3, users: [{ name: "ann" }, { nam: "bob" }] } };
      const { paths } = prune(t, value, schema, true);
      t.expect(Array.isArray(paths) ? [...paths].sort() : paths, {
        en: "prune should return the full path of each unknown field that it removed",
        zh: "prune 应返回每个被删除字段的完整路径",
      }).toEqual(["spec.replica", "spec.users[1].nam"]);
    },
  );

  lab.test(
    "pruning.nested",
    {
      en: "The pruning rules apply at any depth, and each removed field is reported once",
      zh: "裁剪规则在每一层都适用，每个被删除的字段只报告一次",
    },
    (t) => {
      const list = (items: JSONSchemaProps): JSONSchemaProps => ({ type: "array", items });
      const keeps = { "x-kubernetes-preserve-unknown-fields": true };
      const embedded = object({ spec: object({}) }, { "x-kubernetes-embedded-resource": true });
      const meta = { kind: "Pod", metadata: { name: "db" } };

      const cases: [JSONSchemaProps, sent: unknown, left: unknown, paths: string[]][] = [
        [
          object({ b: text }),
          { a: null, b: null, c: 0, d: { e: 1 }, f: "" },
          { b: null },
          ["a", "c", "d", "f"],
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
        t.expect(
          { spec: value.spec, removedPaths: removed.toSorted() },
          {
            en: `spec is ${JSON.stringify(sent)}, and its schema is ${JSON.stringify(schema)}. prune removed or reported the wrong fields`,
            zh: `spec 是 ${JSON.stringify(sent)}，它的 schema 是 ${JSON.stringify(schema)}。prune 删除或报告的字段不对`,
          },
        ).toEqual({
          spec: left,
          removedPaths: paths.map((path) =>
            path.startsWith("[") ? `spec${path}` : `spec.${path}`,
          ),
        });
      }
    },
  );
}
