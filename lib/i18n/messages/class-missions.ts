/** Assigned missions and exams, on the pages of a class. */
export const en = {
  title: "Mission",
  withholdNote:
    "For a mission, this withholds the solution and the debrief. A determined student can still read the mission’s setup in their browser.",
  finalReplay:
    "The student’s browser never reported this attempt as complete. After the due date, the server replayed it and let the cluster run for a few more minutes.",
  removeText:
    "Its column is deleted, with its overrides, excuses and extensions, and the recordings of all attempts. If you assign it again, students get new variants and start again.",
  tryIt: "Try the mission",
  variant: "Variant",
  notStarted: "Not started",
  variants: (variants: number, students: number) =>
    `Students who have started: ${students}. Different variants: ${variants}.`,
  oneVariant:
    "This mission has no parameters or alternative causes, so the same commands solve it for every student.",
  extraTime: "Extra time",
  extraMinutes: "Extra minutes",
  extraHint: "0 removes the extra time.",
  extra: (minutes: number) => `+${minutes} min`,
  replay: "Replay",
  states: {
    unfinished: "Unfinished",
    verifying: "Being verified",
    passed: "Verified",
    failed: "The replay did not complete the mission",
    unverified: "Not verified because of a site error",
  },
  started: (time: string) => `Started ${time}`,
  received: (time: string) => `Last command received ${time}`,
  unverified: {
    title: "This site could not verify the attempt",
    text: "The server’s replay failed for a reason that is not the student’s. The attempt earns no points until it is verified or an instructor sets a score. The replay below shows whether the commands complete it.",
    again: "Verify again",
  },
  offline: {
    title: "This attempt arrived after the exam",
    text: (played: string, received: string) =>
      `The server verified it. The browser says that the last command was typed at ${played}, but it arrived at ${received}, and the server cannot check the browser’s clock. It earns no points until an instructor accepts it or sets a score.`,
    accept: "Accept as on time",
  },
};

export const zh: typeof en = {
  title: "任务",
  withholdNote:
    "对任务而言，隐藏的是解法和复盘。不过，有心的学生仍能在浏览器里读到任务的初始设置。",
  finalReplay:
    "学生的浏览器没有报告这次尝试已完成。截止之后，服务器重放了它，并让集群多运行了几分钟。",
  removeText:
    "这项作业及其改分、免做、延期记录和所有操作记录都会被删除。重新布置后，学生会拿到新的变体，需要从头再做。",
  tryIt: "试做任务",
  variant: "变体",
  notStarted: "未开始",
  variants: (variants, students) => `已有 ${students} 人开始，共 ${variants} 种不同的变体。`,
  oneVariant: "这个任务没有参数，也没有多种故障原因，同一组命令对所有学生都有效。",
  extraTime: "延时",
  extraMinutes: "延长的分钟数",
  extraHint: "填 0 则取消延时。",
  extra: (minutes) => `+${minutes} 分钟`,
  replay: "回放",
  states: {
    unfinished: "未完成",
    verifying: "正在验证",
    passed: "已验证",
    failed: "重放未能完成任务",
    unverified: "因本站故障未能验证",
  },
  started: (time) => `开始于 ${time}`,
  received: (time) => `最后一条命令送达于 ${time}`,
  unverified: {
    title: "本站未能验证这次尝试",
    text: "服务器重放失败，原因不在学生。在验证通过或教师给分之前，这次尝试不得分。可以通过下面的回放判断这些命令能否完成任务。",
    again: "重新验证",
  },
  offline: {
    title: "这次尝试在考试结束后才送达",
    text: (played, received) =>
      `服务器已验证通过。浏览器报告最后一条命令输入于 ${played}，但送达时间是 ${received}，而服务器无法核实浏览器的时钟。教师接受或给分之前，这次尝试不得分。`,
    accept: "按准时完成计分",
  },
};
