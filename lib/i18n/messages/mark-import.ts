import * as roster from "./roster";

export const en = {
  title: "Import scores",
  text: "Each row needs a student’s ID, e-mail address or name, and their score. Nothing is saved until you confirm.",
  file: "An .xlsx or CSV file",
  paste: "Or paste cells from a spreadsheet",
  preview: "Preview",
  back: "Back",
  identity: "Find each student by",
  mapping: "Import from these columns",
  unused: "Do not use",
  chooseIdentity: "Choose the column that has the students’ IDs, e-mail addresses or names.",
  onlyTotals: "The file has only totals, without a score for each criterion",
  scoreColumn: (name: string, points: number) => `${name}, out of ${points}`,
  choose: "Choose a column",
  noComment: "Do not import",
  chooseFirst: "Choose a different column for each score.",
  otherMaximum: (heading: string, inFile: number, points: number) =>
    `“${heading}” seems to be out of ${inFile}, but here the maximum is ${points}. Only numbers with a % sign are converted.`,
  missing: (n: number) => `${n} ${n === 1 ? "student has" : "students have"} no matching row`,
  inFile: "In the file",
  score: "Score",
  changes: { add: "New", replace: "Replaced", none: "Unchanged", blank: "Empty", skip: "Skipped" },
  problems: {
    ...roster.en.problems,
    unknown: "No student in this column has this ID, e-mail address or name.",
    unconfirmed:
      "This student joined with the class code, so anybody could have typed these details. An instructor has to confirm the student under People first.",
    ambiguous: "Several students match. Add the student ID or e-mail address.",
    mismatch:
      "The name, ID and e-mail address do not belong to one student of this class. If a column has another system’s IDs, set it to “Do not use” above.",
    repeated: "This student has several rows. Keep only one.",
    "struck-out": "The student or the score is struck out.",
    "no-column": "This part of the file has no column with the chosen heading.",
    incomplete: "A criterion has no score.",
    "not-a-number":
      "This is not a number. For missed work, enter 0, or excuse the student on their page.",
    "out-of-range": "A score is below 0 or above its maximum.",
    "other-maximum": "This score is out of another maximum.",
    "long-comment": "The comment is longer than 500 characters.",
    protected: "Only an instructor can replace an override or an excuse.",
  },
  warnings: {
    "other-name": "The file has another name. Check that it is the same student.",
    "replaces-decision": "This replaces an override or an excuse.",
  },
  submit: (n: number, skipped: number) =>
    `Import ${n} ${n === 1 ? "score" : "scores"}${skipped > 0 ? `, skip ${skipped}` : ""}`,
  done: (n: number) => `Imported ${n} ${n === 1 ? "score" : "scores"}.`,
  undo: "Undo import",
  undoText:
    "Each score from this import goes back to what it was before, even if a later file had the same score. Scores that have been changed since then stay.",
};

export const zh: typeof en = {
  title: "导入分数",
  text: "每行需要有学号、邮箱或姓名，以及分数。确认之后才会保存。",
  file: ".xlsx 或 CSV 文件",
  paste: "或粘贴表格中的单元格",
  preview: "预览",
  back: "返回",
  identity: "按这些列识别学生",
  mapping: "从这些列导入",
  unused: "不使用",
  chooseIdentity: "请选择学号、邮箱或姓名所在的列。",
  onlyTotals: "文件里只有合计分，没有各评分点的分数",
  scoreColumn: (name, points) => `${name}（满分 ${points}）`,
  choose: "请选择一列",
  noComment: "不导入",
  chooseFirst: "请为每项分数各选一列，不能重复。",
  otherMaximum: (heading, inFile, points) =>
    `“${heading}”的满分似乎是 ${inFile}，而这里的满分是 ${points}。只有带 % 的数字才会换算。`,
  missing: (n) => `${n} 名学生没有对应的行`,
  inFile: "文件内容",
  score: "分数",
  changes: { add: "新增", replace: "替换", none: "不变", blank: "未填", skip: "跳过" },
  problems: {
    ...roster.zh.problems,
    unknown: "这个评分项的学生中，找不到该学号、邮箱或姓名。",
    unconfirmed: "这名学生是用班级码加入的，身份尚未确认。请先由教师在“成员”中确认。",
    ambiguous: "有多名学生符合，请补上学号或邮箱。",
    mismatch:
      "姓名、学号和邮箱不属于本班的同一名学生。如果某一列是其他系统的编号，请在上方改为“不使用”。",
    repeated: "这名学生出现在多行中，请只保留一行。",
    "struck-out": "学生或分数带有删除线。",
    "no-column": "文件的这一部分没有所选的列。",
    incomplete: "有评分点没有填分数。",
    "not-a-number": "这不是数字。缺考请填 0，或在学生页面设为免做。",
    "out-of-range": "分数小于 0 或超过满分。",
    "other-maximum": "这个分数的满分与评分标准不同。",
    "long-comment": "评语超过了 500 字。",
    protected: "只有教师才能替换改分或免做。",
  },
  warnings: {
    "other-name": "文件中的姓名不同，请确认是同一名学生。",
    "replaces-decision": "将替换原有的改分或免做。",
  },
  submit: (n, skipped) => `导入 ${n} 个分数${skipped > 0 ? `，跳过 ${skipped} 行` : ""}`,
  done: (n) => `已导入 ${n} 个分数。`,
  undo: "撤销导入",
  undoText:
    "这次导入的分数会恢复到导入之前，即使后来导入的文件里也有相同的分数。之后改动过的分数不受影响。",
};
