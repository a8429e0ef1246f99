import { defineLab } from "@/lib/contract/lab";

export default defineLab({
  id: "admission-chain",
  title: { en: "Build the admission chain", zh: "实现准入链" },
  summary: {
    en: "Write the last step before an object is stored. Mutating plugins and webhooks change the object, and validating ones accept or reject it.",
    zh: "实现对象存储前的最后一步：变更型插件和 webhook 修改对象，验证型插件和 webhook 决定接受还是拒绝。",
  },
  built: {
    en: "You have built the last check before etcd. Istio's sidecar injector and policy engines such as Kyverno plug in here as webhooks.",
    zh: "你实现了写入 etcd 之前的最后一道关口。Istio 的 sidecar 注入和 Kyverno 之类的策略引擎，都是挂在这里的 webhook。",
  },
  stages: {
    chain: 35,
    matching: 21,
    selecting: 62,
    calling: 99,
    policy: 11,
    mutating: 56,
    validating: 12,
  },
  points: 30,
  files: [
    { path: "admission_chain.ts", stage: "chain" },
    { path: "default_toleration_seconds.ts", stage: "chain" },
    { path: "rules.ts", stage: "matching" },
    { path: "matcher.ts", stage: "selecting" },
    { path: "webhook_source.ts", stage: "selecting" },
    { path: "admission_review.ts", stage: "calling" },
    { path: "webhook_client.ts", stage: "calling" },
    { path: "failure_policy.ts", stage: "policy" },
    { path: "reinvocation.ts", stage: "mutating" },
    { path: "mutating_webhook.ts", stage: "mutating" },
    { path: "validating_webhook.ts", stage: "validating" },
    { path: "config.ts", readonly: true },
    { path: "webhook_errors.ts", readonly: true },
    { path: "base64.ts", readonly: true },
    { path: "namespace_lifecycle.ts", readonly: true },
  ],
  buildsOn: [],
  startsAt: "chain.mutate",
  referenceFuel: 70,
});
