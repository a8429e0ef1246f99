export const en = {
  label: "Reference solution",
  choices: { true: "Withhold until the due date", false: "Use the site’s setting" },
  limits:
    "A lab’s hints stay open, and the last hints of the built-in labs give nearly the whole answer. Without a due date, the solution opens to each student who has passed the whole lab. The built-in labs’ solutions are also in a public repository and in the CLI package.",
  general:
    "Break it, later labs, lesson figures and the cluster also send some reference solutions to the browser.",
  laterLabs: (titles: string) =>
    `These labs build on this one, so they send its reference solution to the browser, although their editor hides it: ${titles}.`,
  cluster:
    "The cluster runs this reference solution in the browser, where a student can read it in compiled form.",
  preview: "The lab’s preview also runs it in the browser, in compiled form.",
  figures: "A lesson’s figure may also run it in the browser.",
  matches: (percent: number) =>
    `${percent}% of the code written for this assignment’s stages matches the reference solution.`,
};

export const zh: typeof en = {
  label: "参考实现",
  choices: { true: "截止前不公开", false: "按站点设置" },
  limits:
    "实验的提示仍然开放，而内置实验每个阶段的最后一条提示几乎就是完整答案。没有截止时间的作业，学生通过整个实验后即可查看参考实现。内置实验的参考实现就在公开的代码仓库和命令行工具的安装包里。",
  general: "“找 bug”、后续实验、课程插图和集群也会把部分参考实现发送到浏览器。",
  laterLabs: (titles) =>
    `以下实验以本实验为基础，编辑器虽然不显示它的参考实现，但浏览器仍会收到：${titles}。`,
  cluster: "集群会在浏览器中运行这份参考实现，学生可以读到编译后的代码。",
  preview: "实验的预览也会在浏览器中运行它编译后的代码。",
  figures: "课程插图也可能在浏览器中运行它。",
  matches: (percent) => `这次提交中，学生为本次作业各阶段编写的代码有 ${percent}% 与参考实现一致。`,
};
