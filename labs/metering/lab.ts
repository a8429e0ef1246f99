import { defineLab } from "@/lib/contract/lab";

export default defineLab({
  id: "metering",
  title: { en: "Bill for a hosted service", zh: "为托管服务计量计费" },
  summary: {
    en: "Count usage exactly once despite retries, crashes and late data. Turn it into an invoice, then check the licenses of what you ship.",
    zh: "在重试、崩溃和数据迟到的情况下，把用量不重不漏地记下来，算出账单，再检查所用依赖的许可证。",
  },
  built: {
    en: "You have built the core of usage-based billing, and the kind of license check that projects run before a release.",
    zh: "你实现了按量计费的核心逻辑，以及项目发版前要做的许可证检查。",
  },
  stages: { once: 13, late: 10, plans: 10, licenses: 18 },
  points: 15,
  files: [
    { path: "meter.ts", stage: "once" },
    { path: "plans.ts", stage: "plans" },
    { path: "licenses.ts", stage: "licenses" },
    { path: "spdx.ts", readonly: true },
    { path: "policies.ts", readonly: true },
  ],
  notNeededBy: { "meter.ts": ["plans", "licenses"], "plans.ts": ["licenses"] },
  buildsOn: [],
  public: ["behaviours/"],
  startsAt: "once.sums",
  referenceFuel: 39,
});
