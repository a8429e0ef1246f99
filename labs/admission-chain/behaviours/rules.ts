import type { AdmissionAttributes, RuleWithOperations } from "@reconcile/api";
import { booleanType, checkReturnType } from "@/labs/world/testing/return-type";
import { customNamespace, deployment, namespace, node, rule } from "./matching";
import { readOnly, request } from "./requests";
import type { Builder, Context } from "./student";

export function ruleTests(lab: Builder): void {
  lab.test(
    "rules.lists",
    {
      en: "A rule matches by operation, group and version, and * matches any value",
      zh: "规则按操作、组、版本匹配；* 代表全部",
    },
    (t) => {
      const matches = (more: Partial<RuleWithOperations>, attributes = request()) =>
        t.student.rules.matchesRule(rule(more), attributes);
      t.expect(
        {
          "all operations": matches({}),
          "UPDATE and CREATE": matches({ operations: ["UPDATE", "CREATE"] }),
          "only UPDATE": matches({ operations: ["UPDATE"] }),
        },
        {
          en: "A CREATE should match only rules that list CREATE or *",
          zh: "CREATE 请求只应匹配列出了 CREATE 或 * 的规则",
        },
      ).toEqual({ "all operations": true, "UPDATE and CREATE": true, "only UPDATE": false });

      t.expect(
        {
          "pod with rule for core and batch": matches({ apiGroups: ["", "batch"] }),
          "pod with rule for apps": matches({ apiGroups: ["apps"] }),
          "Deployment with rule for core": matches({ apiGroups: [""] }, deployment),
        },
        {
          en: "A rule should match only if it lists the request's API group",
          zh: "规则列出了请求的 API 组，才应匹配",
        },
      ).toEqual({
        "pod with rule for core and batch": true,
        "pod with rule for apps": false,
        "Deployment with rule for core": false,
      });
      t.expect(
        {
          "rule for v1": matches({ apiVersions: ["v1"] }),
          "rule for v1beta1": matches({ apiVersions: ["v1beta1"] }),
          "rule with no versions": matches({ apiVersions: [] }),
        },
        {
          en: "A v1 pod should match only rules that list v1",
          zh: "v1 的 Pod 只应匹配列出了 v1 的规则",
        },
      ).toEqual({ "rule for v1": true, "rule for v1beta1": false, "rule with no versions": false });

      for (const field of ["operations", "apiGroups", "apiVersions", "resources"] as const) {
        t.expect(matches({ [field]: undefined }), {
          en: `A rule without ${field} should match nothing, even if its other lists match everything`,
          zh: `规则没有 ${field} 时，即使其余列表匹配一切，也不应匹配`,
        }).toBe(false);
      }

      for (const more of [
        { apiGroups: ["apps", "*"] },
        { apiVersions: ["v2", "*"] },
        { operations: ["DELETE", "*"] },
      ] satisfies Partial<RuleWithOperations>[]) {
        t.expect(matches(more), {
          en: `One matching entry is enough, so the rule ${JSON.stringify(more)} should match the creation of a v1 pod`,
          zh: `有一项匹配就够了，所以规则 ${JSON.stringify(more)} 应匹配 v1 Pod 的创建请求`,
        }).toBe(true);
      }
      const beta = { group: "extensions", version: "v1beta1", resource: "deployments" };
      for (const [more, expected] of [
        [{ apiGroups: ["extensions"], apiVersions: ["v2", "v1beta1"] }, true],
        [{ apiGroups: ["apps"] }, false],
        [{ apiVersions: ["v1"] }, false],
      ] satisfies [Partial<RuleWithOperations>, boolean][]) {
        t.expect(t.student.rules.matchesRule(rule(more), deployment, beta), {
          en: `The request is for apps/v1, but the third argument is extensions/v1beta1. The rule ${JSON.stringify(more)} should be matched against that argument`,
          zh: `请求针对 apps/v1，但第三个参数是 extensions/v1beta1。规则 ${JSON.stringify(more)} 应按第三个参数匹配`,
        }).toBe(expected);
      }
      const renamed = { group: "", version: "v1", resource: "minions" };
      t.expect(t.student.rules.matchesRule(rule({ resources: ["minions"] }), node, renamed), {
        en: "The request is for nodes, but the third argument names the resource minions. A rule for minions should be matched against that argument",
        zh: "请求针对的是 nodes，但第三个参数里的资源是 minions。针对 minions 的规则应与这个参数比较",
      }).toBe(true);
    },
  );

  lab.test(
    "rules.resources",
    {
      en: "pods/* and */* include subresources, but pods and * do not",
      zh: "pods/* 和 */* 包括子资源，pods 和 * 不包括",
    },
    (t) => {
      const status = request({ operation: "UPDATE", subresource: "status" });
      const table = (attributes: AdmissionAttributes) =>
        ["pods", "*", "pods/status", "*/status", "pods/*", "*/*", "nodes/*"]
          .filter((pattern) => checkMatch(t, { resources: [pattern] }, attributes))
          .join(" ");
      t.expect(table(request()), {
        en: "The patterns pods, *, pods/status, */status, pods/*, */* and nodes/* were tried on a request for pods. The wrong ones matched",
        zh: "用 pods、*、pods/status、*/status、pods/*、*/*、nodes/* 分别匹配针对 pods 的请求，匹配上的与预期不符",
      }).toBe("pods * pods/* */*");
      t.expect(table(status), {
        en: "The wrong patterns matched a request for pods/status",
        zh: "针对 pods/status 的请求，匹配上的模式与预期不符",
      }).toBe("pods/status */status pods/* */*");
      for (const [resources, subresource, expected] of [
        [["secrets", "pods"], "", true],
        [["pods", "pods/status"], "status", true],
        [["*", "*/status"], "status", true],
        [["pod", "podtemplates", "pod/*"], "", false],
        [["pods/log", "*/scale", "pods/stat"], "status", false],
        [["pods", "nodes/status"], "status", false],
        [["*/status", "pods/status"], "exec", false],
      ] as const) {
        const what = subresource === "" ? "pods" : `pods/${subresource}`;
        t.expect(
          t.student.rules.matchesRule(
            rule({ resources: [...resources] }),
            request({ subresource }),
          ),
          {
            en: `The rule lists ${resources.join(", ")}, and the request is for ${what}. matchesRule returned the wrong result`,
            zh: `规则针对 ${resources.join("、")}、请求针对 ${what} 时，matchesRule 的结果不对`,
          },
        ).toBe(expected);
      }
    },
  );

  lab.test(
    "rules.scope",
    {
      en: "A rule's scope is Namespaced or Cluster, and Namespace objects are cluster-scoped",
      zh: "scope 分为 Namespaced 和 Cluster，Namespace 对象属于后者",
    },
    (t) => {
      const of = (attributes: AdmissionAttributes) =>
        (["Namespaced", "Cluster", "*"] as const)
          .filter((scope) => checkMatch(t, { scope }, attributes))
          .join(" ");
      t.expect(
        { pod: of(request()), node: of(node), namespace: of(namespace) },
        {
          en: "A Namespace should be cluster-scoped like a node, even though its request has a namespace. Scopes that match each object",
          zh: "Namespace 和 Node 一样属于集群范围，尽管它的请求带有 namespace 字段。与各对象匹配的 scope",
        },
      ).toEqual({ pod: "Namespaced *", node: "Cluster *", namespace: "Cluster *" });
      t.expect(t.student.rules.matchesRule(rule(), node), {
        en: "A rule without a scope should match a node",
        zh: "没有 scope 的规则应匹配 Node",
      }).toBe(true);
      t.expect(of(customNamespace), {
        en: "A namespaced custom resource in the group example.com happens to be called namespaces. It should still count as namespaced. Scopes that match",
        zh: "example.com 组里有一种命名空间级别的自定义资源，恰好也叫 namespaces。它仍应属于 Namespaced。与它匹配的 scope",
      }).toBe("Namespaced *");
      t.expect(
        t.student.rules.matchesRule(rule({ scope: "Cluster", operations: ["DELETE"] }), node),
        {
          en: "A rule for DELETE should not match the creation of a node, even if the scope matches",
          zh: "即使 scope 匹配，针对 DELETE 的规则也不应匹配创建 Node 的请求",
        },
      ).toBe(false);
    },
  );
}

function checkMatch(
  t: Context,
  fields: Partial<RuleWithOperations>,
  attributes: AdmissionAttributes,
): boolean {
  const matches = t.student.rules.matchesRule(rule(fields), readOnly(attributes));
  return checkReturnType(t, "matchesRule", booleanType, matches);
}
