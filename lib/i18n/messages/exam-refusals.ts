/** The reasons for which a student does not get an exam's results, or a solution from it. */
import * as errors from "./class-errors";

export const en = {
  open: errors.en["exam-not-closed"],
  withheld: errors.en["exam-solutions-withheld"],
  "make-up": "A make-up of this exam has not ended yet. The results are shown after it.",
  absentee:
    "The exam is over, but a student has not taken it and may get a make-up. The results are shown once they have taken it or are excused, or when your instructor releases them.",
  missed: "You did not take this exam, so you have no results. Ask your instructor for a make-up.",
  excused: "You are excused from this exam and did not take it, so you have no results.",
  overridden:
    "You did not take this exam, so you have no results. Your instructor has set your score, which is on the class’s page.",
  trial: "The results are shown once you have finished your trial of this exam.",
  /** It comes before the reason, when a mission's hints or solution are refused. */
  mission: "This mission is in your exam, so its hints and solution come with the exam’s results. ",
};

export const zh: typeof en = {
  open: errors.zh["exam-not-closed"],
  withheld: errors.zh["exam-solutions-withheld"],
  "make-up": "本场考试还有补考没有结束。补考结束后才能查看结果。",
  absentee:
    "考试已经结束，但有同学缺考，可能还要补考。等缺考的同学考完或获准免考，或者老师公布答案后，就可以查看结果。",
  missed: "你没有参加本场考试，所以没有结果可看。如需补考，请联系老师。",
  excused: "你已获准免考，没有参加本场考试，所以没有结果可看。",
  overridden: "你没有参加本场考试，所以没有结果可看。老师已为你给定分数，可以在班级页面查看。",
  trial: "完成试考后才能查看结果。",
  mission: "这个任务是你的考题，它的提示和解法随考试结果一起公布。",
};
