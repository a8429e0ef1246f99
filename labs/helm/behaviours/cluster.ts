import { applyMergePatch } from "@reconcile/api";
import { frozen } from "@/labs/world/testing/given";
import { ClusterFailure, FakeCluster } from "../fake-cluster";
import type { Manifest } from "../starter/release";
import { check } from "./check";
import type { Builder, Context } from "./student";

export const object = (
  name: string,
  spec: object = {},
  kind = "Deployment",
  apiVersion = "apps/v1",
): Manifest => ({ apiVersion, kind, metadata: { name }, spec });

export function merged(
  t: Context,
  previous: object,
  next: object,
  live: object,
  expected: object,
): void {
  const { update, schema, strategic } = t.student;
  const inputs = { previous, next, live };
  const podSpec = frozen(schema.fieldSchema(schema.patchSchemaOf("v1", "Pod") ?? {}, "spec"));
  const patch = update.threeWayPatch(previous, next, live, podSpec);
  check(
    t,
    {
      en: "Applying your strategic merge patch to the live object gave the wrong result",
      zh: "把你的策略合并补丁应用到线上对象之后，结果不对",
    },
    { ...inputs, patch },
    strategic.applyStrategicMergePatch(live, patch, podSpec),
    expected,
  );
  if ("containers" in live) return;
  const plain = update.threeWayPatch(previous, next, live);
  check(
    t,
    {
      en: "Applying your patch (without a schema) to the live object gave the wrong result",
      zh: "把你的补丁（不带 schema）应用到线上对象之后，结果不对",
    },
    { ...inputs, patch: plain },
    applyMergePatch(live, plain),
    expected,
  );
}

export function updated(
  t: Context,
  inputs: Record<"previous" | "next" | "live", Manifest[]>,
  calls: string[],
  objects: Manifest[],
): void {
  const kube = new FakeCluster(inputs.live);
  t.student.update.update(kube, frozen(inputs.previous), frozen(inputs.next));
  check(
    t,
    { en: "update sent the wrong write requests", zh: "update 发出的写请求不对" },
    inputs,
    kube.calls,
    calls,
  );
  check(
    t,
    {
      en: "The objects in the cluster are wrong after update",
      zh: "update 之后，集群里的对象不对",
    },
    inputs,
    kube.objects,
    objects,
  );
}

export function mergeTests(lab: Builder): void {
  lab.test(
    "merge.drift",
    {
      en: "A manual edit to a live field that the chart sets is reverted, even if the chart didn't change",
      zh: "chart 定义的字段被手动修改后，会恢复成 chart 里的值，即使 chart 没变",
    },
    (t) =>
      merged(
        t,
        { replicas: 3, tag: "1" },
        { replicas: 3, tag: "2" },
        { replicas: 9, tag: "1" },
        { replicas: 3, tag: "2" },
      ),
  );
  lab.test(
    "merge.deletions",
    { en: "Only fields that the chart dropped are deleted", zh: "只删除 chart 去掉的字段" },
    (t) => {
      merged(t, { debug: true }, {}, { debug: true, replicas: 9 }, { replicas: 9 });
      const containers = (...images: string[]) => ({
        containers: images.map((image) => ({ name: image.split(":")[0], image })),
      });
      merged(
        t,
        containers("app:1", "logs:1"),
        containers("app:2"),
        containers("app:1", "logs:1", "sidecar:1"),
        containers("app:2", "sidecar:1"),
      );
    },
  );
  lab.test(
    "merge.update",
    {
      en: "update creates and patches, then deletes, and skips empty patches",
      zh: "update 先创建对象和打补丁，再删除对象，空补丁不发送",
    },
    (t) => {
      const old = object("old");
      const same = object("same");
      const added = object("new");
      const previous = [old, same, object("web", { replicas: 1, paused: true })];
      const live = [old, same, object("web", { replicas: 9, paused: true, minReadySeconds: 5 })];
      updated(
        t,
        { previous, next: [same, added, object("web", { replicas: 1 })], live },
        ["create new", "patch web", "delete old"],
        [same, object("web", { replicas: 1, minReadySeconds: 5 }), added],
      );
    },
  );
  lab.test(
    "merge.live",
    {
      en: "An object is patched if it exists in the cluster, regardless of the old manifest",
      zh: "创建还是打补丁，取决于集群的现状，而不是旧清单",
    },
    (t) => {
      const web = [object("web", { replicas: 2 })];
      updated(t, { previous: web, next: web, live: [] }, ["create web"], web);
      updated(
        t,
        { previous: [], next: web, live: [object("web", { paused: true })] },
        ["patch web"],
        [object("web", { paused: true, replicas: 2 })],
      );
      const service = [object("web", {}, "Service", "v1")];
      updated(
        t,
        { previous: service, next: web, live: service },
        ["create web", "delete web"],
        web,
      );
    },
  );
  lab.test(
    "merge.keep",
    {
      en: "An object with the keep resource policy isn't deleted",
      zh: "resource-policy 注解为 keep 的对象不会被删除",
    },
    (t) => {
      const live = [
        {
          ...object("db"),
          metadata: { name: "db", annotations: { "helm.sh/resource-policy": "keep" } },
        },
      ];
      updated(t, { previous: [object("db"), object("gone")], next: [], live }, [], live);
      const annotated = { ...object("cache"), metadata: { ...live[0]!.metadata, name: "cache" } };
      updated(
        t,
        {
          previous: [object("gone"), object("db"), annotated],
          next: [],
          live: [...live, object("cache")],
        },
        ["delete cache"],
        live,
      );
    },
  );
  lab.test(
    "merge.custom",
    {
      en: "A custom resource is patched from the two manifests alone, ignoring the live object",
      zh: "自定义资源的补丁只比较新旧清单，不参考线上对象",
    },
    (t) => {
      const db = (spec: object) => [object("db", spec, "Database", "example.com/v1")];
      updated(
        t,
        {
          previous: db({ size: 1, tag: "1", debug: true }),
          next: db({ size: 1, tag: "2" }),
          live: db({ size: 9, tag: "1", debug: true }),
        },
        ["patch db"],
        db({ size: 9, tag: "2" }),
      );
    },
  );

  lab.test(
    "merge.identity",
    {
      en: "Objects are matched by API group, kind, namespace and name, but not by API version",
      zh: "对象按 API 组、kind、命名空间和名字匹配，与 API 版本无关",
    },
    (t) => {
      const db = (namespace: string, spec: object, version = "v1"): Manifest => ({
        ...object("db", spec, "Database", `example.com/${version}`),
        metadata: { name: "db", namespace },
      });
      const shop = db("shop", { size: 1 });
      const bank = db("bank", { size: 2 });
      updated(
        t,
        { previous: [shop, bank], next: [shop], live: [shop, bank] },
        ["delete db"],
        [shop],
      );
      updated(
        t,
        { previous: [shop], next: [db("shop", { size: 1 }, "v2")], live: [shop] },
        ["patch db"],
        [db("shop", { size: 1 }, "v2")],
      );
      updated(
        t,
        { previous: [], next: [shop], live: [db("shop", { size: 9 })] },
        [],
        [db("shop", { size: 9 })],
      );
    },
  );

  lab.test(
    "merge.lists",
    {
      en: "update sends a strategic merge patch for a built-in kind, so an injected sidecar stays",
      zh: "update 对内置类型发送策略合并补丁，所以注入的 sidecar 得以保留",
    },
    (t) => {
      const pod = (...images: string[]) => [
        object(
          "web",
          { containers: images.map((image) => ({ name: image.split(":")[0], image })) },
          "Pod",
          "v1",
        ),
      ];
      updated(
        t,
        { previous: pod("app:1"), next: pod("app:2"), live: pod("app:1", "sidecar:1") },
        ["patch web"],
        pod("app:2", "sidecar:1"),
      );
      updated(
        t,
        {
          previous: [object("web", { replicas: 1 })],
          next: [object("web", { replicas: 2 })],
          live: [object("web", { replicas: 2 })],
        },
        [],
        [object("web", { replicas: 2 })],
      );
    },
  );

  lab.test(
    "merge.failure",
    {
      en: "If a call to the cluster fails, update throws its error",
      zh: "对集群的任何一次调用失败，update 都抛出该错误",
    },
    (t) => {
      const previous = frozen([object("web", { replicas: 1 }), object("old")]);
      for (const call of [
        "get new",
        "create new",
        "get web",
        "patch web",
        "get old",
        "delete old",
      ]) {
        const kube = new FakeCluster(previous);
        kube.failures = [new RegExp(call)];
        let outcome = "no error";
        try {
          t.student.update.update(
            kube,
            previous,
            frozen([object("new"), object("web", { replicas: 2 })]),
          );
        } catch (error) {
          if (!(error instanceof ClusterFailure)) throw error;
          outcome = error.message;
        }
        check(
          t,
          {
            en: `The call "${call}" failed, so update should throw its error`,
            zh: `调用“${call}”失败，update 应抛出它的错误`,
          },
          { calls: kube.calls },
          outcome,
          `"${call}" failed`,
        );
      }
    },
  );
}
