/** Why a mission with a bug cannot be completed: its source is a reference solution, which the site or a class may withhold. */
const quoted = (locale: string, titles: readonly string[]): string =>
  new Intl.ListFormat(locale).format(titles.map((title) => `“${title}”`));

export const en = {
  host: {
    never: (missions: readonly string[]) =>
      `Students cannot complete missions in which they have to fix a reference solution, because this site never shows those. To offer them, remove that policy, or set REFERENCES=after-pass. This affects ${quoted("en", missions)}.`,
    leftOut: (missions: readonly string[]) =>
      `Students cannot complete missions in which they have to fix the reference solution of a lab that the course leaves out, because this site shows a solution only after a pass. Add those labs to the course, or remove that policy. This affects ${quoted("en", missions)}.`,
    afterPass: (missions: readonly string[]) =>
      `This site shows a reference solution only after a pass. So a student has to sign in and pass a lab before they can complete a mission with a bug in its solution. This affects ${quoted("en", missions)}.`,
    exported: (missions: readonly string[]) =>
      `Students cannot complete missions in which they have to fix a reference solution, because the export leaves those out. To offer them, remove REFERENCES, and references in course.yaml. This affects ${quoted("en", missions)}.`,
    exportedAfterPass:
      "Static files cannot verify a pass, so after-pass leaves all reference solutions out, as never does.",
  },
  staff: {
    title: "Students may be unable to complete an assignment",
    needs: (mission: string, lab: string) =>
      `“${mission}” needs the reference solution of “${lab}”, which is the source that students have to fix.`,
    never:
      "This site never shows it to them, so they cannot complete the mission. Choose another mission, or ask the site’s admin to remove that policy.",
    afterPass:
      "This site shows it only after a pass, so students have to pass the whole lab first.",
    examTooEarly:
      "When the exam opens, that lab can still earn points, so its solution is withheld. Release it first, end the lab’s late days and extensions sooner, or choose another mission.",
    refused: "Nothing was saved. ",
  },
  student: {
    needs: (labs: readonly string[]) =>
      `You may have to fix the reference solution of ${new Intl.ListFormat("en", { type: "disjunction" }).format(labs.map((lab) => `“${lab}”`))}.`,
    never: "This site does not show it, so choose another mission.",
  },
};

export const zh: typeof en = {
  host: {
    never: (missions) =>
      `有些任务要求学生修改参考实现，而本站不公开参考实现，所以学生无法完成。如需提供这些任务，请取消这项限制，或设置 REFERENCES=after-pass。受影响的任务：${quoted("zh", missions)}。`,
    leftOut: (missions) =>
      `本站只在实验通过后公开参考实现，而有些任务要修改的参考实现属于课程没有收录的实验，所以学生无法完成。请把这些实验加入课程，或取消这项限制。受影响的任务：${quoted("zh", missions)}。`,
    afterPass: (missions) =>
      `本站只在实验通过后公开参考实现。有些任务要求修改参考实现，学生必须先登录并通过对应的实验才能完成。受影响的任务：${quoted("zh", missions)}。`,
    exported: (missions) =>
      `有些任务要求学生修改参考实现，而导出的文件不含参考实现，所以学生无法完成。如需提供这些任务，请删除 REFERENCES 设置和 course.yaml 中的 references。受影响的任务：${quoted("zh", missions)}。`,
    exportedAfterPass:
      "静态文件无法验证实验是否通过，所以 after-pass 的效果与 never 相同：不导出任何参考实现。",
  },
  staff: {
    title: "学生可能无法完成作业",
    needs: (mission, lab) => `任务“${mission}”要求学生修改“${lab}”的参考实现。`,
    never:
      "本站不向学生公开这份参考实现，所以他们无法完成任务。请换一个任务，或请站点管理员取消这项限制。",
    afterPass: "本站只在实验通过后公开参考实现，所以学生必须先通过整个实验。",
    examTooEarly:
      "考试开始时该实验仍可得分，所以它的参考实现不公开。请先公布答案，或提前结束该实验的迟交期和延期，或换一个任务。",
    refused: "没有保存。",
  },
  student: {
    needs: (labs) =>
      `你可能需要修改${new Intl.ListFormat("zh", { type: "disjunction" }).format(labs.map((lab) => `“${lab}”`))}的参考实现。`,
    never: "本站不提供这份参考实现，请选择其他任务。",
  },
};
