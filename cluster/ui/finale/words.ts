import type { Part } from "@/cluster/finale/outline";

const enNumbers = ["no", "one", "two", "three", "four", "five", "six"];
const zhNumbers = "零一两三四五六";

const capitalize = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);

const en = {
  label: "Finale",
  picture: "The cluster",
  name: ({ name }: Part) => capitalize(name.en),
  /** A part's name in the picture, and as the subject of a sentence. */
  subject: {
    mine: ({ name }: Part) => `Your ${name.en}`,
    partly: ({ name, isProperName }: Part) => (isProperName ? name.en : `The ${name.en}`),
    reference: ({ name }: Part) => `The reference ${name.en}`,
  },
  chip: {
    mine: ({ name }: Part) => `Your ${name.en}`,
    partly: ({ name }: Part) => `${capitalize(name.en)}, partly yours`,
    reference: ({ name }: Part) => `Reference ${name.en}`,
  },
  sentence: (subject: string, rest: string) => `${subject} ${rest}`,
  authors: { mine: "Your code", partly: "Partly your code", reference: "Reference solution" },
  chapters: {
    label: "What to run",
    seen: "seen",
    stopped: "The run has stopped, so nothing more can happen on this cluster.",
    notNow: "This can't be run while the cluster is in its current state.",
  },
  start: {
    loading: "Looking for your code…",
    title: (own: number, all: number) =>
      own === all
        ? `You wrote all ${enNumbers[all]} parts`
        : own === 0
          ? `${capitalize(enNumbers[all]!)} parts to make your own`
          : `${own} of ${all} parts ${own === 1 ? "is" : "are"} yours`,
    standsIn: " The reference solution stands in for code that you haven't finished.",
  },
  question: {
    victim: "Choose what breaks",
    change: "Choose what changes",
    predict: (question: string) => `Predict: ${question}`,
    needsAnswer: "Choose your prediction first.",
    right: "You predicted it",
    wrong: "Not what you predicted",
    result: (result: string, reason: string) => `The result: ${result} ${reason}`,
    unjudged: "The run ended before it could answer your prediction",
    repeat: "Break something else",
    repeatChange: "Make another change",
  },
  draft: {
    run: "Run my draft",
    back: "Run my finished code",
    running: (labs: readonly string[]) => `Your current draft runs: ${labs.join(", ")}`,
    explanation:
      "It may fail its tests. The reference stands in for files with an unwritten function. Each stop shows the output of `console.log`.",
    notCompiled: (lab: string) => `Your draft of “${lab}” doesn't compile, so it doesn't run`,
    same: "Your drafts have no new code, so this run continues. Change a file in one of the labs, and try again. A file runs once it has no unwritten function.",
    failed: "Your draft couldn't be loaded. Check your connection, and try again.",
  },
  console: {
    title: "Your console's output since the previous stop",
    omitted: (count: number) => `Earlier lines that are left out: ${count}`,
  },
  /** It continues the title of a part's stop. */
  brokeRule: ", but broke a rule",
  booting: "Starting the cluster…",
  running: "Running…",
  back: "Back",
  next: "Next",
  nextPart: (name: string) => `Next: ${name}`,
  toParts: "See what each part did",
  decisions: "Decisions",
  reference: "reference",
  open: (call: string, file: string) => `Show your ${call} in ${file}`,
  output: "Terminal output",
  stage: { steps: "Stops", stopsHere: "Stops here", neverHappens: "Never happens" },
  close: "Close",
  openLab: "Open the lab",
  continueLab: (stage: string) => `Continue with ${stage}`,
  optionalLab: (lab: string) => `Optional lab: ${lab}`,
  size: (files: number) => `${files} ${files === 1 ? "file" : "files"} of yours`,
  withDraft: ", from your saved draft",
  notInCourse: "This course doesn't include its lab.",
  setAside: "You replaced your code with the reference for this run.",
  gaps: {
    unavailable: "Your finished files are missing or don't compile. Run the lab's tests again.",
    incomplete: "The reference stands in for some of your files. Run the lab's tests again.",
    edited: "Your draft has changed. The version that last passed the tests runs here.",
    draftEdited: "Your draft has changed. To see the change, choose “Run my draft”.",
  },
  problem: {
    place: (file: string, line: number) => `${file}, line ${line}`,
    threw: (name: string, place: string) => `${name} threw an error in ${place}`,
    looped: (name: string, place: string) => `${name} never finished a loop in ${place}`,
    wrong: (name: string) => `${name} kept the cluster from getting further`,
    unknown: "The cause is unknown",
    fileAlone: (file: string) =>
      `A second run had only your \`${file}\`, and the reference for the rest. It stopped too.`,
    alone: (lab: string) =>
      `A second run had your code from “${lab}”, and the reference for the rest. It stopped too. The lab's tests may show why.`,
    noneAlone:
      "Each of your parts was also run with the reference for the rest. That did not single out one of them.",
    showLine: "Show the line",
    useReference: "Run with the reference instead",
  },
  failure: {
    late: "The cluster stopped responding, and the page can't tell which part was running.",
    broken: "The cluster couldn't be started. Check your connection.",
    retry: "Try again",
  },
  closing: {
    title: "The parts in this run",
    inRun: "In this run, it",
    upstream: "The same in Go",
    download: "Download your code",
    notDownloaded: "The download failed. Check your connection, and try again.",
    freeCluster: "Use these parts in the cluster",
  },
};

/** Chinese text has a space where it meets a Latin word. */
const join = (left: string, right: string): string =>
  /[\w`]$/.test(left) || /^[\w`]/.test(right) ? `${left} ${right}` : left + right;

const zh: typeof en = {
  label: "终点站",
  picture: "集群",
  name: ({ name }) => name.zh,
  subject: {
    mine: ({ name }) => join("你的", name.zh),
    partly: ({ name }) => name.zh,
    reference: ({ name }) => join("参考实现的", name.zh),
  },
  chip: {
    mine: ({ name }) => join("你的", name.zh),
    partly: ({ name }) => `${name.zh}（部分是你的）`,
    reference: ({ name }) => `${name.zh}（参考实现）`,
  },
  sentence: join,
  authors: { mine: "你的代码", partly: "部分是你的代码", reference: "参考实现" },
  chapters: {
    label: "运行什么",
    seen: "已看完",
    stopped: "运行已经停下，不能再在这个集群上继续了。",
    notNow: "集群目前的状态下，还不能运行这一项。",
  },
  start: {
    loading: "正在查找你的代码……",
    title: (own, all) =>
      own === all
        ? `${zhNumbers[all]}个组件都是你写的`
        : own === 0
          ? `${zhNumbers[all]}个组件，等你来写`
          : `${zhNumbers[all]}个组件里，有 ${own} 个是你写的`,
    standsIn: "还没写完的代码由参考实现补上。",
  },
  question: {
    victim: "选择故障",
    change: "选择要做的改动",
    predict: (question) => `猜一猜：${question}`,
    needsAnswer: "请先选出你的预测。",
    right: "猜对了",
    wrong: "和你猜的不一样",
    result: (result, reason) => `实际结果：${result}${reason}`,
    unjudged: "运行提前结束了，无法判断你猜得对不对",
    repeat: "换一种故障再试",
    repeatChange: "再做一次改动",
  },
  draft: {
    run: "运行我的草稿",
    back: "改回已完成的代码",
    running: (labs) => `正在运行你当前的草稿：${labs.join("、")}`,
    explanation:
      "草稿不一定能通过测试。还有函数没写的文件由参考实现代替。每一站都会显示 `console.log` 的输出。",
    notCompiled: (lab) => `“${lab}”的草稿无法编译，没有运行`,
    same: "草稿里没有新的代码，所以当前的运行保持不变。到实验里改一个文件再试。文件里的函数都写了，它才会运行。",
    failed: "没能读取你的草稿。请检查网络连接后重试。",
  },
  console: {
    title: "上一站以来的控制台输出",
    omitted: (count) => `省略了更早的 ${count} 行`,
  },
  brokeRule: "，但违反了规则",
  booting: "正在启动集群……",
  running: "正在运行……",
  back: "上一步",
  next: "下一步",
  nextPart: (name) => `下一站：${name}`,
  toParts: "回顾各个组件",
  decisions: "做出的决定",
  reference: "参考实现",
  open: (call, file) => `查看你在 ${file} 里写的 ${call}`,
  output: "终端输出",
  stage: { steps: "各站", stopsHere: "停在这里", neverHappens: "没有发生" },
  close: "关闭",
  openLab: "打开实验",
  continueLab: (stage) => `继续${stage}`,
  optionalLab: (lab) => `选做实验：${lab}`,
  size: (files) => `你的 ${files} 个文件`,
  withDraft: "，取自你保存的草稿",
  notInCourse: "本课程不包含对应的实验。",
  setAside: "这次运行里，你用参考实现换下了自己的代码。",
  gaps: {
    unavailable: "没有找到你写完的文件，或者它们无法编译。请重新运行一次实验的测试。",
    incomplete: "你的部分文件由参考实现代替了。请重新运行一次实验的测试。",
    edited: "你的草稿有改动。这里运行的是最近一次通过测试的版本。",
    draftEdited: "你的草稿有改动。点击“运行我的草稿”即可看到效果。",
  },
  problem: {
    place: (file, line) => `${file} 第 ${line} 行`,
    threw: (name, place) => `${join(name, "抛出了错误")}：${place}`,
    looped: (name, place) => `${join(name, "陷入了死循环")}：${place}`,
    wrong: (name) => join(name, "让集群无法继续"),
    unknown: "没有找到原因",
    fileAlone: (file) => `集群里只换上你的 \`${file}\` 时，运行同样会停下。`,
    alone: (lab) =>
      `集群里只换上你在实验“${lab}”里写的代码时，运行同样会停下。实验的测试也许能指出原因。`,
    noneAlone: "把你的组件逐个单独放进集群，运行都不会停下。",
    showLine: "查看这一行",
    useReference: "换成参考实现再运行",
  },
  failure: {
    late: "集群失去了响应，页面无法确定当时运行的是哪个组件。",
    broken: "集群没能启动，请检查网络连接。",
    retry: "重试",
  },
  closing: {
    title: "这次运行中的组件",
    inRun: "在这次运行中，它",
    upstream: "对应的 Go 源码",
    download: "下载你的代码",
    notDownloaded: "下载失败。请检查网络连接后重试。",
    freeCluster: "在集群里使用这些组件",
  },
};

export const finaleWords = { en, zh };
