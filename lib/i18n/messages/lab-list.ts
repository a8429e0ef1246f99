/** The page that lists all labs. */
export const en = {
  title: "Labs",
  lead: "In each lab, you build one Kubernetes component and test it in your browser.",
  minutes: "about {minutes} min",
  split: "basics {first} min, advanced {rest} min",
  tests: (count: number) => `${count} ${count === 1 ? "test" : "tests"}`,
  lesson: "Read the lesson",
  primer: "Coming from Python or Go? Start with the TypeScript primer.",
};

export const zh: typeof en = {
  title: "实验",
  lead: "每个实验对应 Kubernetes 的一个组件，直接在浏览器里编写和测试。",
  minutes: "约 {minutes} 分钟",
  split: "基础\u00a0{first}\u00a0分钟，进阶\u00a0{rest}\u00a0分钟",
  tests: (count) => `${count} 个测试`,
  lesson: "阅读本课",
  primer: "平时写 Python 或 Go？可以先看 TypeScript 入门。",
};
