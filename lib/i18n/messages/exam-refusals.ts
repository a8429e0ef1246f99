/** The reasons for which an exam's results are not shown, other than that it is still open. */
export const en = {
  "make-up": "A make-up of this exam has not ended yet. The results are shown after it.",
  absentee:
    "The exam is over, but a student has not taken it and may get a make-up. The results are shown once they have taken it or are excused, or when your instructor releases them.",
  missed: "You did not take this exam, so you have no results. Ask your instructor for a make-up.",
  trial: "The results are shown once you have finished your trial of this exam.",
};

export const zh: typeof en = {
  "make-up": "本场考试还有补考没有结束。补考结束后才能查看结果。",
  absentee:
    "考试已经结束，但有同学缺考，可能还要补考。等缺考的同学考完或获准免考，或者老师公布答案后，就可以查看结果。",
  missed: "你没有参加本场考试，所以没有结果可看。如需补考，请联系老师。",
  trial: "完成试考后才能查看结果。",
};
