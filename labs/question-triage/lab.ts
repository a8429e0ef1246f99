import { defineLab } from "@/lib/contract/lab";

export default defineLab({
  id: "question-triage",
  title: { en: "Write a triage bot that people don't mind", zh: "写一个不惹人烦的分诊机器人" },
  summary: {
    en: "Write a bot that reads issues and chat questions in English and Chinese, asks for what is missing, and knows when to stay quiet.",
    zh: "实现一个机器人：阅读中英文的 issue 和群聊提问，缺什么问什么，不该说话时保持安静。",
  },
  built: {
    en: "You have built the first step of issue triage. The next time you report a bug, check your own report against the same list.",
    zh: "你实现了 issue 分诊的第一步。下次自己报告 bug 之前，不妨也按这份清单检查一遍。",
  },
  stages: { sections: 15, missing: 10, triage: 19 },
  points: 10,
  files: [
    { path: "sections.ts", stage: "sections" },
    { path: "missing.ts", stage: "missing" },
    { path: "triage.ts", stage: "triage" },
    { path: "post.ts", readonly: true },
    { path: "cues.ts", readonly: true },
  ],
  buildsOn: [],
  public: ["behaviours/"],
  startsAt: "sections.headings",
  referenceFuel: 15,
});
