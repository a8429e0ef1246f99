import type { PolicyRule } from "@reconcile/api";
import { Scene, can, ruleText } from "./scene";
import type { Builder, Context } from "./student";

async function compare(t: Context, owner: PolicyRule[], servant: PolicyRule[]): Promise<string[]> {
  const scene = new Scene(t);
  scene.rules(...owner);
  const { covered, uncovered } = await scene.ask(
    `covers: ${servant.map(ruleText).join("; ")}`,
    () => t.student.covers.covers(owner, servant),
  );
  return [covered ? "covered" : "not covered", ...uncovered.map(ruleText).sort()];
}

/** Checks which pieces are missing, for one servant rule each and without a server. */
function compareEach(
  t: Context,
  cases: readonly [owner: PolicyRule[], servant: PolicyRule, missing: string[]][],
): void {
  for (const [owner, servant, missing] of cases) {
    const [has, wants] = [owner.map(ruleText).join("; "), ruleText(servant)];
    const { covered, uncovered } = t.student.covers.covers(owner, [servant]);
    t.expect([covered, uncovered.map(ruleText).sort()], {
      en: `Owner: "${has}". Does that cover "${wants}", and which pieces are missing?`,
      zh: `所有者的规则是“${has}”。它是否覆盖“${wants}”？缺少哪些部分？`,
    }).toEqual([missing.length === 0, missing]);
  }
}

export function coversTests(lab: Builder): void {
  lab.test(
    "covers.together",
    {
      en: "What counts is which permissions the rules include, not how they are written",
      zh: "几条规则合起来允许的，就算覆盖，写法不必相同",
    },
    async (t) => {
      t.expect(
        await compare(
          t,
          [can("get", "pods"), can("list", "pods"), can("get,list,watch", "services")],
          [can("get,list", "pods,services")],
        ),
        {
          en: 'Owner: "get pods", "list pods", "get,list,watch services". Does that cover "get,list pods,services"?',
          zh: "已有：“get pods”、“list pods”、“get,list,watch services”。是否覆盖“get,list pods,services”？",
        },
      ).toEqual(["covered"]);
    },
  );

  lab.test(
    "covers.missing",
    {
      en: "Missing permissions are returned in their smallest pieces",
      zh: "没有覆盖的部分，拆成最小的单元列出",
    },
    async (t) => {
      t.expect(
        await compare(
          t,
          [can("get", "pods"), can("get", "/healthz")],
          [can("get,delete", "pods,secrets"), can("get", "/healthz,/metrics")],
        ),
        {
          en: 'Owner: "get pods", "get /healthz". What is missing for "get,delete pods,secrets" and "get /healthz,/metrics"',
          zh: "已有：“get pods”、“get /healthz”。“get,delete pods,secrets”和“get /healthz,/metrics”中缺什么",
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
      en: "A permission for some names never covers all names, but a permission for all names covers any name",
      zh: "对几个名称的权限不等于对全部的权限；对全部的权限覆盖任何名称",
    },
    async (t) => {
      t.expect(await compare(t, [can("get", "secrets", "a", "b")], [can("get", "secrets")]), {
        en: 'Owner: "get secrets (a, b)". Does that cover "get secrets"?',
        zh: "已有：“get secrets (a, b)”。是否覆盖“get secrets”？",
      }).toEqual(["not covered", "get secrets"]);
      t.expect(
        await compare(t, [can("get", "secrets", "a", "b")], [can("get", "secrets", "b", "c")]),
        {
          en: 'The same owner. Does it cover "get secrets (b, c)"?',
          zh: "同样的已有权限，是否覆盖“get secrets (b, c)”？",
        },
      ).toEqual(["not covered", "get secrets (c)"]);
      t.expect(await compare(t, [can("get", "secrets")], [can("get", "secrets", "b", "c")]), {
        en: 'Owner: "get secrets". Does that cover "get secrets (b, c)"?',
        zh: "已有：“get secrets”。是否覆盖“get secrets (b, c)”？",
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
      en: "A star is covered only by a star, and covers everything else",
      zh: "星号只能由星号覆盖，星号覆盖其余一切",
    },
    async (t) => {
      t.expect(
        await compare(
          t,
          [can("*", "pods"), can("get", "pods,pods/log,secrets")],
          [{ verbs: ["delete"], apiGroups: [""], resources: ["*"] }],
        ),
        {
          en: 'Owner: "* pods", "get pods,pods/log,secrets". Does that cover "delete *"?',
          zh: "已有：“* pods”、“get pods,pods/log,secrets”。是否覆盖“delete *”？",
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
          en: 'Owner: "* pods" and "* */scale" in all groups, and "get /healthz/*". Does that cover the scale of Deployments, "* pods", /healthz/etcd and /healthz/*?',
          zh: "已有：所有组的“* pods”和“* */scale”，以及“get /healthz/*”。应当覆盖：Deployment 的 scale、“* pods”、/healthz/etcd、/healthz/*",
        },
      ).toEqual(["covered"]);
      t.expect(
        await compare(
          t,
          [{ verbs: ["*"], apiGroups: ["*"], resources: ["*"] }],
          [can("get", "/metrics")],
        ),
        {
          en: 'Owner: "* *.*", which means all resources. Does that cover the path "get /metrics"?',
          zh: "已有：“* *.*”，即所有资源。是否覆盖路径“get /metrics”？",
        },
      ).toEqual(["not covered", "get /metrics"]);
      t.expect(await compare(t, [can("get", "pods")], [can("get", "pods/log")]), {
        en: 'Owner: "get pods". Does that cover "get pods/log"?',
        zh: "已有：“get pods”。是否覆盖“get pods/log”？",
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
