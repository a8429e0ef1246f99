import type {
  AdmissionAttributes,
  LabelSelector,
  RuleWithOperations,
  ValidatingWebhook,
} from "@reconcile/api";
import type { ResourceVersions } from "../starter/config";
import { called, deployment, namespace, node, rule } from "./matching";
import { namespaces, pod, request, webhook } from "./requests";
import type { Builder } from "./student";

type Case = [en: string, zh: string, attributes: AdmissionAttributes, expected: string];

const without = (key: string): LabelSelector => ({
  matchExpressions: [{ key, operator: "DoesNotExist" }],
});

/** Deployments exist in three versions, and their scale in two. */
const threeVersions: ResourceVersions = {
  equivalentResourcesFor: ({ group, resource }, subresource) =>
    (subresource === "scale" ? ["v1", "v1beta1"] : ["v1", "v1beta1", "v1beta2"]).map((version) => ({
      group,
      version,
      resource,
    })),
  kindFor: ({ group, version }, subresource) => ({
    group,
    version,
    kind: subresource === "scale" ? "Scale" : "Deployment",
  }),
  convert: (object) => object,
};

export function selectingTests(lab: Builder): void {
  lab.test(
    "match.absent-object",
    {
      en: "An object without labels can match an objectSelector, but a missing object cannot",
      zh: "没有标签的对象可以匹配 objectSelector，不存在的对象则不行",
    },
    (t) => {
      const hook = webhook("h", { rules: [rule()], objectSelector: without("skip") });
      const skip = pod({ skip: "yes" });
      const empty = request({ operation: "CONNECT", object: undefined, oldObject: undefined });

      const cases: Case[] = [
        [
          "creating a pod with that label",
          "创建带有该标签的 Pod",
          request({ object: skip }),
          "not called",
        ],
        [
          "deleting a pod with that label",
          "删除带有该标签的 Pod",
          request({ operation: "DELETE", oldObject: skip }),
          "not called",
        ],
        [
          "creating a pod without any labels",
          "创建没有任何标签的 Pod",
          request({ object: { metadata: { name: "web" } } }),
          "called",
        ],
        [
          "an UPDATE that removes that label",
          "去掉该标签的 UPDATE",
          request({ operation: "UPDATE", oldObject: skip }),
          "called",
        ],
        [
          "creating a node with that label",
          "创建带有该标签的节点",
          { ...node, object: { metadata: { labels: { skip: "yes" } } } },
          "not called",
        ],
      ];
      for (const [en, zh, attributes, expected] of cases) {
        t.expect(called(t, hook, attributes), {
          en: `The webhook selects objects without the label skip. shouldCallHook returned the wrong result for ${en}`,
          zh: `webhook 选择没有 skip 标签的对象。对于${zh}，shouldCallHook 的结果不对`,
        }).toBe(expected);
      }

      const both = webhook("h", { objectSelector: { matchLabels: { a: "1", b: "1" } } });
      t.expect(
        called(
          t,
          both,
          request({ operation: "UPDATE", object: pod({ a: "1" }), oldObject: pod({ b: "1" }) }),
        ),
        {
          en: "The webhook selects objects with the labels a and b. The new object has only a, and the old one only b. Each object must match by itself",
          zh: "webhook 选择同时带有标签 a 和 b 的对象。新对象只有 a，旧对象只有 b。每个对象必须单独匹配",
        },
      ).toBe("not called");

      t.expect(called(t, webhook("h", { rules: [rule()] }), empty), {
        en: "A webhook without an objectSelector should be called even if the request has no object",
        zh: "webhook 没有 objectSelector 时，即使请求不带对象也应调用",
      }).toBe("called");
    },
  );

  lab.test(
    "match.whose-labels",
    {
      en: "namespaceSelector uses the new object's labels only when a Namespace is created or updated",
      zh: "只有创建或更新 Namespace 时，namespaceSelector 才使用新对象的标签",
    },
    (t) => {
      const hook = webhook("h", {
        rules: [rule()],
        namespaceSelector: { matchLabels: { team: "kitchen" } },
      });
      const kitchen = pod({ team: "kitchen" });
      const created = (team: string): AdmissionAttributes => ({
        ...namespace,
        namespace: "new",
        name: "new",
        object: { metadata: { name: "new", labels: { team } } },
      });

      const cases: Case[] = [
        [
          "creating a namespace with team=kitchen",
          "创建带有 team=kitchen 的命名空间",
          created("kitchen"),
          "called",
        ],
        [
          "creating a namespace with team=shop",
          "创建带有 team=shop 的命名空间",
          created("shop"),
          "not called",
        ],
        [
          'creating a namespace with team=shop, in a request whose namespace is ""',
          '创建带有 team=shop 的命名空间，请求的 namespace 为 ""',
          { ...created("shop"), namespace: "" },
          "not called",
        ],
        [
          "a pod in shop that has the name kitchen and the label team=kitchen",
          "创建 shop 中名为 kitchen、带有 team=kitchen 的 Pod",
          request({ name: "kitchen", object: kitchen }),
          "not called",
        ],
        [
          "an UPDATE that removes all labels of the namespace kitchen",
          "删除命名空间 kitchen 全部标签的 UPDATE",
          {
            ...namespace,
            operation: "UPDATE",
            namespace: "kitchen",
            name: "kitchen",
            object: { metadata: { name: "kitchen" } },
            oldObject: namespaces.kitchen,
          },
          "not called",
        ],
        [
          "deleting a pod in a namespace that does not exist",
          "删除不存在的命名空间里的 Pod",
          request({ operation: "DELETE", namespace: "gone" }),
          '404: namespaces "gone" not found',
        ],
      ];
      for (const [en, zh, attributes, expected] of cases) {
        t.expect(called(t, hook, attributes), {
          en: `The webhook selects namespaces with team=kitchen. shouldCallHook returned the wrong result for ${en}`,
          zh: `webhook 选择带有 team=kitchen 的命名空间。对于${zh}，shouldCallHook 的结果不对`,
        }).toBe(expected);
      }

      const unlabeled = t.student.matcher.shouldCallHook(
        webhook("h", { namespaceSelector: without("skip") }),
        request(),
        {
          namespaces: { get: (name) => ({ metadata: { name } }) },
          versions: threeVersions,
        },
      );
      t.expect(unlabeled !== undefined, {
        en: "The webhook selects namespaces without the label skip, so it should be called for a pod in a namespace with no labels",
        zh: "webhook 选择没有 skip 标签的命名空间。Pod 所在的命名空间没有任何标签，所以应调用它",
      }).toBe(true);

      const old = [rule({ apiGroups: ["extensions"] })];
      for (const field of ["namespaceSelector", "objectSelector"]) {
        t.expect(
          called(
            t,
            webhook("h", { rules: old, [field]: { matchLabels: { team: "kitchen" } } }),
            deployment,
          ),
          {
            en: `The webhook's rule matches an equivalent version, but its ${field} does not match, so it should not be called`,
            zh: `webhook 的规则匹配等价的版本，但 ${field} 不匹配，所以不应调用`,
          },
        ).toBe("not called");
      }
    },
  );

  lab.test(
    "match.which-version",
    {
      en: "The request's own version is preferred, and otherwise the first matching rule decides",
      zh: "优先使用请求本身的版本；否则由第一条能匹配的规则决定",
    },
    (t) => {
      const of = (...versions: string[]): RuleWithOperations[] =>
        versions.map((version) => rule({ apiVersions: version.split(",") }));
      const cases: [Partial<ValidatingWebhook>, subresource: string, expected: string][] = [
        [{ rules: of("v1beta2", "v1beta1") }, "", "v1beta2 Deployment"],
        [{ rules: of("v1beta2,v1beta1") }, "", "v1beta1 Deployment"],
        [{ rules: of("v2", "v1beta2"), matchPolicy: "Equivalent" }, "", "v1beta2 Deployment"],
        [{ rules: of("v2", "v1"), matchPolicy: "Exact" }, "", "v1 Deployment"],
        [{ rules: of("v1beta2", "v1beta1") }, "scale", "v1beta1 Scale"],
        [{ rules: of("v2") }, "", "not called"],
        [{ rules: undefined }, "", "not called"],
      ];
      for (const [more, subresource, expected] of cases) {
        const found = t.student.matcher.shouldCallHook(
          webhook("h", more),
          { ...deployment, subresource },
          { namespaces: { get: () => ({}) }, versions: threeVersions },
        );
        const rules = JSON.stringify(more.rules?.map(({ apiVersions }) => apiVersions) ?? []);
        const [what, known] =
          subresource === ""
            ? ["deployments", "v1, v1beta1, v1beta2"]
            : ["deployments/scale", "v1, v1beta1"];
        const policy = more.matchPolicy ?? "Equivalent";
        t.expect(
          found === undefined ? "not called" : `${found.resource.version} ${found.kind.kind}`,
          {
            en: `The request is for ${what} in v1, and the resource is served in ${known}. The webhook (${policy}) has rules for the versions ${rules}. shouldCallHook chose the wrong version or kind`,
            zh: `请求针对 v1 的 ${what}，该资源的版本有 ${known}。webhook（${policy}）各条规则的版本为 ${rules}。shouldCallHook 选择的版本或 kind 不对`,
          },
        ).toBe(expected);
      }
    },
  );
}
