/** The reasons for which a problem set refuses a request. */
export const en = {
  hidden:
    "The answers are not shown yet. Students who have started see them once the problem set has closed for everyone.",
  duringExam: "The answers are hidden while an exam is running. Come back after it.",
  waiting: "This problem set has not opened yet.",
  closed: "This problem set has closed, and takes no more answers. Ask your instructor.",
  noCheck: "This question has no check left. Your saved answer counts as your last try.",
  unreadable: "This answer cannot be read as a number, so it was not checked. It has cost no try.",
  onlyQuestions: "A problem set can ask only questions. Assign a mission by itself.",
};

export const zh: typeof en = {
  hidden: "答案尚未公布。这份习题对所有人都关闭后，开始过作答的学生就能看到。",
  duringExam: "考试期间暂不显示答案，请在考试结束后再来查看。",
  waiting: "这份习题还没有开放。",
  closed: "这份习题已经关闭，不再接收答案。请联系老师。",
  noCheck: "本题的检查次数已用完，已保存的答案就是你的最后一次作答。",
  unreadable: "无法把这个答案识别为数字，所以没有检查，也不消耗作答次数。",
  onlyQuestions: "习题只能包含问题，任务请单独布置。",
};
