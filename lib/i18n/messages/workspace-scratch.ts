/** A student's own copy of a test. Part of workspace.ts. */
export const en = {
  open: "Try my own input",
  title: "Scratch test",
  about: "Your copy of “{test}”. While it is open here, Run runs only this copy.",
  comment: "Change the input or the expected result, and press Run. This test is never graded.",
  reset: "Start over",
  close: "Close the scratch test",
};

export const zh: typeof en = {
  open: "用自己的输入试试",
  title: "草稿测试",
  about: "这是“{test}”的副本。在这里打开它时，“运行”只运行这个副本。",
  comment: "修改输入或期望的结果，然后点击“运行”。这个测试不计入成绩。",
  reset: "恢复原样",
  close: "关闭草稿测试",
};
