/** The words of every link to the reader's next step. Pages send them to the browser, so they are plain strings. */
export const en = {
  start: "Start here",
  continue: "Continue: {name}",
  next: {
    lesson: "Next lesson: {name}",
    lab: "Next: {name}",
    mission: "Next mission: {name}",
    "break-it": "Next: {name}",
  },
  /** Between a lab's title and its stage. */
  comma: ", ",
  /** After a mission's title. */
  needsCode: " (needs code)",
  card: "Next step · {kind} · {minutes} min",
  kinds: { lesson: "Lesson", lab: "Coding", mission: "Mission", "break-it": "Exercise" },
  finishReading: "Finish reading: {name}",
  orRead: "Or keep reading · {minutes} min",
  orPractice: "Or practice · {kind} · {minutes} min",
  anotherMission: "Another mission: {name}",
  tryMission: "Try a mission: {name}",
  known: "Already know this?",
  skip: "Mark it as read and skip to: {name}",
  finished: "You have finished the track “{title}”.",
  finishesTrack: "Mark this lesson as read to finish the track “{title}”.",
  summary: "See your track’s summary",
  newStep: "New step · {name}",
};

export const zh: typeof en = {
  start: "从这里开始",
  continue: "继续：{name}",
  next: {
    lesson: "下一课：{name}",
    lab: "下一步：{name}",
    mission: "下一个任务：{name}",
    "break-it": "下一步：{name}",
  },
  comma: "，",
  needsCode: "（需要写代码）",
  card: "下一步 · {kind} · {minutes} 分钟",
  kinds: { lesson: "课程", lab: "写代码", mission: "任务", "break-it": "练习" },
  finishReading: "回去读完：{name}",
  orRead: "也可以接着读 · {minutes} 分钟",
  orPractice: "也可以先练习 · {kind} · {minutes} 分钟",
  anotherMission: "再做一个任务：{name}",
  tryMission: "试一个任务：{name}",
  known: "这些都会了？",
  skip: "标为已读，跳到：{name}",
  finished: "你已学完路线“{title}”。",
  finishesTrack: "把这一课标为已读，就学完了路线“{title}”。",
  summary: "查看路线总结",
  newStep: "新增步骤 · {name}",
};
