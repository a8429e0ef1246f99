import type {
  AdmissionAttributes,
  LabelSelector,
  RuleWithOperations,
  ValidatingWebhook,
} from "@reconcile/api";
import { checkReturnType, type ExpectedType } from "@/labs/world/testing/return-type";
import { frozen } from "@/labs/world/testing/given";
import { namespaces, pod, readOnly, request, webhook } from "./requests";
import { lookups, outcome } from "./scene";
import type { Builder, Context } from "./student";

const invocationType: ExpectedType = {
  name: {
    en: "`{ kind, resource }` or `undefined`",
    zh: "对象 `{ kind, resource }` 或 `undefined`",
  },
  includes: (value) => value === undefined || "resource" in Object(value),
};

export const rule = (more: Partial<RuleWithOperations> = {}): RuleWithOperations =>
  frozen({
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
    const invocation = t.student.matcher.shouldCallHook(hook, readOnly(attributes), lookups(t));
    checkReturnType(t, "shouldCallHook", invocationType, invocation);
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
      en: "objectSelector matches either the new or the old object",
      zh: "objectSelector 匹配新旧对象中的任意一个即可",
    },
    (t) => {
      const hook = webhook("h", {
        rules: all,
        objectSelector: { matchLabels: { sidecar: "yes" } },
      });
      const labelled = pod({ sidecar: "yes" });
      t.expect(
        {
          "no selector": called(t, webhook("h", { rules: all }), request()),
          "pod with the label": called(t, hook, request({ object: labelled })),
          "pod without the label": called(t, hook, request()),
          "UPDATE that removes the label": called(
            t,
            hook,
            request({ operation: "UPDATE", oldObject: labelled }),
          ),
          "DELETE of a pod with the label": called(
            t,
            hook,
            request({ operation: "DELETE", oldObject: labelled }),
          ),
        },
        {
          en: "A webhook with the objectSelector sidecar=yes should be called if the new or old object has that label. One with no selector should always be called",
          zh: "objectSelector 为 sidecar=yes 的 webhook，只要新对象或旧对象带有该标签就应调用；没有选择器的 webhook 总是应调用",
        },
      ).toEqual({
        "no selector": "called",
        "pod with the label": "called",
        "pod without the label": "not called",
        "UPDATE that removes the label": "called",
        "DELETE of a pod with the label": "called",
      });
    },
  );

  lab.test(
    "match.namespace-selector",
    {
      en: "namespaceSelector checks the namespace's labels, and cluster-scoped objects always pass",
      zh: "namespaceSelector 检查命名空间的标签，对集群范围的对象总是匹配",
    },
    (t) => {
      const select = (team: string): LabelSelector => ({ matchLabels: { team } });
      const hook = (team: string, rules = all) =>
        webhook("h", { rules, namespaceSelector: select(team) });
      t.expect(
        {
          "pod with selector team=shop": called(t, hook("shop"), request()),
          "pod with selector team=kitchen": called(t, hook("kitchen"), request()),
          "node with selector team=kitchen": called(t, hook("kitchen"), node),
        },
        {
          en: "The pod's namespace has the label team=shop. namespaceSelector should check that label, and should always match a node",
          zh: "Pod 所在的命名空间带有标签 team=shop。namespaceSelector 应按这个标签判断；对 Node 则总是匹配",
        },
      ).toEqual({
        "pod with selector team=shop": "called",
        "pod with selector team=kitchen": "not called",
        "node with selector team=kitchen": "called",
      });

      const renamed = {
        ...namespace,
        operation: "UPDATE" as const,
        object: { ...namespaces.shop, metadata: { name: "shop", labels: { team: "kitchen" } } },
      };
      t.expect(
        {
          "selector team=kitchen": called(t, hook("kitchen"), renamed),
          "selector team=shop": called(t, hook("shop"), renamed),
        },
        {
          en: "An UPDATE changes a Namespace's label from team=shop to team=kitchen. namespaceSelector should use the new label",
          zh: "UPDATE 把 Namespace 的标签从 team=shop 改为 team=kitchen。namespaceSelector 应按新标签判断",
        },
      ).toEqual({ "selector team=kitchen": "called", "selector team=shop": "not called" });

      t.expect(
        {
          "webhook for pods": called(t, hook("shop"), request({ namespace: "gone" })),
          "webhook for secrets": called(
            t,
            hook("shop", [rule({ resources: ["secrets"] })]),
            request({ namespace: "gone" }),
          ),
        },
        {
          en: "The pod's namespace does not exist. That should be a NotFound error only if the webhook's rules match the pod",
          zh: "Pod 所在的命名空间不存在。只有 webhook 的规则匹配这个 Pod 时，才应报 NotFound",
        },
      ).toEqual({
        "webhook for pods": `404: namespaces "gone" not found`,
        "webhook for secrets": "not called",
      });

      const deleted = {
        ...namespace,
        operation: "DELETE" as const,
        object: undefined,
        oldObject: namespaces.shop,
      };
      t.expect(
        {
          "selector team=shop": called(t, hook("shop"), deleted),
          "selector team=kitchen": called(t, hook("kitchen"), deleted),
        },
        {
          en: "A DELETE of a Namespace has no new object, so namespaceSelector should use its stored label, team=shop",
          zh: "删除 Namespace 时没有新对象，namespaceSelector 应按已存储的标签 team=shop 判断",
        },
      ).toEqual({ "selector team=shop": "called", "selector team=kitchen": "not called" });

      const gone = request({ namespace: "gone" });
      t.expect(
        {
          "no namespaceSelector": called(t, webhook("h", { rules: all }), gone),
          "objectSelector does not match": called(
            t,
            webhook("h", {
              rules: all,
              namespaceSelector: select("shop"),
              objectSelector: { matchLabels: { sidecar: "yes" } },
            }),
            gone,
          ),
        },
        {
          en: "The pod's namespace does not exist. It should not be looked up if the webhook has no namespaceSelector, or if its objectSelector does not match",
          zh: "Pod 所在的命名空间不存在。webhook 没有 namespaceSelector，或者 objectSelector 不匹配时，都不应查询命名空间",
        },
      ).toEqual({
        "no namespaceSelector": "called",
        "objectSelector does not match": "not called",
      });
    },
  );

  lab.test(
    "match.policy",
    {
      en: "matchPolicy Equivalent (the default) also matches other versions of a resource, but Exact does not",
      zh: "Equivalent（默认）也匹配同一资源的其他版本；Exact 不匹配",
    },
    (t) => {
      const old = [
        rule({ apiGroups: ["extensions"], apiVersions: ["v1beta1"], resources: ["deployments"] }),
      ];
      t.expect(
        {
          "default matchPolicy": called(t, webhook("h", { rules: old }), deployment),
          Exact: called(t, webhook("h", { rules: old, matchPolicy: "Exact" }), deployment),
          "rules for both versions": called(
            t,
            webhook("h", { rules: [...old, rule({ apiGroups: ["apps"] })] }),
            deployment,
          ),
        },
        {
          en: "The request is for an apps/v1 Deployment. A rule for extensions/v1beta1 should match unless matchPolicy is Exact. If rules match both versions, the request's own should win",
          zh: "请求针对 apps/v1 的 Deployment。除非 matchPolicy 为 Exact，否则针对 extensions/v1beta1 的规则也应匹配；两个版本都匹配时，应使用请求本身的版本",
        },
      ).toEqual({
        "default matchPolicy":
          "called with extensions/v1beta1 Deployment, extensions/v1beta1 deployments",
        Exact: "not called",
        "rules for both versions": "called",
      });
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
        en: "A webhook that matches everything should not be called when a ValidatingWebhookConfiguration is deleted. Otherwise it could block its own removal",
        zh: "删除 ValidatingWebhookConfiguration 时，即使 webhook 匹配一切也不应调用，否则它可以阻止自己被删除",
      }).toBe("not called");
      for (const operation of ["CREATE", "UPDATE"] as const) {
        t.expect(
          called(t, webhook("h", { rules: all }), { ...attributes, operation, object: {} }),
          {
            en: `A ValidatingWebhookConfiguration is exempt for every operation, including ${operation}`,
            zh: `ValidatingWebhookConfiguration 的所有操作都不调用 webhook，${operation} 也不例外`,
          },
        ).toBe("not called");
      }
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
          en: `A ${name} in the group ${group} is deleted, and the webhook matches everything. Only admission's own configuration objects should be exempt`,
          zh: `删除 ${group} 组的 ${name}，webhook 匹配一切请求。只有准入配置本身才应豁免`,
        }).toBe(expected);
      }
    },
  );

  lab.test(
    "match.order",
    {
      en: "Configurations are sorted by name, and the webhooks within each keep their order",
      zh: "配置按名称排序，其中的 webhook 保持原有顺序",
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
          en: "hooksOf should sort the configurations 20-mesh, 10-base and 15-empty by name, and keep each one's webhooks in order. Returned uids",
          zh: "hooksOf 应把配置 20-mesh、10-base、15-empty 按名称排序，各配置内的 webhook 保持原有顺序。返回的 uid",
        },
      ).toEqual([
        "10-base/x.example.com/0",
        "10-base/a.example.com/0",
        "10-base/x.example.com/1",
        "20-mesh/sidecar.example.com/0",
        "20-mesh/certs.example.com/0",
      ]);
      const names = ["mesh-v2", "mesh", "9", "zone", "10"];
      const given = names.map((name) => ({ metadata: { name }, webhooks: [webhook("x")] }));
      t.expect(
        t.student.webhook_source.hooksOf(given).map(({ uid }) => uid),
        {
          en: `The configurations ${names.join(", ")} each have a webhook named x. Compare configuration names with the < operator, and restart the numbering in each configuration. Returned uids`,
          zh: `配置 ${names.join("、")} 各有一个名为 x 的 webhook。请用 < 比较配置名，并在每个配置内单独编号。返回的 uid`,
        },
      ).toEqual(["10", "9", "mesh", "mesh-v2", "zone"].map((name) => `${name}/x.example.com/0`));
      t.expect(
        given.map(({ metadata }) => metadata.name),
        {
          en: "hooksOf should not reorder the list it is given. Sort a copy",
          zh: "hooksOf 不应改变传入的列表，请先复制再排序",
        },
      ).toEqual(names);
      const thrice = [
        { metadata: { name: "c" }, webhooks: [webhook("x"), webhook("x"), webhook("x")] },
      ];
      t.expect(
        t.student.webhook_source.hooksOf(frozen(thrice)).map(({ uid }) => uid),
        {
          en: "Three webhooks with the same name should get uids numbered 0, 1 and 2",
          zh: "三个同名 webhook 的 uid 应依次编号为 0、1、2",
        },
      ).toEqual([0, 1, 2].map((n) => `c/x.example.com/${n}`));
    },
  );
}
