import type {
  AdmissionAttributes,
  LabelSelector,
  RuleWithOperations,
  ValidatingWebhook,
} from "@reconcile/api";
import { namespaces, pod, request, webhook } from "./requests";
import { outcome, versions } from "./scene";
import type { Builder, Context } from "./student";

export const rule = (more: Partial<RuleWithOperations> = {}): RuleWithOperations => ({
  operations: ["*"],
  apiGroups: ["*"],
  apiVersions: ["*"],
  resources: ["*/*"],
  ...more,
});
export const node = request({
  kind: { group: "", version: "v1", kind: "Node" },
  resource: { group: "", version: "v1", resource: "nodes" },
  namespace: "",
  name: "n1",
});
export const namespace = request({
  kind: { group: "", version: "v1", kind: "Namespace" },
  resource: { group: "", version: "v1", resource: "namespaces" },
  namespace: "shop",
  name: "shop",
  object: namespaces.shop,
});
export const deployment = request({
  kind: { group: "apps", version: "v1", kind: "Deployment" },
  resource: { group: "apps", version: "v1", resource: "deployments" },
});

export const customNamespace = request({
  kind: { group: "example.com", version: "v1", kind: "Namespace" },
  resource: { group: "example.com", version: "v1", resource: "namespaces" },
});

/** "called", "not called", or what went wrong. */
export function called(
  t: Context,
  hook: ValidatingWebhook,
  attributes: AdmissionAttributes,
): string {
  try {
    const invocation = t.student.matcher.shouldCallHook(hook, attributes, {
      namespaces: { get: (name) => namespaces[name] },
      versions,
    });
    if (invocation === undefined) return "not called";
    const { kind, resource } = invocation;
    return kind.group === attributes.kind.group && resource.version === attributes.resource.version
      ? "called"
      : `called with ${kind.group}/${kind.version} ${kind.kind}, ${resource.group}/${resource.version} ${resource.resource}`;
  } catch (error) {
    return outcome({ error });
  }
}

export function matchTests(lab: Builder): void {
  const all = [rule()];

  lab.test(
    "match.object-selector",
    {
      en: "objectSelector checks the new and the old object, so removing the label does not help",
      zh: "objectSelector 检查新旧两个对象：去掉标签也绕不过",
    },
    (t) => {
      const hook = webhook("h", {
        rules: all,
        objectSelector: { matchLabels: { sidecar: "yes" } },
      });
      const labelled = pod({ sidecar: "yes" });
      t.expect(
        [
          called(t, webhook("h", { rules: all }), request()),
          called(t, hook, request({ object: labelled })),
          called(t, hook, request()),
          called(t, hook, request({ operation: "UPDATE", oldObject: labelled })),
          called(t, hook, request({ operation: "DELETE", oldObject: labelled })),
        ],
        {
          en: "A webhook without an objectSelector. Then one with sidecar=yes, for: a pod with the label; a pod without it; an UPDATE that removes it; a DELETE of a pod with it",
          zh: "没有 objectSelector 的 webhook；objectSelector 为 sidecar=yes 的 webhook，依次是带标签的 Pod、不带标签的 Pod、去掉标签的 UPDATE、删除带标签的 Pod。是否调用",
        },
      ).toEqual(["called", "called", "not called", "called", "called"]);
    },
  );

  lab.test(
    "match.namespace-selector",
    {
      en: "namespaceSelector checks the namespace's labels, and cluster-scoped objects always pass",
      zh: "namespaceSelector 看命名空间的标签；不属于任何命名空间的对象无法豁免",
    },
    (t) => {
      const select = (team: string): LabelSelector => ({ matchLabels: { team } });
      const hook = (team: string, rules = all) =>
        webhook("h", { rules, namespaceSelector: select(team) });
      t.expect(
        [
          called(t, hook("shop"), request()),
          called(t, hook("kitchen"), request()),
          called(t, hook("kitchen"), node),
        ],
        {
          en: "A pod in shop, with a webhook for team=shop; with one for team=kitchen; a node, with the one for team=kitchen",
          zh: "shop 里的 Pod，webhook 针对 team=shop；同一个 Pod，webhook 针对 team=kitchen；一个 Node，webhook 针对 team=kitchen。是否调用",
        },
      ).toEqual(["called", "not called", "called"]);
      const renamed = {
        ...namespace,
        operation: "UPDATE" as const,
        object: { ...namespaces.shop, metadata: { name: "shop", labels: { team: "kitchen" } } },
      };
      t.expect([called(t, hook("kitchen"), renamed), called(t, hook("shop"), renamed)], {
        en: "An UPDATE of the namespace shop from team=shop to team=kitchen, with a webhook for team=kitchen; with one for team=shop",
        zh: "Namespace shop 的标签正从 team=shop 改为 team=kitchen，webhook 分别针对 kitchen 和 shop。是否调用",
      }).toEqual(["called", "not called"]);
      t.expect(
        [
          called(t, hook("shop"), request({ namespace: "gone" })),
          called(
            t,
            hook("shop", [rule({ resources: ["secrets"] })]),
            request({ namespace: "gone" }),
          ),
        ],
        {
          en: "A pod in a namespace that does not exist, with a webhook for pods; with one for secrets",
          zh: "所在命名空间不存在的 Pod，webhook 分别针对 pods 和 secrets。结果",
        },
      ).toEqual([`404: namespaces "gone" not found`, "not called"]);
      const deleted = {
        ...namespace,
        operation: "DELETE" as const,
        object: undefined,
        oldObject: namespaces.shop,
      };
      t.expect([called(t, hook("shop"), deleted), called(t, hook("kitchen"), deleted)], {
        en: "The deletion of the namespace shop (team=shop), which has no new object, with a webhook for team=shop; with one for team=kitchen",
        zh: "删除 Namespace shop（team=shop），没有新对象，webhook 分别针对 shop 和 kitchen。是否调用",
      }).toEqual(["called", "not called"]);
      const gone = request({ namespace: "gone" });
      t.expect(
        [
          called(t, webhook("h", { rules: all }), gone),
          called(
            t,
            webhook("h", {
              rules: all,
              namespaceSelector: select("shop"),
              objectSelector: { matchLabels: { sidecar: "yes" } },
            }),
            gone,
          ),
        ],
        {
          en: "A pod in a namespace that does not exist, with a webhook without a namespaceSelector, and with one whose objectSelector does not match the pod. In neither case do you have to look up the namespace",
          zh: "所在命名空间不存在的 Pod：webhook 没有 namespaceSelector；webhook 的 objectSelector 选不中这个 Pod。这两种情况都不需要查询命名空间",
        },
      ).toEqual(["called", "not called"]);
    },
  );

  lab.test(
    "match.policy",
    {
      en: "Equivalent, the default, also matches the same resource in another version; Exact does not",
      zh: "Equivalent（默认）也匹配同一资源的其他版本；Exact 不匹配",
    },
    (t) => {
      const old = [
        rule({ apiGroups: ["extensions"], apiVersions: ["v1beta1"], resources: ["deployments"] }),
      ];
      t.expect(
        [
          called(t, webhook("h", { rules: old }), deployment),
          called(t, webhook("h", { rules: old, matchPolicy: "Exact" }), deployment),
          called(t, webhook("h", { rules: [...old, rule({ apiGroups: ["apps"] })] }), deployment),
        ],
        {
          en: "A Deployment in apps/v1, with a webhook for extensions/v1beta1; the same with Exact; a webhook for both versions",
          zh: "apps/v1 的 Deployment，webhook 针对 extensions/v1beta1；同样，但 matchPolicy 为 Exact；webhook 针对两个版本。结果",
        },
      ).toEqual([
        "called with extensions/v1beta1 Deployment, extensions/v1beta1 deployments",
        "not called",
        "called",
      ]);
    },
  );

  lab.test(
    "match.exempt",
    {
      en: "Webhooks are not called for webhook configurations",
      zh: "针对 webhook 配置的请求，不调用任何 webhook",
    },
    (t) => {
      const kind = {
        group: "admissionregistration.k8s.io",
        version: "v1",
        kind: "ValidatingWebhookConfiguration",
      };
      const attributes = request({
        operation: "DELETE",
        kind,
        resource: { group: kind.group, version: "v1", resource: "validatingwebhookconfigurations" },
        namespace: "",
        name: "strict",
      });
      t.expect(called(t, webhook("h", { rules: all }), attributes), {
        en: "The deletion of a ValidatingWebhookConfiguration, with a webhook for everything. If it were called, it could prevent its own removal",
        zh: "删除一个 ValidatingWebhookConfiguration，webhook 针对一切：它会阻止自己被删除",
      }).toBe("not called");
      for (const [group, name, expected] of [
        [kind.group, "MutatingWebhookConfiguration", "not called"],
        ["example.com", kind.kind, "called"],
      ] as const) {
        const other = {
          ...attributes,
          kind: { group, version: "v1", kind: name },
          resource: { group, version: "v1", resource: `${name.toLowerCase()}s` },
        };
        t.expect(called(t, webhook("h", { rules: all }), other), {
          en: `The deletion of a ${name} of the group ${group}, with a webhook for everything`,
          zh: `删除 ${group} 组的 ${name}，webhook 匹配一切请求`,
        }).toBe(expected);
      }
    },
  );

  lab.test(
    "match.order",
    {
      en: "Configurations are sorted by name, and their webhooks stay in the order written",
      zh: "配置按名称排序，其中的 webhook 按书写顺序",
    },
    (t) => {
      const found = t.student.webhook_source.hooksOf([
        { metadata: { name: "20-mesh" }, webhooks: [webhook("sidecar"), webhook("certs")] },
        { metadata: { name: "10-base" }, webhooks: [webhook("x"), webhook("a"), webhook("x")] },
        { metadata: { name: "15-empty" } },
      ]);
      t.expect(
        found.map(({ uid }) => uid),
        {
          en: "The uids of all webhooks in the configurations 20-mesh, 10-base and 15-empty",
          zh: "配置 20-mesh、10-base、15-empty 中所有 webhook 的 uid",
        },
      ).toEqual([
        "10-base/x.example.com/0",
        "10-base/a.example.com/0",
        "10-base/x.example.com/1",
        "20-mesh/sidecar.example.com/0",
        "20-mesh/certs.example.com/0",
      ]);
      const names = ["mesh-v2", "mesh", "9", "Zone", "10"];
      const given = names.map((name) => ({ metadata: { name }, webhooks: [webhook("x")] }));
      t.expect(
        t.student.webhook_source.hooksOf(given).map(({ uid }) => uid),
        {
          en: `The uids for the configurations ${names.join(", ")}, which each have a webhook x. Compare their names with <, and count within each configuration`,
          zh: `配置 ${names.join("、")} 各有一个 webhook x，它们的 uid。请用 < 比较配置名，并在每个配置内部单独编号`,
        },
      ).toEqual(["10", "9", "Zone", "mesh", "mesh-v2"].map((name) => `${name}/x.example.com/0`));
      t.expect(
        given.map(({ metadata }) => metadata.name),
        {
          en: "The list that was passed to hooksOf. It is read-only, so sort a copy",
          zh: "传给 hooksOf 的列表。它是只读的，请先复制再排序",
        },
      ).toEqual(names);
      const thrice = [
        { metadata: { name: "c" }, webhooks: [webhook("x"), webhook("x"), webhook("x")] },
      ];
      t.expect(
        t.student.webhook_source.hooksOf(thrice).map(({ uid }) => uid),
        {
          en: "The uids of three webhooks with the same name",
          zh: "三个同名 webhook 的 uid",
        },
      ).toEqual([0, 1, 2].map((n) => `c/x.example.com/${n}`));
    },
  );
}
