export const en = {
  title: "Is this your work?",
  lead: "Somebody worked in this browser without signing in.",
  labs: (count: number) => `Code in ${count} ${count === 1 ? "lab" : "labs"}`,
  lessons: (count: number) => `${count} ${count === 1 ? "lesson" : "lessons"} read`,
  answers: (count: number) => `${count} quiz ${count === 1 ? "answer" : "answers"}`,
  attempts: (count: number) => `${count} ${count === 1 ? "attempt" : "attempts"} in the cluster`,
  more: "Smaller things, such as exercises, files or a chosen track",
  changedAt: (time: string) => `Last changed: ${time}`,
  effect:
    "If it is yours, it moves into your account, and none of your work is lost. If not, it stays in this browser for the person who did it.",
  claim: "This work is mine. Add it to my account",
  claimHint: (work: string) =>
    `Somebody worked in this browser without signing in: ${work}. Unless it is yours, it stays here for them.`,
  yes: "Yes, add it to my account",
  no: "No, it’s not mine",
  close: "Decide later",
};

export const zh: typeof en = {
  title: "这些是你做的吗？",
  lead: "有人在这个浏览器里学习过，但当时没有登录。",
  labs: (count) => `${count} 个实验的代码`,
  lessons: (count) => `${count} 节课的阅读记录`,
  answers: (count) => `${count} 道测验题的答案`,
  attempts: (count) => `${count} 次集群操作记录`,
  more: "练习、文件、所选路线等零散内容",
  changedAt: (time) => `最后修改：${time}`,
  effect:
    "如果是你的，它们会并入你的账号，已有的学习成果不会丢失。如果不是，它们会留在这个浏览器里，等本人回来。",
  claim: "这些是我做的，并入我的账号",
  claimHint: (work) =>
    `有人在这个浏览器里学习过，但当时没有登录：${work}。如果不是你的，它们会留在这里，等本人回来。`,
  yes: "是我的，并入账号",
  no: "不是我的",
  close: "稍后再说",
};
