/** Why a mission with a bug cannot be completed: its source is a reference solution, which the site or a class may withhold. */
const quoted = (locale: string, titles: readonly string[]): string =>
  new Intl.ListFormat(locale).format(titles.map((title) => `“${title}”`));

export const en = {
  host: {
    never: (missions: readonly string[]) =>
      `Students cannot complete missions in which they have to fix a reference solution, because this site never shows those. To offer them, set REFERENCES to after-pass or always. This affects ${quoted("en", missions)}.`,
    leftOut: (missions: readonly string[]) =>
      `Students cannot complete missions in which they have to fix the reference solution of a lab that the course leaves out, because this site shows a solution only after a pass. Add those labs to the course, or set REFERENCES=always. This affects ${quoted("en", missions)}.`,
    afterPass: (missions: readonly string[]) =>
      `This site shows a reference solution only after a pass. So a student has to sign in and pass a lab before they can complete a mission with a bug in its solution. This affects ${quoted("en", missions)}.`,
    exported: (missions: readonly string[]) =>
      `Students cannot complete missions in which they have to fix a reference solution, because the export leaves those out. To offer them, set REFERENCES=always. This affects ${quoted("en", missions)}.`,
    exportedAfterPass:
      "Static files cannot verify a pass, so after-pass leaves all reference solutions out, as never does.",
  },
  staff: {
    title: "Students may be unable to complete an assignment",
    needs: (mission: string, lab: string) =>
      `“${mission}” needs the reference solution of “${lab}”, which is the source that students have to fix.`,
    never:
      "This site never shows it to them, so they cannot complete the mission. Choose another mission, or ask the site’s admin to set REFERENCES=always.",
    afterPass:
      "This site shows it only after a pass, so students have to pass the whole lab first.",
    withheld:
      "This class withholds it for as long as the mission is open, so they cannot complete the mission in time. Stop withholding it, or make the lab due before the mission opens.",
    delayed: (time: string) =>
      `This class withholds it until ${time}, so they cannot complete the mission before then.`,
    extended: (names: readonly string[]) =>
      `It stays withheld during an extension for that lab, so these students cannot complete the mission in time: ${new Intl.ListFormat("en").format(names)}. Shorten the extension, or stop withholding the solution.`,
  },
  student: {
    needs: (labs: readonly string[]) =>
      `You may have to fix the reference solution of ${new Intl.ListFormat("en", { type: "disjunction" }).format(labs.map((lab) => `“${lab}”`))}.`,
    "reference-never": "This site does not show it, so choose another mission.",
    "reference-after-pass": "It opens after you sign in and submit a passing solution to that lab.",
    "reference-withheld":
      "A class is working on that lab, so it is withheld. If this mission is assigned, tell your instructor.",
    "reference-sign-in":
      "A class is working on that lab, so it is withheld. If your own class has assigned this mission, sign in.",
  },
};

export const zh: typeof en = {
  host: {
    never: (missions) =>
      `有些任务要求学生修改参考实现，而本站不公开参考实现，所以学生无法完成。如需提供这些任务，请把 REFERENCES 设为 after-pass 或 always。受影响的任务：${quoted("zh", missions)}。`,
    leftOut: (missions) =>
      `本站只在实验通过后公开参考实现，而有些任务要修改的参考实现属于课程没有收录的实验，所以学生无法完成。请把这些实验加入课程，或设置 REFERENCES=always。受影响的任务：${quoted("zh", missions)}。`,
    afterPass: (missions) =>
      `本站只在实验通过后公开参考实现。有些任务要求修改参考实现，学生必须先登录并通过对应的实验才能完成。受影响的任务：${quoted("zh", missions)}。`,
    exported: (missions) =>
      `有些任务要求学生修改参考实现，而导出的文件不含参考实现，所以学生无法完成。如需提供这些任务，请设置 REFERENCES=always。受影响的任务：${quoted("zh", missions)}。`,
    exportedAfterPass:
      "静态文件无法验证实验是否通过，所以 after-pass 的效果与 never 相同：不导出任何参考实现。",
  },
  staff: {
    title: "学生可能无法完成作业",
    needs: (mission, lab) => `任务“${mission}”要求学生修改“${lab}”的参考实现。`,
    never:
      "本站不向学生公开这份参考实现，所以他们无法完成任务。请换一个任务，或请站点管理员设置 REFERENCES=always。",
    afterPass: "本站只在实验通过后公开参考实现，所以学生必须先通过整个实验。",
    withheld:
      "任务开放期间，本班一直不公开这份参考实现，所以学生无法按时完成。请改为公开，或把实验的截止时间提前到任务开放之前。",
    delayed: (time) => `本班在 ${time} 之前不公开这份参考实现，学生要等到那时才能完成任务。`,
    extended: (names) =>
      `实验延期期间，参考实现仍不公开，所以这些学生无法按时完成任务：${names.join("、")}。请缩短延期，或改为公开参考实现。`,
  },
  student: {
    needs: (labs) =>
      `你可能需要修改${new Intl.ListFormat("zh", { type: "disjunction" }).format(labs.map((lab) => `“${lab}”`))}的参考实现。`,
    "reference-never": "本站不提供这份参考实现，请选择其他任务。",
    "reference-after-pass": "登录并提交通过该实验后才能打开它。",
    "reference-withheld": "有班级正在做该实验，所以暂不公开它。如果本任务是作业，请告诉老师。",
    "reference-sign-in": "有班级正在做该实验，所以暂不公开它。如果你的班级布置了本任务，请先登录。",
  },
};
