import type { AdmissionAttributes, RuleWithOperations } from "@reconcile/api";
import { customNamespace, deployment, namespace, node, rule } from "./matching";
import { request } from "./requests";
import type { Builder } from "./student";

export function ruleTests(lab: Builder): void {
  lab.test(
    "rules.lists",
    {
      en: "A rule matches by operation, group and version, and * matches all of them",
      zh: "规则按操作、组、版本匹配；* 代表全部",
    },
    (t) => {
      const matches = (more: Partial<RuleWithOperations>, attributes = request()) =>
        t.student.rules.matchesRule(rule(more), attributes);
      t.expect(
        [
          matches({}),
          matches({ operations: ["UPDATE", "CREATE"] }),
          matches({ operations: ["UPDATE"] }),
        ],
        {
          en: "Creating a pod, with a rule for all operations; for UPDATE and CREATE; for UPDATE",
          zh: "创建 Pod，规则分别针对：所有操作；UPDATE 和 CREATE；UPDATE。是否匹配",
        },
      ).toEqual([true, true, false]);
      t.expect(
        [
          matches({ apiGroups: ["", "batch"] }),
          matches({ apiGroups: ["apps"] }),
          matches({ apiGroups: [""] }, deployment),
        ],
        {
          en: 'A pod, with a rule for the groups "" and batch; with one for apps; and a Deployment, with a rule for ""',
          zh: 'Pod，规则的组为 "" 和 batch；Pod，规则的组为 apps；Deployment，规则的组为 ""。是否匹配',
        },
      ).toEqual([true, false, false]);
      t.expect(
        [
          matches({ apiVersions: ["v1"] }),
          matches({ apiVersions: ["v1beta1"] }),
          matches({ apiVersions: [] }),
        ],
        {
          en: "A pod, with a rule for v1; for v1beta1; without any version",
          zh: "Pod，规则的版本为 v1；为 v1beta1；一个都没有。是否匹配",
        },
      ).toEqual([true, false, false]);
      for (const field of ["operations", "apiGroups", "apiVersions", "resources"] as const) {
        t.expect(matches({ [field]: undefined }), {
          en: `A rule without ${field}, whose other lists match everything. Does it match a pod?`,
          zh: `规则没有 ${field}，其余列表匹配一切。它是否匹配 Pod？`,
        }).toBe(false);
      }
      const beta = { group: "extensions", version: "v1beta1", resource: "deployments" };
      for (const [more, expected] of [
        [{ apiGroups: ["extensions"], apiVersions: ["v2", "v1beta1"] }, true],
        [{ apiGroups: ["apps"] }, false],
        [{ apiVersions: ["v1"] }, false],
      ] satisfies [Partial<RuleWithOperations>, boolean][]) {
        t.expect(t.student.rules.matchesRule(rule(more), deployment, beta), {
          en: `A request for apps/v1, with extensions/v1beta1 as the third argument, which is the one that counts. Does ${JSON.stringify(more)} match?`,
          zh: `请求针对 apps/v1，第三个参数是 extensions/v1beta1，应以它为准。${JSON.stringify(more)} 是否匹配？`,
        }).toBe(expected);
      }
    },
  );

  lab.test(
    "rules.resources",
    {
      en: "pods/* and */* include subresources, but pods and * do not",
      zh: "子资源是另一回事：pods/* 和 */* 包括它，pods 和 * 不包括",
    },
    (t) => {
      const status = request({ operation: "UPDATE", subresource: "status" });
      const table = (attributes: AdmissionAttributes) =>
        ["pods", "*", "pods/status", "*/status", "pods/*", "*/*", "nodes/*"]
          .filter((pattern) =>
            t.student.rules.matchesRule(rule({ resources: [pattern] }), attributes),
          )
          .join(" ");
      t.expect(table(request()), {
        en: "Which of these match pods: pods, *, pods/status, */status, pods/*, */*, nodes/*",
        zh: "匹配 pods 的有哪些：pods、*、pods/status、*/status、pods/*、*/*、nodes/*",
      }).toBe("pods * pods/* */*");
      t.expect(table(status), {
        en: "Which of them match pods/status",
        zh: "匹配 pods/status 的有哪些",
      }).toBe("pods/status */status pods/* */*");
      for (const [resources, subresource, expected] of [
        [["secrets", "pods"], "", true],
        [["pods", "pods/status"], "status", true],
        [["*", "*/status"], "status", true],
        [["pod", "podtemplates", "pod/*"], "", false],
        [["pods/log", "*/scale", "pods/stat"], "status", false],
        [["pods", "nodes/status"], "status", false],
      ] as const) {
        const what = subresource === "" ? "pods" : `pods/${subresource}`;
        t.expect(
          t.student.rules.matchesRule(
            rule({ resources: [...resources] }),
            request({ subresource }),
          ),
          {
            en: `Does a rule for ${resources.join(", ")} match ${what}?`,
            zh: `针对 ${resources.join("、")} 的规则是否匹配 ${what}？`,
          },
        ).toBe(expected);
      }
    },
  );

  lab.test(
    "rules.scope",
    {
      en: "The scope is Namespaced or Cluster, and a Namespace itself is cluster-scoped",
      zh: "Namespaced 或 Cluster；Namespace 对象本身属于集群范围",
    },
    (t) => {
      const of = (attributes: AdmissionAttributes) =>
        (["Namespaced", "Cluster", "*"] as const)
          .filter((scope) => t.student.rules.matchesRule(rule({ scope }), attributes))
          .join(" ");
      t.expect([of(request()), of(node), of(namespace)], {
        en: "The scopes that match a pod; a node; and the namespace shop, whose request names shop as its namespace",
        zh: "分别匹配 Pod、Node 和名为 shop 的 Namespace 的 scope；最后一个请求的 namespace 字段就是 shop",
      }).toEqual(["Namespaced *", "Cluster *", "Cluster *"]);
      t.expect(t.student.rules.matchesRule(rule(), node), {
        en: "Does a rule without a scope match a node?",
        zh: "没有 scope 的规则是否匹配节点？",
      }).toBe(true);
      t.expect(of(customNamespace), {
        en: "The scopes that match a namespaced custom resource called namespaces, in the group example.com",
        zh: "example.com 组里有一种名为 namespaces 的自定义资源，属于命名空间级别。与它匹配的 scope",
      }).toBe("Namespaced *");
      t.expect(
        t.student.rules.matchesRule(rule({ scope: "Cluster", operations: ["DELETE"] }), node),
        {
          en: "Creating a node, with a rule for DELETE whose scope is Cluster. Does it match?",
          zh: "创建节点，规则的 scope 为 Cluster，操作为 DELETE。是否匹配？",
        },
      ).toBe(false);
    },
  );
}
