import type {
  FlowSchema,
  PolicyRulesWithSubjects,
  RequestInfo,
  ResourcePolicyRule,
  UserInfo,
} from "@reconcile/api";
import { requestInfoOf } from "@/labs/handler-chain/solution/request_info";
import type { Builder, Context } from "./student";

const alice: UserInfo = { username: "alice", groups: ["dev", "system:authenticated"] };
const robot: UserInfo = {
  username: "system:serviceaccount:shop:robot",
  groups: ["system:serviceaccounts", "system:authenticated"],
};

export const infoOf = (request: string): RequestInfo => {
  const [method = "", url = ""] = request.split(" ");
  return requestInfoOf({ method, url, headers: {} });
};

export function schemaOf(
  name: string,
  matchingPrecedence: number | undefined,
  rules: PolicyRulesWithSubjects[],
): FlowSchema {
  return {
    metadata: { name },
    spec: {
      priorityLevelConfiguration: { name: "low" },
      ...(matchingPrecedence === undefined ? {} : { matchingPrecedence }),
      rules,
    },
  };
}

export const everyone: PolicyRulesWithSubjects["subjects"] = [
  { kind: "Group", group: { name: "*" } },
];
const anyResource = {
  verbs: ["*"],
  apiGroups: ["*"],
  resources: ["*"],
  namespaces: ["*"],
  clusterScope: true,
};
export const anything: Omit<PolicyRulesWithSubjects, "subjects"> = {
  resourceRules: [anyResource],
  nonResourceRules: [{ verbs: ["*"], nonResourceURLs: ["*"] }],
};

/** Which of these requests a schema with one rule matches. */
function matched(
  t: Context,
  rule: PolicyRulesWithSubjects,
  requests: readonly string[],
  user = alice,
): string[] {
  const schema = schemaOf("test", 1, [rule]);
  return requests.filter((request) =>
    t.student.classify.matchesFlowSchema(schema, infoOf(request), user),
  );
}

export function classifyTests(lab: Builder): void {
  const pods = "GET /api/v1/namespaces/shop/pods";

  lab.test(
    "classify.subjects",
    {
      en: "A schema matches users, groups and service accounts by name; * matches all of them",
      zh: "按名称匹配用户、组和服务账号，* 匹配全部",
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
          en: "Subjects that match alice, who is in the group dev, and those that match a service account",
          zh: "匹配 alice（属于 dev 组）的主体，以及匹配一个服务账号的主体",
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
      for (const [some, user, expected] of cases)
        t.expect(matched(t, { subjects: some, ...anything }, [pods], user).length > 0, {
          en: `Do the subjects ${JSON.stringify(some)} match ${JSON.stringify(user)}?`,
          zh: `主体 ${JSON.stringify(some)} 是否匹配 ${JSON.stringify(user)}？`,
        }).toBe(expected);
    },
  );

  lab.test(
    "classify.resources",
    {
      en: "A resource rule compares verb, API group and resource; a subresource is a resource of its own",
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
          en: 'What a rule matches that has the verbs get and list, the core group "" and the resources pods and nodes/status',
          zh: '规则：动词 get、list，核心组 ""，资源 pods、nodes/status。它匹配的请求',
        },
      ).toEqual([pods, "GET /api/v1/nodes/n1/status"]);
    },
  );

  lab.test(
    "classify.namespaces",
    {
      en: "A request without a namespace needs clusterScope; the namespace * is not enough",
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
          en: "What three rules match of a list in shop, one in bank, and one across all namespaces",
          zh: "分别列出 shop、bank 和所有命名空间的 Pod，三条规则各匹配哪些",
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
          en: "What a rule matches that has the verb get and the paths /healthz and /logs/*",
          zh: "规则：动词 get，路径 /healthz、/logs/*。它匹配的请求",
        },
      ).toEqual(["GET /healthz", "GET /healthz/etcd", "GET /logs/kubelet"]);
    },
  );

  lab.test(
    "classify.together",
    {
      en: "Subject and resource have to match in the same entry of rules",
      zh: "主体和资源必须在 rules 的同一项里匹配",
    },
    (t) => {
      const schema = schemaOf("test", 1, [
        { subjects: [{ kind: "User", user: { name: "alice" } }], resourceRules: [] },
        { subjects: [{ kind: "User", user: { name: "bob" } }], ...anything },
      ]);
      t.expect(
        ["alice", "bob"].filter((username) =>
          t.student.classify.matchesFlowSchema(schema, infoOf(pods), { username }),
        ),
        {
          en: "The first entry names alice and no request, the second names bob and every request. Who matches?",
          zh: "第一项写着 alice，没有任何请求；第二项写着 bob 和所有请求。谁匹配？",
        },
      ).toEqual(["bob"]);
    },
  );

  lab.test(
    "classify.one-rule",
    {
      en: "One rule of the right kind must describe the whole request",
      zh: "必须有一条种类正确的规则完整地描述请求",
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
      for (const [rules, request, expected] of cases)
        t.expect(matched(t, { subjects: everyone, ...rules }, [request]).length > 0, {
          en: `Does ${JSON.stringify(rules)} match ${request}?`,
          zh: `${JSON.stringify(rules)} 是否匹配 ${request}？`,
        }).toBe(expected);
      const alices = [{ kind: "User" as const, user: { name: "alice" } }];
      const twice = schemaOf("test", 1, [{ subjects: alices }, { subjects: alices, ...anything }]);
      t.expect(
        [twice, { spec: { priorityLevelConfiguration: { name: "low" } } }].map((schema) =>
          t.student.classify.matchesFlowSchema(schema, infoOf(pods), alice),
        ),
        {
          en: "Does alice match a schema whose first entry names her and no request, and whose second names her and every request? And a schema without rules?",
          zh: "schema 的第一项写了 alice 但没有任何请求，第二项写了 alice 和所有请求，alice 是否匹配？没有 rules 的 schema 呢？",
        },
      ).toEqual([true, false]);
    },
  );

  lab.test(
    "classify.precedence",
    {
      en: "Of several matching schemas, the lowest matchingPrecedence decides, then the name",
      zh: "多个 schema 匹配时，matchingPrecedence 最小的优先；相同则按名称",
    },
    (t) => {
      const all = (name: string, precedence?: number) =>
        schemaOf(name, precedence, [{ subjects: everyone, ...anything }]);
      const pick = (...schemas: FlowSchema[]) =>
        t.student.classify.classify(schemas, infoOf(pods), alice)?.metadata?.name;
      t.expect(
        [
          pick(all("a", 9000), all("b", 800), all("c", 10_000)),
          pick(all("b", 800), all("a", 800)),
          pick(all("a", 2000), all("default")),
          pick(schemaOf("nobody", 1, []), all("a", 500)),
          pick(schemaOf("nobody", 1, [])),
        ],
        {
          en: "The schema chosen from: a 9000, b 800, c 10000; b 800, a 800; a 2000 and one without a precedence, which counts as 1000; one that matches nothing, a 500; only one that matches nothing",
          zh: "从以下各组中选出的 schema：a 9000、b 800、c 10000；b 800、a 800；a 2000 和一个没有写的（按 1000 算）；一个什么都不匹配的、a 500；只有一个什么都不匹配的",
        },
      ).toEqual(["b", "a", "default", "a", undefined]);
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
          [t.student.classify.classify(schemas, infoOf(pods), alice)?.metadata?.name, told()],
          {
            en: `The schema chosen from ${before} (- has no precedence), and the list afterwards, which must not change`,
            zh: `从 ${before}（- 表示没有优先级）中选出的 schema，以及调用之后的列表（不应改变）`,
          },
        ).toEqual([expected, before]);
      }
    },
  );

  lab.test(
    "classify.flow",
    {
      en: "A flow is a user or a namespace, whichever the schema says",
      zh: "按 schema 的设置，一个流是一个用户，或一个命名空间",
    },
    (t) => {
      const of = (type?: "ByUser" | "ByNamespace") =>
        t.student.classify.flowDistinguisher(
          {
            spec: {
              priorityLevelConfiguration: { name: "low" },
              ...(type === undefined ? {} : { distinguisherMethod: { type } }),
            },
          },
          infoOf(pods),
          alice,
        );
      t.expect([of("ByUser"), of("ByNamespace"), of()], {
        en: "alice lists pods in shop. The distinguisher of a schema with ByUser, with ByNamespace, and without a method",
        zh: "alice 列出 shop 的 Pod。schema 设为 ByUser、ByNamespace、没有设置时，流的标识",
      }).toEqual(["alice", "shop", ""]);
    },
  );

  lab.test(
    "classify.new-cluster",
    {
      en: "In a new cluster, every request finds the schema that is meant for it",
      zh: "在新集群里，每个请求都归到应有的 schema",
    },
    (t) => {
      const { defaultSchemas } = t.student.bootstrap;
      const of = (username: string, group: string, request: string) =>
        t.student.classify.classify(defaultSchemas, infoOf(request), {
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
        { en: "The schema of each request", zh: "各个请求对应的 schema" },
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
