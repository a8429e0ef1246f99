/** The exercise "Break it". Backticks mark code. */
import * as tracks from "./tracks";

export const en = {
  name: "Break it",
  title: (component: string) => `Break it: ${component}`,
  invitation: "Read a version of this component that has a bug, and write a test that exposes it.",
  lead: "This version of the component looks right, and has one bug. Find it by reading, and write a small test that exposes it.",
  start: {
    spoiler: (lab: string) =>
      `The code is nearly the reference solution of “${lab}”, so finish that lab first.`,
    finishedOnly: (lab: string) =>
      `The code is nearly the reference solution of “${lab}”. You get only the files of the stages that you have finished.`,
    tooEarly: (lab: string) =>
      `The bugs are in stages of “${lab}” that you have not finished yet. Do your track’s step in that lab first.`,
    skipped: "Your track continues without this step. You can come back to it later.",
    recorded: (lab: string) =>
      `Opening a bug in stages that the server has not verified for you counts as opening the reference solution of “${lab}”. If you are in a class, your instructor can see that.`,
    button: "Start",
    toLab: "Go to the lab",
    skip: "Skip this step",
    loading: "Loading the exercise…",
    failed: "The exercise could not be loaded. Check your connection.",
    retry: "Try again",
  },
  refusals: {
    never: "This site does not show reference solutions, so the exercise is closed.",
    "after-pass": "The exercise opens after you sign in and submit a passing solution to that lab.",
  },
  bugs: {
    label: "Bug",
    own: "Your bug",
    numbered: (bug: number) => `Bug ${bug}`,
    exposed: (name: string) => `${name} (exposed)`,
    ownNote: "An assignment counts only this bug. The numbered ones are for practice.",
    practiceNote: "This bug is for practice, and counts for no assignment.",
  },
  guide: {
    files: "The code to review",
    filesText: "The bug is in one of these files. Their comments have been removed.",
    test: "Your test",
    rules: (steps: number) =>
      `Write up to ${steps} steps in \`test.ts\`. A call only records a step, so it does not return the step's result. Add \`.expect(value)\` to exactly one step: the one whose result the bug changes. Your test counts if it passes on the correct solutions, and fails on this version.`,
    contract: "The contract",
    contractText: "The lab's instructions say how a correct version behaves.",
  },
  hints: [
    {
      title: "Read against the contract",
      text: "Take the rules of the lab's instructions one at a time, and find the line that keeps each. The bug may be a line that is missing.",
    },
    {
      title: "Leave the usual path",
      text: "The first call usually works. Ask what happens the second time, at a boundary, after a failure, or if two events arrive in the other order.",
    },
    {
      title: "Make the wrong state visible",
      text: "Write the fewest steps that reach the line you suspect. Then add a step whose result depends on it, and expect what the contract says. The console of the last check lists the faulty version's result for each step.",
    },
  ],
  source: "Read about this bug in a real project",
  passed: { title: "You exposed the bug", open: "Bug exposed" },
  staff: {
    bug: (bug: number) => `This student has bug ${bug}`,
    open: "Open this version",
    needs: (exercise: string, lab: string) =>
      `“${exercise}” shows code that is nearly the reference solution of “${lab}”.`,
    never:
      "This site never shows that to students, so they cannot start the exercise. Ask the site’s admin to remove that policy.",
    unassigned: (stages: readonly number[]) =>
      `While you withhold it, students can start only after ${tracks.en.stages(stages)}, which this class has not assigned. Assign that work too, or release the solution.`,
  },
};

export const zh: typeof en = {
  name: "找 bug",
  title: (component) => `找 bug：${component}`,
  invitation: "阅读这个组件的一个有 bug 的版本，再写一个测试把 bug 暴露出来。",
  lead: "这个版本的组件看起来没问题，其实有一个 bug。请通过阅读代码找到它，再写一个小测试把它暴露出来。",
  start: {
    spoiler: (lab) => `这份代码与实验“${lab}”的参考实现几乎相同，建议先完成那个实验。`,
    finishedOnly: (lab) => `这份代码与实验“${lab}”的参考实现几乎相同。你只会看到已完成阶段的文件。`,
    tooEarly: (lab) =>
      `这些 bug 位于实验“${lab}”中你还没完成的阶段。请先完成路线中该实验的那一步。`,
    skipped: "你的学习路线会跳过这一步，以后可以再回来做。",
    recorded: (lab) =>
      `如果 bug 所在的阶段还没通过服务器验证，打开它就等同于查看实验“${lab}”的参考实现，你所在班级的教师会看到这条记录。`,
    button: "开始",
    toLab: "前往实验",
    skip: "跳过这一步",
    loading: "正在加载练习…",
    failed: "练习加载失败，请检查网络连接。",
    retry: "重试",
  },
  refusals: {
    never: "本站不公开参考实现，所以不提供这个练习。",
    "after-pass": "登录并提交通过该实验后，才能开始这个练习。",
  },
  bugs: {
    label: "选择 bug",
    own: "分配给你的 bug",
    numbered: (bug) => `${bug} 号 bug`,
    exposed: (name) => `${name}（已暴露）`,
    ownNote: "只有这个 bug 计入作业成绩，带编号的 bug 仅供练习。",
    practiceNote: "这个 bug 仅供练习，不计入作业成绩。",
  },
  guide: {
    files: "要审查的代码",
    filesText: "bug 在下面某个文件中。这些文件的注释已被去掉。",
    test: "你的测试",
    rules: (steps) =>
      `在 \`test.ts\` 中写下最多 ${steps} 个步骤。调用只是记录一个步骤，不会返回它的结果。找出结果会被 bug 改变的那一步，只在它后面加上 \`.expect(value)\`。测试在正确的解法上通过、在这个版本上失败，才算完成。`,
    contract: "行为约定",
    contractText: "正确的版本应当怎样工作，以实验说明为准。",
  },
  hints: [
    {
      title: "对照约定读代码",
      text: "逐条阅读实验说明中的规则，找出落实每条规则的那一行代码。bug 也可能是少了某一行。",
    },
    {
      title: "离开常规路径",
      text: "第一次调用通常没有问题。想一想第二次调用、边界值、失败之后，或者两个事件顺序颠倒时会怎样。",
    },
    {
      title: "让错误的状态显现出来",
      text: "用最少的步骤走到你怀疑的那一行，再加一个结果取决于它的步骤，按约定写下期望。最后一项检查的控制台会列出有 bug 的版本每一步的结果。",
    },
  ],
  source: "看看真实项目中的这个 bug",
  passed: { title: "你暴露了这个 bug", open: "bug 已暴露" },
  staff: {
    bug: (bug) => `这名学生分到的是 ${bug} 号 bug`,
    open: "打开这个版本",
    needs: (exercise, lab) => `练习“${exercise}”展示的代码与实验“${lab}”的参考实现几乎相同。`,
    never: "本站不向学生公开参考实现，所以他们无法开始练习。请让站点管理员取消这项限制。",
    unassigned: (stages) =>
      `参考实现不公开期间，学生要先通过${tracks.zh.stages(stages)} 才能开始练习，而本班没有布置这部分。请一并布置，或公布答案。`,
  },
};
