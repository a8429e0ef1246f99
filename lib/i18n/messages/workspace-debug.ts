import type { Plural } from "../fill-count";

/** The workspace's debugging tools: partial runs, the debugger, a test's source, hints and previews. */
export const en = {
  onlyTest: "Run only this test",
  onlyTestNamed: "Run only this test: {title}",
  onlyStage: "Run only this stage",
  back: "All results",
  notRecorded: "This partial run does not change your progress. To finish a stage, run all tests.",
  again: "Run again",
  stop: "Stop",
  debug: "Debug",
  howTitle: "Debug in your browser's developer tools",
  howOpen: "Open the developer tools with {keys}, or from the browser’s menu.",
  howPause: "Select “Debug” again. The run pauses before the test starts.",
  howBreak:
    "Set breakpoints in your files, and resume. The run also pauses at any “debugger;” in your code.",
  mayBePaused: "Running, or paused in the developer tools. There is no time limit.",
  loadingTest: "Loading the test's code…",
  failedAt: "Failed at {place}",
  calledFrom: "Called from {place}",
  startsAt: "Test starts at {place}",
  lineUnknown: "This failure does not point to a line of the test.",
  lineWouldPause: "Remove your debugger statement and run the tests to see the line that fails.",
  hint: "Hint: a possible cause",
  hintHelp: {
    one: "This common mistake makes the test fail in the same way. Your code may have a different problem.",
    other:
      "These common mistakes make the test fail in the same way. Your code may have a different problem.",
  } as Plural,
  scenario: "Scenario",
  previewOwn:
    "This runs your code for {stages}, and the reference solution for any stage that you have not started.",
  previewNone:
    "This runs the reference solution. Once you start a stage, your code replaces that part.",
  previewHelp: "It does not affect your progress.",
  loadingPreview: "Running the scenario…",
  previewError: "An error occurred in this run",
};

export const zh: typeof en = {
  onlyTest: "只运行这个测试",
  onlyTestNamed: "只运行这个测试：{title}",
  onlyStage: "只运行这个阶段",
  back: "全部结果",
  notRecorded: "只运行部分测试不会改变进度。要完成一个阶段，请运行全部测试。",
  again: "再运行一次",
  stop: "停止",
  debug: "调试",
  howTitle: "用浏览器的开发者工具调试",
  howOpen: "按 {keys}，或从浏览器菜单打开开发者工具。",
  howPause: "再点击一次“调试”，运行会在测试开始前暂停。",
  howBreak: "在自己的文件里设置断点，然后继续运行。代码里写了“debugger;”的地方也会暂停。",
  mayBePaused: "正在运行，也可能暂停在开发者工具里。这次运行不限时间。",
  loadingTest: "正在加载测试代码…",
  failedAt: "失败位置 {place}",
  calledFrom: "调用位置 {place}",
  startsAt: "测试开头 {place}",
  lineUnknown: "这次失败无法对应到测试里的某一行。",
  lineWouldPause: "删除代码里的 debugger 语句后再运行测试，就能看到失败的那一行。",
  hint: "提示：可能的原因",
  hintHelp: "下面的常见错误会让测试以同样的方式失败。你的代码也可能是别的问题。",
  scenario: "场景",
  previewOwn: "{stages} 用的是你的代码，其余阶段由参考实现代替。",
  previewNone: "现在运行的是参考实现。你开始写哪个阶段，那一部分就会换成你的代码。",
  previewHelp: "这里的运行不影响进度。",
  loadingPreview: "正在运行场景…",
  previewError: "这次运行出现了错误",
};
