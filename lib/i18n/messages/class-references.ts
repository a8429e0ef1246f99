export const en = {
  label: "Reference solution",
  choices: { true: "Withhold until passed or released", false: "Open to the class" },
  limits:
    "A lab’s hints stay open, and the last hints of the built-in labs give nearly the whole answer. The built-in solutions are also in a public repository. The cluster, figures and later labs run solutions in the browser, in compiled form.",
  matches: (percent: number) =>
    `${percent}% of the code written for this assignment’s stages matches the reference solution.`,
  release: {
    label: "Release",
    title: "Release solutions",
    pending: (count: number) =>
      count === 1
        ? "1 assignment is past due. Its solution is open only to the students who have passed."
        : `${count} assignments are past due. Their solutions are open only to the students who have passed.`,
    description: "A released solution is open to the whole class. Scores do not change.",
    parts: "If a lab is assigned in parts, a file opens only once every stage in it is released.",
    stillEarning: (names: string) => `Can still earn points: ${names}`,
    nobodyEarning: "Nobody can earn more points",
    released: "Solution released",
  },
};

export const zh: typeof en = {
  label: "参考实现",
  choices: { true: "通过或公布后才能查看", false: "对全班公开" },
  limits:
    "实验的提示仍然开放，而内置实验每个阶段的最后一条提示几乎就是完整答案。内置实验的参考实现就在公开的代码仓库里。集群、插图和后续实验也会在浏览器中运行编译后的参考实现。",
  matches: (percent) => `这次提交中，学生为本次作业各阶段编写的代码有 ${percent}% 与参考实现一致。`,
  release: {
    label: "公布",
    title: "公布答案",
    pending: (count) => `有 ${count} 项作业已经截止，答案目前只对通过的学生公开。`,
    description: "公布后，全班都能查看答案。分数不会改变。",
    parts: "实验分几次布置时，一个文件涉及的阶段全部公布后，这个文件才会公开。",
    stillEarning: (names) => `仍可得分：${names}`,
    nobodyEarning: "已经没有人能再得分",
    released: "答案已公布",
  },
};
