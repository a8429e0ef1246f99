export const en = {
  label: "Reference solution",
  choices: { false: "As the site allows", true: "Withhold until the due date" },
  limits:
    "Withholding applies to this class’s accounts and to guests. A student can still use a second account, and the built-in solutions are in a public repository and in the command line’s package.",
  general: "Later labs, lesson figures and the cluster also send some references to the browser.",
  laterLabs: (titles: string) =>
    `These labs build on this one, so they give out its reference: ${titles}.`,
  cluster:
    "The cluster runs this reference in the browser, where a student can read it in compiled form.",
  preview: "The lab’s preview also runs it in the browser, in compiled form.",
  figures: "A lesson’s figure may also run it in the browser.",
  matches: (percent: number) =>
    `${percent}% of the code written for this attempt matches the reference solution.`,
};

export const zh: typeof en = {
  label: "参考实现",
  choices: { false: "按站点设置", true: "截止前不公开" },
  limits:
    "不公开只对本班账号和访客生效。学生仍可另外注册账号查看，而且内置实验的参考实现就在公开的代码仓库和命令行工具的安装包里。",
  general: "后续实验、课程插图和集群也会把部分参考实现发送到浏览器。",
  laterLabs: (titles) => `以下实验以本实验为基础，会直接提供它的参考实现：${titles}。`,
  cluster: "集群会在浏览器中运行这份参考实现，学生可以读到编译后的代码。",
  preview: "实验的预览也会在浏览器中运行它编译后的代码。",
  figures: "课程插图也可能在浏览器中运行它。",
  matches: (percent) => `这次提交中学生编写的代码有 ${percent}% 与参考实现一致。`,
};
