/** The experiment in which a student breaks their own code. Part of workspace.ts. */
export const en = {
  name: "Try an experiment",
  invitation: "Remove one safeguard from your code, predict what goes wrong, and watch it happen.",
  safe: "One click brings your passing code back, and your stages stay complete.",
  start: "Start the experiment",
  label: "Experiment",
  thenRun: "Then select “Run”.",
  withdrawn: "This lab no longer has the experiment that you began. Your passing code is saved.",
  restore: "Restore my passing code",
  keep: "End the experiment, and keep this code",
  announce: "The run has finished. The results begin with the experiment’s outcome.",
  right: "Your prediction was right",
  wrong: "That isn’t what you predicted",
  notShown: "The safeguard is still there",
  notShownHelp:
    "The tests that would show this failure still pass. Check your change, and run again.",
  otherProblem: "Something else has broken",
  otherProblemHelp:
    "This run doesn’t show the effect of that safeguard. Make only the one change, and run again.",
};

export const zh: typeof en = {
  name: "做个试验",
  invitation: "从自己的代码里去掉一处保护，先猜猜会出什么问题，再看它真的发生。",
  safe: "随时可以一键恢复通过测试的代码，已完成的阶段不受影响。",
  start: "开始试验",
  label: "试验",
  thenRun: "改完后点击“运行”。",
  withdrawn: "你开始过的那个试验已经下线，通过测试的代码仍然保存着。",
  restore: "恢复通过测试的代码",
  keep: "结束试验，保留当前代码",
  announce: "运行结束，试验的结论在结果栏顶部。",
  right: "你猜对了",
  wrong: "和你猜的不一样",
  notShown: "这处保护还在",
  notShownHelp: "能暴露这个问题的测试仍然通过。检查一下改动，再运行一次。",
  otherProblem: "坏掉的是别的地方",
  otherProblemHelp: "这次运行看不出那处保护的作用。只做要求的那一处改动，再运行一次。",
};
