/** Confirming the students who joined with a class's code, and matching them with its roster. */
export const en = {
  title: (n: number) => `Students to confirm · ${n}`,
  text: "They joined with the class code, and typed these details themselves. A student sees a roster entry’s scores, and imports find them, only after you confirm them.",
  notice: (n: number) =>
    `${n} ${n === 1 ? "student has" : "students have"} joined with the class code and ${n === 1 ? "is" : "are"} not confirmed. Until then, a student on the roster has two rows, and their work is in only one.`,
  ofRecord:
    "An instructor has not confirmed this account yet. Its work counts. If the student also has an entry on the roster, that entry’s scores and extensions appear here only after that.",
  count: (known: number, unconfirmed: number) =>
    unconfirmed > 0 ? `${known}, and ${unconfirmed} to confirm` : `${known}`,
  open: "Confirm them under People",
  student: "Joined as",
  check: "Check",
  entry: "Roster entry",
  entryOf: (name: string) => `Roster entry of ${name}`,
  later: "Decide later",
  asNew: "Confirm as a new entry",
  remove: "Remove from the class",
  waiting: "Waiting to be admitted",
  contested: "Contested",
  rivals: (names: string) => `Also claimed by ${names}`,
  taken: (account: string) => `The entry is matched with the account of ${account}`,
  wasRemoved: "Was removed from the class, and has joined again",
  onlyName: "Only the name fits",
  chooseByName: (n: number) => `Choose ${n} ${n === 1 ? "entry" : "entries"} by name`,
  fits: "Fits",
  ambiguous: "Several entries fit",
  notListed: "Not on the roster",
  isNew: "New student",
  doubts: {
    name: "Other name",
    email: "Other e-mail address",
    studentNumber: "Other student ID",
    section: "Other section, whose due dates then apply",
  },
  submit: (confirmed: number, removed: number) =>
    `Confirm ${confirmed} ${confirmed === 1 ? "student" : "students"}${removed > 0 ? `, remove ${removed}` : ""}`,
  done: "Saved. You can undo a match in the list of students, or in History.",
  byHand: "Match two entries",
  byHandText:
    "Use this for a student who appears twice. The two become one entry, which keeps the work and the scores of both.",
  byHandSubmit: "Match",
  answersOf: {
    label: "If both have answers to the same exam or problem set",
    neither: "Do not match them",
    entry: "Count the roster entry’s answers",
    account: "Count the new account’s answers",
  },
  choose: "Choose",
  undo: "Undo match",
  undoText:
    "Use this if the account belongs to somebody else. The account and its work get an entry of their own. The roster entry keeps the scores and extensions that the staff gave it, and gets a new invitation.",
};

export const zh: typeof en = {
  title: (n) => `待确认的学生 · ${n}`,
  text: "他们是用班级码加入的，以下信息由本人填写。经你确认后，学生才能看到名单记录里的成绩，导入名单或分数时也才会对应到本人。",
  notice: (n) =>
    `有 ${n} 名学生用班级码加入，身份尚未确认。确认之前，名单上的学生会占两行，作业只计在其中一行。`,
  ofRecord:
    "教师尚未确认这个账号的身份。提交的作业照常计分。如果名单上另有这名学生的记录，那条记录的分数和延期要等确认后才会显示在这里。",
  count: (known, unconfirmed) =>
    unconfirmed > 0 ? `${known}，另有 ${unconfirmed} 名待确认` : `${known}`,
  open: "到“成员”中确认",
  student: "学生填写的信息",
  check: "核对结果",
  entry: "名单记录",
  entryOf: (name) => `${name} 的名单记录`,
  later: "暂不处理",
  asNew: "确认为新的名单记录",
  remove: "移出班级",
  waiting: "等待批准加入",
  contested: "有冲突",
  rivals: (names) => `${names} 也使用这个身份`,
  taken: (account) => `这条记录已匹配给账号 ${account}`,
  wasRemoved: "曾被移出班级，现已重新加入",
  onlyName: "仅姓名相符",
  chooseByName: (n) => `按姓名选中 ${n} 条记录`,
  fits: "一致",
  ambiguous: "有多条记录相符",
  notListed: "不在名单上",
  isNew: "新学生",
  doubts: {
    name: "姓名不同",
    email: "邮箱不同",
    studentNumber: "学号不同",
    section: "分班不同，匹配后改用名单上分班的截止时间",
  },
  submit: (confirmed, removed) =>
    `确认 ${confirmed} 名学生${removed > 0 ? `，移出 ${removed} 名` : ""}`,
  done: "已保存。如需撤销匹配，可以在学生列表或变更记录中操作。",
  byHand: "手动匹配",
  byHandText: "同一名学生出现两次时使用。两条记录会合为一条，双方的作业和成绩都会保留。",
  byHandSubmit: "匹配",
  answersOf: {
    label: "如果双方在同一场考试或同一份习题中都有作答",
    neither: "不匹配",
    entry: "按名单记录的作答计分",
    account: "按新账号的作答计分",
  },
  choose: "请选择",
  undo: "撤销匹配",
  undoText:
    "账号不是该学生本人的时候使用。账号连同它的作业会另成一条记录。原名单记录保留教师给的分数和延期，并生成新的专属邀请。",
};
