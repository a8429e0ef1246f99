const count = (number: number, noun: string) => `${number} ${noun}${number === 1 ? "" : "s"}`;

export const en = {
  /** The middle part is stressed. */
  title: ["Learn how Kubernetes works ", "by building it", ""],
  lead: "Write its components yourself, one small step at a time. Run them in a simulated cluster, break it, and fix it. All in your browser, with nothing to install.",
  ownCourse: {
    title: "Welcome to the course",
    lead: "Start with the first lesson, or choose one from the course map.",
  },
  welcome: "Welcome back",
  toProgress: "See your progress",
  toCourse: "See the whole course",
  toTour: "See inside kubectl apply",
  size: (lessons: number, labs: number, missions: number) =>
    [count(lessons, "lesson"), labs && count(labs, "lab"), missions && count(missions, "mission")]
      .filter(Boolean)
      .join(" · "),
  primers: {
    typescript: {
      text: "Python or Go is enough to begin.",
      link: "Learn the TypeScript that the labs use",
    },
    "kubectl-basics": { text: "Hardly used kubectl?", link: "Start with the basics" },
  },
  needsTypeScript: "The labs use TypeScript.",
  caption: "The controller and the scheduler here run code from the labs. Time is sped up.",
  captionWithoutLabs: "A controller and a scheduler run this simulated cluster. Time is sped up.",
  doors: {
    title: "Choose your way in",
    lead: "Start with whichever suits you, and switch at any time.",
    understand: {
      name: "Understand",
      text: "See what each component does and why, in short lessons with figures that you can run and break.",
      tour: "Follow one kubectl apply",
      first: "Read the first lesson",
    },
    fix: {
      name: "Fix",
      text: "Something is wrong in a live cluster. Find the cause with kubectl and repair it, without writing code.",
      action: "Solve your first incident",
    },
    build: {
      name: "Build",
      text: "Write a component in TypeScript, one short stage at a time. Tests tell you within seconds whether it works.",
      passed: "All tests pass",
    },
    minutes: (minutes: number) => `${minutes} min`,
    stages: (stages: number) => count(stages, "stage"),
  },
  tracks: {
    title: "Follow a track",
    all: (tracks: number) => `See all ${tracks} tracks`,
  },
  failure: {
    title: "See why a test failed",
    lead: "A failed test shows a timeline of every event, with the state of each process. You can step through it, trace an event back to its cause, and compare two moments. The run is identical every time.",
    figure: {
      description:
        "A timeline of five servers. The candidate n1 asks the others for their votes. The vote from n2 arrives twice, and after the second copy, n1 wrongly becomes the leader.",
      test: "A vote that arrives twice counts once",
      message:
        "The network delivered n2’s vote twice. n1 has only two votes out of five, its own and n2’s, and yet it became the leader.",
      expected: "expected",
      actual: "actual",
      should: "candidate",
      was: "leader",
      candidate: "candidate, term 1",
      leader: "leader, term 1",
      ask: "RequestVote",
      vote: "vote: yes",
      broken: "two out of five is not a majority",
    },
  },
  outline: {
    title: "What the course covers",
  },
};

export const zh: typeof en = {
  title: ["", "亲手造一遍，", "弄懂 Kubernetes"],
  lead: "一步一步写出它的各个组件，放进模拟集群里运行，再制造故障、排查修复。全程在浏览器里完成，不用安装任何东西。",
  ownCourse: {
    title: "欢迎学习本课程",
    lead: "从第一课开始学习，或者在课程地图里任选一课。",
  },
  welcome: "欢迎回来",
  toProgress: "查看学习进度",
  toCourse: "查看全部课程",
  toTour: "看懂 kubectl apply",
  size: (lessons, labs, missions) =>
    [`${lessons} 课`, labs && `${labs} 个实验`, missions && `${missions} 个任务`]
      .filter(Boolean)
      .join(" · "),
  primers: {
    typescript: { text: "会 Python 或 Go 就能开始。", link: "补上实验要用的 TypeScript" },
    "kubectl-basics": { text: "没怎么用过 kubectl？", link: "先学基本操作" },
  },
  needsTypeScript: "实验使用 TypeScript。",
  caption: "这里的控制器和调度器，运行的就是实验里的代码。时间调快了。",
  captionWithoutLabs: "这个模拟集群由控制器和调度器驱动。时间调快了。",
  doors: {
    title: "选一种学法",
    lead: "从哪一种开始都可以，随时能换。",
    understand: {
      name: "读懂原理",
      text: "弄清每个组件做什么、为什么这样做。每一课都不长，图示可以运行，还能注入故障。",
      tour: "跟踪一次 kubectl apply",
      first: "阅读第一课",
    },
    fix: {
      name: "排查故障",
      text: "运行中的集群出了问题。用 kubectl 找到原因，把它修好，不用写代码。",
      action: "解决第一个故障",
    },
    build: {
      name: "动手实现",
      text: "用 TypeScript 分阶段写出一个组件，每个阶段都不长。写得对不对，测试几秒钟就告诉你。",
      passed: "测试全部通过",
    },
    minutes: (minutes) => `${minutes} 分钟`,
    stages: (stages) => `${stages} 个阶段`,
  },
  tracks: {
    title: "跟着路线学",
    all: (tracks) => `查看全部 ${tracks} 条路线`,
  },
  failure: {
    title: "测试为什么失败，一眼看清",
    lead: "测试失败时，时间线会列出每个事件，以及各进程当时的状态。在实验里，你可以逐步查看，可以顺着起因往回追，还可以比较两个时刻。重跑多少遍，结果都一样。",
    figure: {
      description:
        "五台服务器的泳道图。n1 向其他服务器请求投票。n2 的选票送达了两次，n1 把重复的那张也算了进去，错误地当上了 Leader。",
      test: "重复到达的选票只算一次",
      message:
        "网络把 n2 的选票送达了两次：n1 只有五票中的两票，即自己的和 n2 的，却当上了 Leader。",
      expected: "应为",
      actual: "实为",
      should: "candidate",
      was: "leader",
      candidate: "Candidate，任期 1",
      leader: "Leader，任期 1",
      ask: "RequestVote",
      vote: "投赞成票",
      broken: "5 票中只有 2 票，未过半数",
    },
  },
  outline: {
    title: "课程内容",
  },
};
