import type { PolicyRule } from "@reconcile/api";
import { frozen } from "@/labs/world/testing/given";
import { Scene, asked, can, ruleText, wants } from "./scene";
import type { Builder, Context } from "./student";

type Case = readonly [question: ReturnType<typeof wants>, expected: boolean];

/** Asks one rule several things, and compares each answer. */
async function judge(t: Context, rule: PolicyRule, cases: readonly Case[]): Promise<void> {
  const scene = new Scene(t);
  scene.rules(rule);
  for (const [question, expected] of cases) {
    const told = asked(question);
    const allowed = await scene.ask(told, () => t.student.rules.ruleAllows(frozen(rule), question));
    t.expect(allowed, {
      en: `ruleAllows returned the wrong result for the rule "${ruleText(rule)}" and the request ${told}`,
      zh: `规则为“${ruleText(rule)}”、请求为 ${told} 时，ruleAllows 的结果不对`,
    }).toBe(expected);
  }
}

/** Compares rules with one request each, without a server. */
function judgeEach(t: Context, cases: readonly (readonly [PolicyRule, ...Case])[]): void {
  for (const [rule, question, expected] of cases) {
    t.expect(t.student.rules.ruleAllows(frozen(rule), question), {
      en: `ruleAllows returned the wrong result for the rule ${JSON.stringify(rule)} and the request ${asked(question)}`,
      zh: `规则为 ${JSON.stringify(rule)}、请求为 ${asked(question)} 时，ruleAllows 的结果不对`,
    }).toBe(expected);
  }
}

export function ruleTests(lab: Builder): void {
  lab.test(
    "rules.verb-group-resource",
    {
      en: "A rule allows a request only if the verb, API group and resource all match",
      zh: "动词、API 组和资源都匹配，规则才允许请求",
    },
    async (t) => {
      await judge(t, can("get,list", "deployments.apps"), [
        [wants("get", "deployments.apps web", { in: "shop" }), true],
        [wants("list", "deployments.apps", { in: "shop" }), true],
        [wants("delete", "deployments.apps web", { in: "shop" }), false],
        [wants("get", "pods web", { in: "shop" }), false],
        [wants("get", "deployments.extensions web", { in: "shop" }), false],
        [wants("get", "statefulsets.apps db", { in: "shop" }), false],
      ]);
      await judge(t, can("get", "pods"), [
        [wants("get", "pods web", { in: "shop" }), true],
        [wants("get", "pods.metrics.k8s.io web", { in: "shop" }), false],
      ]);
      await judge(t, { verbs: ["get"], resources: ["pods"] }, [
        [wants("get", "pods web", { in: "shop" }), false],
      ]);
      judgeEach(t, [
        [can("delete", "pods"), wants("deletecollection", "pods"), false],
        [can("get", "pod,podtemplates"), wants("get", "pods web"), false],
        [can("get", "roles.k8s.io"), wants("get", "roles.rbac.k8s.io view"), false],
        [{ verbs: ["get"], apiGroups: [""] }, wants("get", "pods web"), false],
        [{ ...can("get", "pods"), verbs: [] }, wants("get", "pods web"), false],
        [can("get", "pods,jobs.batch"), wants("get", "jobs.batch backup"), true],
      ]);
    },
  );

  lab.test(
    "rules.wildcards",
    {
      en: "The wildcard * matches any verb, API group or resource, including subresources",
      zh: "星号代表所有动词、所有 API 组，或所有资源（连同子资源）",
    },
    async (t) => {
      await judge(t, can("*", "pods"), [
        [wants("deletecollection", "pods", { in: "shop" }), true],
        [wants("get", "secrets key", { in: "shop" }), false],
      ]);
      await judge(t, { verbs: ["get"], apiGroups: ["*"], resources: ["pods"] }, [
        [wants("get", "pods.metrics.k8s.io web", { in: "shop" }), true],
        [wants("list", "pods", { in: "shop" }), false],
      ]);
      await judge(t, { verbs: ["get"], apiGroups: [""], resources: ["*"] }, [
        [wants("get", "secrets key", { in: "shop" }), true],
        [wants("get", "pods/log web", { in: "shop" }), true],
        [wants("get", "deployments.apps web", { in: "shop" }), false],
      ]);
      judgeEach(t, [
        [
          { verbs: ["get", "*"], apiGroups: ["", "*"], resources: ["pods", "*"] },
          wants("delete", "jobs.batch backup"),
          true,
        ],
        [can("get", "pods"), wants("*", "pods"), false],
      ]);
    },
  );

  lab.test(
    "rules.subresources",
    {
      en: "A resource does not include its subresources, which are written as resource/subresource",
      zh: "资源不包含它的子资源；子资源要写成“资源/子资源”",
    },
    async (t) => {
      await judge(t, can("get", "pods"), [
        [wants("get", "pods web", { in: "shop" }), true],
        [wants("get", "pods/log web", { in: "shop" }), false],
      ]);
      await judge(t, can("get", "pods/log"), [
        [wants("get", "pods/log web", { in: "shop" }), true],
        [wants("get", "pods web", { in: "shop" }), false],
        [wants("get", "pods/exec web", { in: "shop" }), false],
      ]);
      judgeEach(t, [
        [can("get", "pods/status"), wants("get", "nodes/status n1"), false],
        [can("get", "pods,nodes/status"), wants("get", "pods/status web"), false],
        [can("get", "status"), wants("get", "pods/status web"), false],
      ]);
    },
  );

  lab.test(
    "rules.any-resource",
    {
      en: "*/scale matches the scale subresource of any resource, but pods/* is not a wildcard",
      zh: "*/scale 匹配任意资源的 scale 子资源，pods/* 则不是通配写法",
    },
    async (t) => {
      await judge(t, { verbs: ["update"], apiGroups: ["*"], resources: ["*/scale"] }, [
        [wants("update", "deployments.apps/scale web", { in: "shop" }), true],
        [wants("update", "replicationcontrollers/scale web", { in: "shop" }), true],
        [wants("update", "deployments.apps/status web", { in: "shop" }), false],
        [wants("update", "deployments.apps web", { in: "shop" }), false],
      ]);
      await judge(t, can("get", "pods/*"), [
        [wants("get", "pods/log web", { in: "shop" }), false],
        [wants("get", "pods web", { in: "shop" }), false],
      ]);
      judgeEach(t, [
        [can("get", "*/scale"), wants("get", "scale web"), false],
        [can("get", "*/log"), wants("get", "pods web"), false],
        [can("get", "*/log"), wants("get", "pods/logs web"), false],
        [can("get", "*/*"), wants("get", "pods/log web"), false],
      ]);
    },
  );

  lab.test(
    "rules.names",
    {
      en: "A rule with resourceNames allows only requests for one of those names",
      zh: "带 resourceNames 的规则只允许针对这些名称的请求",
    },
    async (t) => {
      await judge(t, can("get,list,create,update", "configmaps", "settings", "leader"), [
        [wants("get", "configmaps settings", { in: "shop" }), true],
        [wants("update", "configmaps leader", { in: "shop" }), true],
        [wants("get", "configmaps others", { in: "shop" }), false],
        [wants("list", "configmaps", { in: "shop" }), false],
        [wants("create", "configmaps", { in: "shop" }), false],
        [wants("list", "configmaps settings", { in: "shop" }), true],
      ]);
      judgeEach(t, [
        [{ ...can("list", "pods"), resourceNames: [] }, wants("list", "pods"), true],
        [can("get", "pods", "*"), wants("get", "pods web"), false],
        [can("get", "pods", "we", "web-1"), wants("get", "pods web"), false],
        [can("*", "*", "web"), wants("get", "pods db"), false],
        [can("get", "pods/log", "web"), wants("get", "pods/log db"), false],
        [can("get", "pods/log", "web"), wants("get", "pods/log web"), true],
      ]);
    },
  );

  lab.test(
    "rules.urls",
    {
      en: "Non-resource requests are matched only by nonResourceURLs",
      zh: "非资源请求只按 nonResourceURLs 匹配",
    },
    async (t) => {
      await judge(t, can("get", "/healthz,/metrics"), [
        [wants("get", "/healthz"), true],
        [wants("get", "/metrics"), true],
        [wants("get", "/healthz/etcd"), false],
        [wants("post", "/healthz"), false],
        [wants("get", "/version"), false],
      ]);
      await judge(t, { verbs: ["*"], apiGroups: ["*"], resources: ["*"] }, [
        [wants("get", "/metrics"), false],
        [wants("get", "secrets key", { in: "shop" }), true],
      ]);
      await judge(t, can("*", "/*"), [
        [wants("get", "secrets key", { in: "shop" }), false],
        [wants("get", "/metrics"), true],
      ]);
      const mixed = { ...can("get", "pods", "web"), nonResourceURLs: ["*"] };
      judgeEach(t, [
        [mixed, wants("get", "/metrics"), true],
        [mixed, wants("get", "pods web"), true],
        [mixed, { ...wants("get", "nodes n1"), path: "/api/v1/nodes/n1" }, false],
      ]);
    },
  );

  lab.test(
    "rules.url-prefix",
    {
      en: "A trailing * in a URL matches any suffix, but elsewhere it is an ordinary character",
      zh: "URL 末尾的星号匹配任意后缀；在别处它只是普通字符",
    },
    async (t) => {
      await judge(t, can("get", "/healthz/*"), [
        [wants("get", "/healthz/etcd"), true],
        [wants("get", "/healthz/poststarthook/rbac"), true],
        [wants("get", "/healthz"), false],
        [wants("get", "/healthzz"), false],
      ]);
      await judge(t, can("get", "/apis*"), [
        [wants("get", "/apis"), true],
        [wants("get", "/apis/apps"), true],
        [wants("get", "/api"), false],
      ]);
      await judge(t, can("get", "/*/etcd"), [
        [wants("get", "/healthz/etcd"), false],
        [wants("get", "/*/etcd"), true],
      ]);
      judgeEach(t, [
        [can("get", "/logs/*"), wants("get", "/debug/logs/kubelet"), false],
        [can("get", "/logs/*"), wants("get", "/logs/"), true],
        [can("get", "/*/etcd"), wants("get", "/*/etcd/ready"), false],
        [can("get", "/*/etcd*"), wants("get", "/healthz/etcd"), false],
        [can("get", "/v1.0/*"), wants("get", "/v1x0/a"), false],
      ]);
    },
  );
}
