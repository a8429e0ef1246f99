import type { PolicyRule } from "@reconcile/api";
import { frozen } from "@/labs/world/testing/given";
import { Scene, can, ruleText } from "./scene";
import type { Builder, Context } from "./student";

async function compare(t: Context, owner: PolicyRule[], servant: PolicyRule[]): Promise<string[]> {
  const scene = new Scene(t);
  scene.rules(...owner);
  const { covered, uncovered } = await scene.ask(
    `covers: ${servant.map(ruleText).join("; ")}`,
    () => t.student.covers.covers(frozen(owner), frozen(servant)),
  );
  t.expect(typeof covered, {
    en: "The field `covered` of the result has the wrong type",
    zh: "返回值的 `covered` 字段类型不对",
  }).toBe("boolean");
  return [covered ? "covered" : "not covered", ...uncovered.map(ruleText).sort()];
}

/** Checks which pieces are missing, for one servant rule each and without a server. */
function compareEach(
  t: Context,
  cases: readonly [owner: PolicyRule[], servant: PolicyRule, missing: string[]][],
): void {
  for (const [owner, servant, missing] of cases) {
    const has = owner.map(ruleText).join("; ");
    const wants = ruleText(servant);
    const { covered, uncovered } = t.student.covers.covers(frozen(owner), frozen([servant]));
    t.expect(
      { covered, uncovered: uncovered.map(ruleText).sort() },
      {
        en: `covers() returned the wrong result when checking whether "${has}" covers "${wants}"`,
        zh: `判断“${has}”是否覆盖“${wants}”时，covers 的结果不对`,
      },
    ).toEqual({ covered: missing.length === 0, uncovered: missing });
  }
}

export function coversTests(lab: Builder): void {
  lab.test(
    "covers.together",
    {
      en: "Several rules together can cover one rule",
      zh: "多条规则可以合起来覆盖一条规则",
    },
    async (t) => {
      t.expect(
        await compare(
          t,
          [can("get", "pods"), can("list", "pods"), can("get,list,watch", "services")],
          [can("get,list", "pods,services")],
        ),
        {
          en: 'Together, "get pods", "list pods" and "get,list,watch services" should cover "get,list pods,services"',
          zh: "“get pods”、“list pods”和“get,list,watch services”合起来，应能覆盖“get,list pods,services”",
        },
      ).toEqual(["covered"]);
    },
  );

  lab.test(
    "covers.missing",
    {
      en: "Missing permissions are listed individually",
      zh: "逐项列出缺少的权限",
    },
    async (t) => {
      t.expect(
        await compare(
          t,
          [can("get", "pods"), can("get", "/healthz")],
          [can("get,delete", "pods,secrets"), can("get", "/healthz,/metrics")],
        ),
        {
          en: 'The owner has "get pods" and "get /healthz". The servant has "get,delete pods,secrets" and "get /healthz,/metrics". covers() should list each missing permission',
          zh: "已有“get pods”和“get /healthz”，要授予“get,delete pods,secrets”和“get /healthz,/metrics”。covers 应逐项列出缺少的权限",
        },
      ).toEqual(["not covered", "delete pods", "delete secrets", "get /metrics", "get secrets"]);
      const mixed = { ...can("get", "pods"), nonResourceURLs: ["/metrics"] };
      compareEach(t, [
        [[can("get", "pods"), can("delete", "secrets")], can("delete", "pods"), ["delete pods"]],
        [
          [can("get", "jobs.batch")],
          { ...can("get", "jobs"), apiGroups: ["batch", "", "apps"] },
          ["get jobs", "get jobs.apps"],
        ],
        [[{ verbs: ["get"], resources: ["pods"] }], can("get", "pods"), ["get pods"]],
        [
          [can("get", "/metrics")],
          can("get,post,put", "/metrics"),
          ["post /metrics", "put /metrics"],
        ],
        [
          [can("get", "/metrics,/healthz")],
          can("get", "/healthz,/healthz/etcd"),
          ["get /healthz/etcd"],
        ],
        [[], mixed, ["get /metrics", "get pods"]],
        [[mixed], mixed, []],
      ]);
    },
  );

  lab.test(
    "covers.names",
    {
      en: "A rule without resourceNames covers one with them, but not the reverse",
      zh: "不限名称的规则能覆盖限定名称的规则，反之不行",
    },
    async (t) => {
      t.expect(await compare(t, [can("get", "secrets", "a", "b")], [can("get", "secrets")]), {
        en: '"get secrets" limited to the names a and b should not cover an unrestricted "get secrets"',
        zh: "限定名称 a、b 的“get secrets”不应覆盖不限名称的“get secrets”",
      }).toEqual(["not covered", "get secrets"]);
      t.expect(
        await compare(t, [can("get", "secrets", "a", "b")], [can("get", "secrets", "b", "c")]),
        {
          en: '"get secrets" for the names a and b should cover the name b, but not c',
          zh: "限定名称 a、b 的“get secrets”应覆盖名称 b，但不覆盖 c",
        },
      ).toEqual(["not covered", "get secrets (c)"]);
      t.expect(await compare(t, [can("get", "secrets")], [can("get", "secrets", "b", "c")]), {
        en: 'An unrestricted "get secrets" should cover "get secrets" for the names b and c',
        zh: "不限名称的“get secrets”应覆盖限定名称 b、c 的“get secrets”",
      }).toEqual(["covered"]);
      compareEach(t, [
        [
          [can("get", "secrets", "a"), can("get", "secrets", "b")],
          can("get", "secrets", "a", "b"),
          [],
        ],
        [
          [can("get", "secrets", "*")],
          can("get", "secrets", "a", "b"),
          ["get secrets (a)", "get secrets (b)"],
        ],
        [[can("*", "*", "a")], { ...can("get", "secrets"), resourceNames: [] }, ["get secrets"]],
        [[{ ...can("get", "secrets"), resourceNames: [] }], can("get", "secrets", "a"), []],
        [
          [can("get", "secrets", "a")],
          { ...can("get", "secrets", "a"), nonResourceURLs: ["/metrics"] },
          ["get /metrics"],
        ],
      ]);
    },
  );

  lab.test(
    "covers.stars",
    {
      en: "A wildcard covers any value, and is covered only by another wildcard",
      zh: "通配符能覆盖任何值，但只能被通配符覆盖",
    },
    async (t) => {
      t.expect(
        await compare(
          t,
          [can("*", "pods"), can("get", "pods,pods/log,secrets")],
          [{ verbs: ["delete"], apiGroups: [""], resources: ["*"] }],
        ),
        {
          en: '"* pods" and "get pods,pods/log,secrets" should not cover "delete *"',
          zh: "“* pods”和“get pods,pods/log,secrets”不应覆盖“delete *”",
        },
      ).toEqual(["not covered", "delete *"]);

      t.expect(
        await compare(
          t,
          [
            { verbs: ["*"], apiGroups: ["*"], resources: ["*/scale", "pods"] },
            can("get", "/healthz/*"),
          ],
          [
            can("update", "deployments.apps/scale"),
            can("*", "pods"),
            can("get", "/healthz/etcd,/healthz/*"),
          ],
        ),
        {
          en: 'The owner has "* pods" and "* */scale" in all API groups, and "get /healthz/*". That should cover deployments/scale, "* pods", /healthz/etcd and /healthz/*',
          zh: "已有所有 API 组的“* pods”和“* */scale”，以及“get /healthz/*”。它们应能覆盖 deployments/scale、“* pods”、/healthz/etcd 和 /healthz/*",
        },
      ).toEqual(["covered"]);

      t.expect(
        await compare(
          t,
          [{ verbs: ["*"], apiGroups: ["*"], resources: ["*"] }],
          [can("get", "/metrics")],
        ),
        {
          en: 'A rule for all verbs on all resources should not cover "get /metrics", which is a non-resource path',
          zh: "对所有资源的全部权限不应覆盖非资源路径“get /metrics”",
        },
      ).toEqual(["not covered", "get /metrics"]);

      t.expect(await compare(t, [can("get", "pods")], [can("get", "pods/log")]), {
        en: '"get pods" should not cover "get pods/log"',
        zh: "“get pods”不应覆盖“get pods/log”",
      }).toEqual(["not covered", "get pods/log"]);

      compareEach(t, [
        [[can("get,list", "pods")], can("*", "pods"), ["* pods"]],
        [[can("get", "pods")], can("get", "pods.*"), ["get pods.*"]],
        [[can("get", "pods,*")], can("get", "pods/log,*/scale,*"), []],
        [
          [can("get", "pods/scale")],
          can("get", "*/scale,nodes/scale"),
          ["get */scale", "get nodes/scale"],
        ],
        [
          [can("get", "*/scale")],
          can("get", "*/scale,pods/status,scale,*"),
          ["get *", "get pods/status", "get scale"],
        ],
        [[can("get", "pods/*")], can("get", "pods/log"), ["get pods/log"]],
        [[can("get", "/logs/a,/logs/b/*")], can("get", "/logs/*"), ["get /logs/*"]],
        [[{ verbs: ["*"], nonResourceURLs: ["*"] }], can("get", "pods"), ["get pods"]],
      ]);
    },
  );
}
