import { checkReturnType, booleanType } from "@/labs/world/testing/return-type";
import type {
  FlowSchema,
  PolicyRulesWithSubjects,
  ResourcePolicyRule,
  UserInfo,
} from "@reconcile/api";
import { expectEach, numberCases } from "@/labs/world/testing/expect-each";
import { frozen } from "@/labs/world/testing/given";
import { anyResource, anything, everyone, infoOf, schemaOf } from "./schemas";
import type { Builder, Context } from "./student";

const alice: UserInfo = frozen({ username: "alice", groups: ["dev", "system:authenticated"] });
const robot: UserInfo = {
  username: "system:serviceaccount:shop:robot",
  groups: ["system:serviceaccounts", "system:authenticated"],
};

/** Which of these requests a schema with one rule matches. */
function matched(
  t: Context,
  rule: PolicyRulesWithSubjects,
  requests: readonly string[],
  user = alice,
): string[] {
  const schema = frozen(schemaOf("test", 1, [rule]));
  return requests.filter((request) =>
    checkReturnType(
      t,
      "matchesFlowSchema",
      booleanType,
      t.student.classify.matchesFlowSchema(schema, infoOf(request), frozen(user)),
    ),
  );
}

export function classifyTests(lab: Builder): void {
  const pods = "GET /api/v1/namespaces/shop/pods";

  lab.test(
    "classify.subjects",
    {
      en: "A schema matches users, groups and service accounts by name or by *",
      zh: "按名称匹配用户、组和 ServiceAccount，* 匹配全部",
    },
    (t) => {
      const subjects = {
        "User alice": { kind: "User", user: { name: "alice" } },
        "User *": { kind: "User", user: { name: "*" } },
        "Group dev": { kind: "Group", group: { name: "dev" } },
        "Group *": { kind: "Group", group: { name: "*" } },
        "ServiceAccount shop/robot": {
          kind: "ServiceAccount",
          serviceAccount: { namespace: "shop", name: "robot" },
        },
        "ServiceAccount shop/*": {
          kind: "ServiceAccount",
          serviceAccount: { namespace: "shop", name: "*" },
        },
        "ServiceAccount sho/*": {
          kind: "ServiceAccount",
          serviceAccount: { namespace: "sho", name: "*" },
        },
      } as const;
      const of = (user: UserInfo) =>
        Object.entries(subjects)
          .filter(
            ([, subject]) =>
              matched(t, { subjects: [subject], ...anything }, [pods], user).length > 0,
          )
          .map(([name]) => name);

      t.expect(
        { alice: of(alice), [robot.username!]: of(robot) },
        {
          en: "The user alice (in the group dev) and a service account were each checked against several subjects. The wrong subjects matched",
          zh: "与 alice（属于 dev 组）或 ServiceAccount 匹配的主体不对",
        },
      ).toEqual({
        alice: ["User alice", "User *", "Group dev", "Group *"],
        [robot.username!]: [
          "User *",
          "Group *",
          "ServiceAccount shop/robot",
          "ServiceAccount shop/*",
        ],
      });

      const account = (name: string) =>
        ({ kind: "ServiceAccount", serviceAccount: { namespace: "shop", name } }) as const;
      const cases: [PolicyRulesWithSubjects["subjects"], UserInfo, boolean][] = [
        [[{ kind: "User", user: { name: "bob" } }, subjects["User alice"]], alice, true],
        [
          [
            { kind: "User", user: { name: "dev" } },
            { kind: "Group", group: { name: "alice" } },
          ],
          alice,
          false,
        ],
        [
          [
            { kind: "User", user: { name: "ali" } },
            { kind: "Group", group: { name: "system" } },
          ],
          alice,
          false,
        ],
        [[{ kind: "Group", group: { name: "system:authenticated" } }], alice, true],
        [everyone, { username: "bob" }, true],
        [[account("rob"), account("robot-2")], robot, false],
        [[account("robot"), account("*")], { username: "system:serviceaccount:bank:robot" }, false],
        [[account("*")], { username: `oidc:${robot.username}` }, false],
      ];
      for (const [some, user, expected] of cases) {
        t.expect(matched(t, { subjects: some, ...anything }, [pods], user).length > 0, {
          en: `matchesFlowSchema returned the wrong result for the subjects ${JSON.stringify(some)} and the user ${JSON.stringify(user)}`,
          zh: `主体为 ${JSON.stringify(some)}、用户为 ${JSON.stringify(user)} 时，matchesFlowSchema 的结果不对`,
        }).toBe(expected);
      }
    },
  );

  lab.test(
    "classify.resources",
    {
      en: "A resource rule matches on verb, API group and resource, and lists subresources separately",
      zh: "资源规则比较动词、API 组和资源；子资源要单独列出",
    },
    (t) => {
      const rule = {
        verbs: ["get", "list"],
        apiGroups: [""],
        resources: ["pods", "nodes/status"],
        namespaces: ["*"],
        clusterScope: true,
      };
      t.expect(
        matched(t, { subjects: everyone, resourceRules: [rule] }, [
          pods,
          "DELETE /api/v1/namespaces/shop/pods/web",
          "GET /api/v1/namespaces/shop/services",
          "GET /apis/metrics.k8s.io/v1/namespaces/shop/pods",
          "GET /api/v1/namespaces/shop/pods/web/status",
          "GET /api/v1/nodes/n1/status",
        ]),
        {
          en: "A rule allows get and list on pods and nodes/status in the core group. It matched the wrong requests",
          zh: "规则的动词是 get 和 list，资源是核心组的 pods 和 nodes/status。它匹配到的请求不对",
        },
      ).toEqual([pods, "GET /api/v1/nodes/n1/status"]);
    },
  );

  lab.test(
    "classify.namespaces",
    {
      en: "A request without a namespace is matched by clusterScope, not by the namespace *",
      zh: "没有命名空间的请求需要 clusterScope，命名空间写 * 也不行",
    },
    (t) => {
      const all = "GET /api/v1/pods";
      const other = "GET /api/v1/namespaces/bank/pods";
      const of = (scope: { namespaces?: string[]; clusterScope?: boolean }) =>
        matched(
          t,
          {
            subjects: everyone,
            resourceRules: [{ verbs: ["*"], apiGroups: ["*"], resources: ["*"], ...scope }],
          },
          [pods, other, all],
        );
      t.expect(
        {
          "namespaces: [shop]": of({ namespaces: ["shop"] }),
          "namespaces: [*]": of({ namespaces: ["*"] }),
          "clusterScope: true": of({ clusterScope: true }),
        },
        {
          en: "Three rules were tried on lists in shop, in bank and across all namespaces. Only the rule with clusterScope should match the list across all namespaces. Requests matched by each rule",
          zh: "用三条规则分别匹配 shop、bank 和所有命名空间的 list。只有带 clusterScope 的规则才应匹配跨命名空间的 list。各规则匹配到的请求",
        },
      ).toEqual({
        "namespaces: [shop]": [pods],
        "namespaces: [*]": [pods, other],
        "clusterScope: true": [all],
      });
    },
  );

  lab.test(
    "classify.paths",
    {
      en: "A path in a rule also covers everything below it",
      zh: "规则里的路径也覆盖它下面的所有路径",
    },
    (t) => {
      t.expect(
        matched(
          t,
          {
            subjects: everyone,
            resourceRules: [],
            nonResourceRules: [{ verbs: ["get"], nonResourceURLs: ["/healthz", "/logs/*"] }],
          },
          [
            "GET /healthz",
            "GET /healthz/etcd",
            "GET /healthzz",
            "POST /healthz",
            "GET /logs/kubelet",
            "GET /version",
            pods,
          ],
        ),
        {
          en: "A rule for get on /healthz and /logs/* matched the wrong requests",
          zh: "规则的动词是 get，路径是 /healthz 和 /logs/*。它匹配到的请求不对",
        },
      ).toEqual(["GET /healthz", "GET /healthz/etcd", "GET /logs/kubelet"]);
    },
  );

  lab.test(
    "classify.together",
    {
      en: "The subject and the request must match in the same entry of spec.rules",
      zh: "主体和请求必须在 rules 的同一项里匹配",
    },
    (t) => {
      const schema = frozen(
        schemaOf("test", 1, [
          { subjects: [{ kind: "User", user: { name: "alice" } }], resourceRules: [] },
          { subjects: [{ kind: "User", user: { name: "bob" } }], ...anything },
        ]),
      );
      t.expect(
        ["alice", "bob"].filter((username) =>
          checkReturnType(
            t,
            "matchesFlowSchema",
            booleanType,
            t.student.classify.matchesFlowSchema(schema, infoOf(pods), frozen({ username })),
          ),
        ),
        {
          en: "The first entry names alice but matches no request. The second names bob and matches every request. Only bob should match",
          zh: "第一项的主体是 alice，但不匹配任何请求；第二项的主体是 bob，匹配所有请求。只有 bob 应匹配",
        },
      ).toEqual(["bob"]);
    },
  );

  lab.test(
    "classify.one-rule",
    {
      en: "A single rule of the right kind must match the whole request",
      zh: "必须有一条类型正确的规则完整匹配请求",
    },
    (t) => {
      const resources = (...some: Partial<ResourcePolicyRule>[]) => ({
        resourceRules: some.map((more) => ({ ...anyResource, ...more })),
      });
      const paths = (verb: string, url: string) => ({ verbs: [verb], nonResourceURLs: [url] });
      const cases: [Omit<PolicyRulesWithSubjects, "subjects">, request: string, boolean][] = [
        [resources({ verbs: ["delete"] }, { namespaces: ["bank", "shop"] }), pods, true],
        [resources({ verbs: ["delete"] }, { resources: ["nodes"] }), pods, false],
        [resources({ resources: ["pod"] }, { namespaces: ["sho", "shop-2"] }), pods, false],
        [resources({ clusterScope: false }), "GET /api/v1/nodes", false],
        [resources({ resources: ["pods/*", "status"] }), `${pods}/web/status`, false],
        [resources({}), `${pods}/web/status`, true],
        [resources({}), "GET /healthz", false],
        [{ nonResourceRules: [paths("*", "*")] }, pods, false],
        [{ nonResourceRules: [paths("post", "*"), paths("get", "*")] }, "GET /version", true],
        [
          { nonResourceRules: [paths("post", "*"), paths("get", "/healthz")] },
          "GET /debug/healthz/etcd",
          false,
        ],
        [{ nonResourceRules: [paths("get", "/logs/*")] }, "GET /logs", false],
        [{ nonResourceRules: [paths("get", "/logs/*")] }, "GET /logs-old/a", false],
        [{ nonResourceRules: [paths("get", "/logs/*")] }, "GET /logs/pods/web", true],
      ];
      for (const [rules, request, expected] of cases) {
        t.expect(matched(t, { subjects: everyone, ...rules }, [request]).length > 0, {
          en: `matchesFlowSchema returned the wrong result for ${JSON.stringify(rules)} and the request ${request}`,
          zh: `规则为 ${JSON.stringify(rules)}、请求为 ${request} 时，matchesFlowSchema 的结果不对`,
        }).toBe(expected);
      }
      const alices = [{ kind: "User" as const, user: { name: "alice" } }];
      const twice = schemaOf("test", 1, [{ subjects: alices }, { subjects: alices, ...anything }]);
      expectEach(
        t,
        [twice, { spec: { priorityLevelConfiguration: { name: "low" } } }].map((schema) =>
          t.student.classify.matchesFlowSchema(frozen(schema), infoOf(pods), alice),
        ),
        {
          en: "The first schema names alice in two entries, and should match because its second entry does. The second schema has no rules, and should not match",
          zh: "第一个 schema 有两项都写了 alice，其中第二项匹配请求，所以它应匹配。第二个 schema 没有 rules，不应匹配",
        },
        numberCases(2, { en: "Whether schema # matches", zh: "第 # 个 schema 是否匹配" }),
      ).toEqual([true, false]);
    },
  );

  lab.test(
    "classify.precedence",
    {
      en: "The matching schema with the lowest matchingPrecedence wins, with ties broken by name",
      zh: "多个 schema 匹配时，matchingPrecedence 最小的优先；相同则按名称",
    },
    (t) => {
      const all = (name: string, precedence?: number) =>
        schemaOf(name, precedence, [{ subjects: everyone, ...anything }]);
      const pick = (...schemas: FlowSchema[]) =>
        t.student.classify.classify(frozen(schemas), infoOf(pods), alice)?.metadata?.name;
      t.expect(
        {
          "a=9000 b=800 c=10000": pick(all("a", 9000), all("b", 800), all("c", 10_000)),
          "b=800 a=800": pick(all("b", 800), all("a", 800)),
          "a=2000 default=unset": pick(all("a", 2000), all("default")),
          "a=500 and one that does not match": pick(schemaOf("nobody", 1, []), all("a", 500)),
          "no schema matches": pick(schemaOf("nobody", 1, [])),
        },
        {
          en: "classify should choose the matching schema with the lowest matchingPrecedence (1000 by default), breaking ties by name",
          zh: "classify 应在匹配的 schema 中选择 matchingPrecedence（默认 1000）最小的，相同时按名称",
        },
      ).toEqual({
        "a=9000 b=800 c=10000": "b",
        "b=800 a=800": "a",
        "a=2000 default=unset": "default",
        "a=500 and one that does not match": "a",
        "no schema matches": undefined,
      });
      for (const [schemas, expected] of [
        [[all("a", 800), all("b", 800)], "a"],
        [[all("c", 800), all("a", 800), all("b", 800)], "a"],
        [[all("b", 1000), all("a")], "a"],
        [[all("b"), all("a", 1000)], "a"],
        [[all("a"), all("b", 999)], "b"],
      ] satisfies [FlowSchema[], string][]) {
        const told = () =>
          schemas
            .map(({ metadata, spec }) => `${metadata?.name} ${spec?.matchingPrecedence ?? "-"}`)
            .join(", ");
        const before = told();
        t.expect(
          {
            chosen: t.student.classify.classify(frozen(schemas), infoOf(pods), alice)?.metadata
              ?.name,
            list: told(),
          },
          {
            en: `classify should choose the right schema from ${before} without reordering the list (- means no matchingPrecedence)`,
            zh: `classify 应从 ${before} 中选出正确的 schema，且不改变列表（- 表示没有设置 matchingPrecedence）`,
          },
        ).toEqual({ chosen: expected, list: before });
      }
    },
  );

  lab.test(
    "classify.flow",
    {
      en: "Flows are distinguished by user or by namespace, as the schema specifies",
      zh: "按 schema 的设置，以用户或命名空间区分流",
    },
    (t) => {
      const of = (type?: "ByUser" | "ByNamespace") =>
        t.student.classify.flowDistinguisher(
          frozen({
            spec: {
              priorityLevelConfiguration: { name: "low" },
              ...(type === undefined ? {} : { distinguisherMethod: { type } }),
            },
          }),
          infoOf(pods),
          alice,
        );
      t.expect(
        { ByUser: of("ByUser"), ByNamespace: of("ByNamespace"), unset: of() },
        {
          en: "alice lists pods in shop. flowDistinguisher should follow the schema's distinguisher method",
          zh: "alice 列出 shop 的 Pod。flowDistinguisher 应按 schema 设置的方式返回流的标识",
        },
      ).toEqual({ ByUser: "alice", ByNamespace: "shop", unset: "" });
    },
  );

  lab.test(
    "classify.new-cluster",
    {
      en: "The default schemas classify typical requests correctly",
      zh: "默认的 schema 能正确地给典型请求分类",
    },
    (t) => {
      const { defaultSchemas } = t.student.bootstrap;
      const of = (username: string, group: string, request: string) =>
        t.student.classify.classify(frozen(defaultSchemas), infoOf(request), {
          username,
          groups: [group, "system:authenticated"],
        })?.metadata?.name;
      const lease = "PUT /apis/coordination.k8s.io/v1/namespaces/kube-system/leases/kube-scheduler";
      t.expect(
        {
          "an administrator": of("root", "system:masters", pods),
          "a health check": of("kubelet", "system:nodes", "GET /readyz"),
          "a node's heartbeat": of(
            "system:node:n1",
            "system:nodes",
            "PATCH /api/v1/nodes/n1/status",
          ),
          "a kubelet's pods": of("system:node:n1", "system:nodes", "GET /api/v1/pods"),
          "the scheduler's lease": of("system:kube-scheduler", "", lease),
          "the scheduler's pods": of("system:kube-scheduler", "", "GET /api/v1/pods"),
          "an operator": of(robot.username!, "system:serviceaccounts", pods),
          alice: of("alice", "dev", pods),
        },
        {
          en: "With a new cluster's default schemas, a request was assigned to the wrong schema",
          zh: "使用新集群的默认配置时，有请求被分到了错误的 schema",
        },
      ).toEqual({
        "an administrator": "exempt",
        "a health check": "probes",
        "a node's heartbeat": "system-node-high",
        "a kubelet's pods": "system-nodes",
        "the scheduler's lease": "system-leader-election",
        "the scheduler's pods": "kube-scheduler",
        "an operator": "service-accounts",
        alice: "global-default",
      });
    },
  );
}
