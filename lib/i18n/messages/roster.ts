export const en = {
  title: "Import a roster",
  text: "An .xlsx or CSV file from Excel, WPS or your LMS. You can check it before anything is saved.",
  file: "Roster file",
  check: "Check the roster",
  encoding: (name: string) =>
    `The file was read as ${name}. If a column was identified incorrectly, change its type here.`,
  readings: {
    garbled: "Does the text look garbled?",
    question: "Which of these is spelled correctly?",
    none: "If none is, save the file as .xlsx or CSV UTF-8.",
  },
  column: (n: number) => `Column ${n}`,
  lookalikes: (column: string, n: number) =>
    `The column “${column}” is ignored, but ${n} of its cells ${n === 1 ? "looks" : "look"} like a name, ID or e-mail address. If they are other students, move them into the main list.`,
  sheets: "Sheets to read",
  hiddenSheet: (name: string) => `${name} (hidden)`,
  sheetsLeftOut: (names: readonly string[]) =>
    `Not read: ${names.map((name) => `“${name}”`).join(", ")}. If a sheet lists students of this class, select it above.`,
  hidden: (rows: number, columns: number) => {
    const counts = [
      rows > 0 && `${rows} hidden or filtered ${rows === 1 ? "row" : "rows"}`,
      columns > 0 && `${columns} hidden ${columns === 1 ? "column" : "columns"}`,
    ];
    return `Left out: ${counts.filter(Boolean).join(" and ")}.`;
  },
  includeHidden: "Read hidden rows and columns too",
  extraColumns: (limit: number) =>
    `Only the first ${limit} columns are read. If you need a later one, move it to the left.`,
  line: "Row",
  result: "Result",
  kinds: {
    ignore: "Ignore",
    name: "Name",
    givenName: "First name",
    familyName: "Last name",
    email: "E-mail",
    studentNumber: "Student ID",
    section: "Section",
  },
  moves: (section: string) =>
    `Moves from section ${section}, and keeps their scores and the work that they have started.`,
  namesake: "An earlier row has the same name. This one is read as another student.",
  changes: {
    add: "New",
    update: "Updated",
    none: "Unchanged",
    skip: "Skipped",
  },
  problems: {
    "bad-email": "The e-mail address is not valid.",
    "rounded-number": "Excel rounded this ID. Format the column as text and export it again.",
    "formula-error": "A cell shows a formula’s error. Correct it and save the file again.",
    "not-calculated":
      "The file has a formula here, but not its result. Open it in a spreadsheet program and save it again.",
    "struck-out": "This student is struck out. To import them, remove the strikethrough.",
    unidentified: "No e-mail address or valid student ID.",
    malformed: "The cells do not fit the columns. Look for a stray quote or separator.",
    "above-header": "This row is above the header. If it is a student, move it below.",
    duplicate: "Same student as an earlier row.",
    conflict: "The address or ID belongs to someone else in this class.",
  },
  submit: (n: number) => `Import ${n} ${n === 1 ? "student" : "students"}`,
  done: "Roster imported. Send your students the link, and confirm them here once they have joined.",
};

export const zh: typeof en = {
  title: "导入名单",
  text: "支持 Excel、WPS 或教学平台导出的 .xlsx 和 CSV 文件。确认无误后才会保存。",
  file: "名单文件",
  check: "核对名单",
  encoding: (name) => `按 ${name} 读取。如果某一列识别有误，可以在这里调整。`,
  readings: {
    garbled: "文字是乱码？",
    question: "哪一项的文字是正确的？",
    none: "如果都不对，请把文件另存为 .xlsx 或 CSV UTF-8。",
  },
  column: (n) => `第 ${n} 列`,
  lookalikes: (column, n) =>
    `“${column}”这一列被忽略了，但其中有 ${n} 个单元格像是姓名、学号或邮箱。如果他们是其他学生，请移到主名单中。`,
  sheets: "要读取的工作表",
  hiddenSheet: (name) => `${name}（已隐藏）`,
  sheetsLeftOut: (names) =>
    `没有读取${names.map((name) => `“${name}”`).join("")}。如果其中有本班学生，请在上方勾选。`,
  hidden: (rows, columns) => {
    const counts = [
      rows > 0 && `被隐藏或筛选掉的 ${rows} 行`,
      columns > 0 && `被隐藏的 ${columns} 列`,
    ];
    return `没有读取${counts.filter(Boolean).join("，以及")}。`;
  },
  includeHidden: "同时读取隐藏的行和列",
  extraColumns: (limit) => `只读取前 ${limit} 列。如果需要后面的某一列，请把它移到前面。`,
  line: "行",
  result: "处理方式",
  kinds: {
    ignore: "忽略",
    name: "姓名",
    givenName: "名",
    familyName: "姓",
    email: "邮箱",
    studentNumber: "学号",
    section: "分班",
  },
  moves: (section) => `从 ${section} 转出，已有的成绩和已开始的作业都会保留。`,
  namesake: "前面有一行同名，这一行按另一名学生处理。",
  changes: {
    add: "新增",
    update: "更新",
    none: "不变",
    skip: "跳过",
  },
  problems: {
    "bad-email": "邮箱格式不正确。",
    "rounded-number": "学号被 Excel 转成了科学计数法。请把该列设为文本后重新导出。",
    "formula-error": "单元格中的公式出错了，请修正后重新保存。",
    "not-calculated": "文件里只有公式，没有计算结果。请用 Excel 或 WPS 打开后重新保存。",
    "struck-out": "这名学生已被划掉。如需导入，请去掉删除线。",
    unidentified: "缺少邮箱或有效的学号。",
    malformed: "单元格与列对不上，请检查是否有多余的引号或分隔符。",
    "above-header": "这一行在表头上方。如果是学生，请移到表头下方。",
    duplicate: "与前面的某一行重复。",
    conflict: "邮箱或学号已被本班其他成员使用。",
  },
  submit: (n) => `导入 ${n} 名学生`,
  done: "名单已导入，请把链接发给学生，等他们加入后在本页确认身份。",
};
