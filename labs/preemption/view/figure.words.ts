import type { Locale } from "@/lib/i18n/locales";
import type { CriterionId, Explored, Strings } from "./types";

/** Scores are the higher the better; what is shown is what was counted. */
function counted(id: CriterionId, score: number): string {
  if (id === "start") return new Date(score).toISOString().slice(11, 16);
  // A minus before nothing is no number.
  const value = score === 0 ? 0 : -score;
  return id === "sum" ? sumOf(value) : String(value);
}

/** "2 × 2^31 + 30". */
function sumOf(value: number): string {
  const count = Math.round(value / 2 ** 31);
  const rest = value - count * 2 ** 31;
  return `${count} × 2³¹ ${rest < 0 ? "−" : "+"} ${Math.abs(rest)}`;
}

const chosenOf = ({ candidates, picture: { chosen } }: Explored) =>
  candidates.find(({ node }) => node === chosen);

const en: Strings = {
  pod: "The pod that finds no node",
  priority: "Priority",
  cpu: "CPU request",
  wishes: {
    webBudget: "a budget that protects web pods",
    batchBudget: "a budget that protects batch pods",
    nearCache: "the new pod must run next to the cache",
    never: "preemptionPolicy: Never",
  },
  result: (explored) => {
    if (explored.fits.length > 0)
      return `It fits on ${explored.fits.join(", ")}, so no pod is preempted.`;
    const best = chosenOf(explored);
    if (best === undefined)
      return "No pod is preempted, because it would not help or is not allowed. The message says why.";
    const violations =
      best.violations === 0 ? "" : `, which violates budgets for ${best.violations} of them`;
    if (explored.candidates.length === 1)
      return `Only ${best.node} is a candidate. ${best.victims.join(", ")} would be preempted${violations}.`;
    return `${explored.candidates.length} candidates. ${best.node} is chosen: ${best.victims.join(", ")} would be preempted${violations}.`;
  },
  choice: "The choice: each criterion only breaks the ties left by those above it",
  question: "Criterion",
  criteria: {
    budgets: "1. fewest budget violations",
    highest: "2. least important victims",
    sum: "3. smallest sum of priorities",
    count: "4. fewest victims",
    start: "5. latest start",
  },
  value: counted,
  outOfRace: "no longer considered",
};

const zh: Strings = {
  pod: "找不到节点的 Pod",
  priority: "优先级",
  cpu: "CPU 请求",
  wishes: {
    webBudget: "预算：web Pod 不允许中断",
    batchBudget: "预算：batch Pod 不允许中断",
    nearCache: "新 Pod 必须与 cache 同节点",
    never: "preemptionPolicy: Never",
  },
  result: (explored) => {
    if (explored.fits.length > 0) return `${explored.fits.join("、")} 放得下：不需要抢占。`;
    const best = chosenOf(explored);
    if (best === undefined) return "没有抢占任何 Pod：抢占没有用，或者不允许。原因见消息。";
    const violations = best.violations === 0 ? "" : `，其中 ${best.violations} 个违反预算`;
    if (explored.candidates.length === 1)
      return `候选只有 ${best.node}，需要移走 ${best.victims.join("、")}${violations}。`;
    return `有 ${explored.candidates.length} 个候选，${best.node} 损失最小，需要移走 ${best.victims.join("、")}${violations}。`;
  },
  choice: "怎样选择：前一项不分上下的节点，才比较后一项",
  question: "标准",
  criteria: {
    budgets: "1. 违反预算最少",
    highest: "2. 最高优先级最低",
    sum: "3. 优先级之和最小",
    count: "4. 牺牲者最少",
    start: "5. 启动最晚",
  },
  value: counted,
  outOfRace: "已淘汰",
};

export const strings: Readonly<Record<Locale, Strings>> = { en, zh };
