/** Syllabuses in the term planner. These words go to the browser. */
const englishKinds: Readonly<Record<string, string>> = {
  lesson: "lesson",
  lab: "lab",
  mission: "mission",
  "break-it": "Break it exercise",
};
const chineseKinds: Readonly<Record<string, string>> = {
  lesson: "课文",
  lab: "实验",
  mission: "任务",
  "break-it": "找 bug 练习",
};

export const en = {
  sample: "Sample",
  option: (title: string, weeks: number) =>
    `Syllabus: ${title} (${weeks} ${weeks === 1 ? "week" : "weeks"})`,
  load: "Or load a syllabus file (YAML)",
  save: "Save as a syllabus file",
  spread: (weeks: number) =>
    `The work is spread evenly, in the order of the syllabus. To keep its own weeks, set Weeks to ${weeks}.`,
  refused: (file: string) => `${file} was not loaded`,
  missing: "This course lacks some of the syllabus, so the plan leaves it out",
  missingIn: (week: number, names: readonly string[]) => `Week ${week}: ${names.join(", ")}`,
  /** Names an item of the catalog by its id. */
  item: (item: string, similar?: string): string => {
    const [kind = "", id, stage] = item.split(":");
    const name = stage ? `stage “${stage}” of lab “${id}”` : `${englishKinds[kind]} “${id}”`;
    return similar ? `${name} (did you mean “${similar}”?)` : name;
  },
  notes: "Some topics may not be complete",
  readAs: (topic: string, remedy: string) =>
    `${topic ? `The topic was read as “${topic}”.` : "The topic was read as empty."} ${remedy}`,
  /** Remedies for mistakes in YAML's syntax, by their names in lib/yaml/faults.ts. */
  yaml: {
    anchor:
      "A word that starts with & or * has a special meaning in YAML. Put double quotes around the whole text.",
    colonInText: "Put double quotes around a text that contains a colon and a space.",
    comment:
      "A # after a space starts a comment. To keep the rest of the line, put double quotes around the whole text.",
    duplicate: "This field appears twice. Start each week and each step with “- ”.",
    fence: "A syllabus contains only YAML. Remove the lines with ```.",
    fullWidthColon:
      "This line has a full-width colon (：). After a field’s name, write “:” and a space.",
    fullWidthSpace: "This line is indented with full-width spaces. Use plain spaces.",
    reservedStart: "Put double quotes around a text that starts with `, @ or %.",
    afterValue:
      "There is text after a closing quote or bracket. Put double quotes around the whole text.",
    secondDocument:
      "A line of --- starts a second document, and a syllabus has only one. Remove that line.",
    spaceAfterColon: "Add a space after the colon, as in “lesson: informer”.",
    tab: "This line is indented with a tab. Use spaces.",
    tag: "A word that starts with ! has a special meaning in YAML. Put double quotes around the whole text.",
  },
  errors: {
    atLine: (line: number, problem: string) => `Line ${line}: ${problem}`,
    syntax:
      "This is not valid YAML. Indent with spaces, close every bracket and quote, and put quotes around a topic that contains a colon.",
    comma: (text: string) =>
      `Inside { }, a comma ends a value. Put double quotes around the whole text: "${text}".`,
    unknownField: (name: string, names: readonly string[]) =>
      `There is no field “${name}” here. Use one of: ${names.join(", ")}.`,
    weeks: (max: number) =>
      `A syllabus starts with “weeks:”, followed by a list of 1 to ${max} weeks. For an example, choose some work here and save it as a syllabus file.`,
    week: "A week has a “topic:” and, under “work:”, a list of steps that each start with “- ”.",
    topic:
      "A topic is a text of up to 200 characters. Put double quotes around it if it starts with [ or {.",
    step: (kinds: readonly string[]) =>
      `A step needs exactly one of ${kinds.join(", ")}, as in “- lesson: informer”.`,
    id: "Write one id here, such as “informer”. It is the last part of the page’s URL.",
    stages: "Only a lab can have “stages”, as a list of ids such as [indexer, queue].",
    problemSet: "“problemSet” is true or false.",
    combined: "“combined” is true or false, and needs a lab with “stages”.",
    points: (max: number) => `Points are a whole number from 0 to ${max}.`,
    lessonPoints: "A lesson earns no points, because reading cannot be verified. Remove “points”.",
    repeated: (name: string, line: number) =>
      `The ${name} is already on line ${line}, and can be assigned only once.`,
    noWork: "No week has any work. List each week’s steps under “work:”.",
    otherCourse: (name: string) =>
      `This course has none of the work in the file, which starts with the ${name}. Check the ids, and that the file is for this course.`,
    tooLarge: (kilobytes: number) => `A syllabus file can have at most ${kilobytes} KB.`,
    encoding: "This is not a UTF-8 text file. Save the syllabus as YAML, in UTF-8.",
    unreadable: "The file could not be read. Choose it again.",
    offline: "A part of this page could not be loaded. Check your connection, and try again.",
  },
};

export const zh: typeof en = {
  sample: "示例",
  option: (title, weeks) => `教学大纲：${title}（${weeks} 周）`,
  load: "或者导入大纲文件（YAML）",
  save: "保存为大纲文件",
  spread: (weeks) => `作业已按大纲的顺序平均分配到各周。要沿用大纲的周次，请把周数设为 ${weeks}。`,
  refused: (file) => `未能导入 ${file}`,
  missing: "本课程没有大纲里的以下内容，教学计划已将其略去",
  missingIn: (week, names) => `第 ${week} 周：${names.join("、")}`,
  item: (item, similar) => {
    const [kind = "", id, stage] = item.split(":");
    const name = stage ? `实验“${id}”的阶段“${stage}”` : `${chineseKinds[kind]}“${id}”`;
    return similar ? `${name}（是不是“${similar}”？）` : name;
  },
  notes: "有些主题可能不完整",
  readAs: (topic, remedy) =>
    `${topic ? `读到的主题是“${topic}”。` : "读到的主题是空的。"}${remedy}`,
  yaml: {
    anchor: "以 & 或 * 开头的词在 YAML 里有特殊含义。请给整段文字加上半角双引号。",
    colonInText: "文字里有冒号加空格时，请给整段文字加上半角双引号。",
    comment: "空格后面的 # 表示注释。要保留后面的内容，请给整段文字加上半角双引号。",
    duplicate: "这个字段出现了两次。每一周、每一项内容都要以“- ”开头。",
    fence: "大纲文件里只能有 YAML。请删掉带 ``` 的行。",
    fullWidthColon: "这一行用了全角冒号（：）。字段名后面要用半角冒号，再加一个空格。",
    fullWidthSpace: "这一行用全角空格缩进。请改用半角空格。",
    reservedStart: "文字以 `、@ 或 % 开头时，请给整段文字加上半角双引号。",
    afterValue: "引号或括号结束后还有文字。请给整段文字加上半角双引号。",
    secondDocument: "--- 表示另一份文档的开始，而大纲只能有一份。请删掉这一行。",
    spaceAfterColon: "冒号后面要加一个空格，例如“lesson: informer”。",
    tab: "这一行用制表符（Tab）缩进。请改用空格。",
    tag: "以 ! 开头的词在 YAML 里有特殊含义。请给整段文字加上半角双引号。",
  },
  errors: {
    atLine: (line, problem) => `第 ${line} 行：${problem}`,
    syntax: "YAML 语法有误。请用空格缩进，使用半角冒号，补全括号和引号；主题里有冒号时要加引号。",
    comma: (text) => `在 { } 里，逗号表示一个值到此结束。请给整段文字加上半角双引号："${text}"。`,
    unknownField: (name, names) => `这里没有“${name}”字段。可用的字段：${names.join("、")}。`,
    weeks: (max) =>
      `大纲要以“weeks:”开头，下面列出 1 到 ${max} 周。需要示例时，可以先在本页选一些内容，再保存为大纲文件。`,
    week: "每一周用“topic:”写主题，在“work:”下面列出内容，每项以“- ”开头。",
    topic: "主题应是一段文字，最多 200 个字符。以 [ 或 { 开头时要加半角双引号。",
    step: (kinds) =>
      `每项内容必须有且只有 ${kinds.join("、")} 中的一个，例如“- lesson: informer”。冒号要用半角，后面加一个空格。`,
    id: "这里应填一个 id，例如“informer”，也就是对应页面网址的最后一段。",
    stages: "只有实验可以带“stages”，其值是阶段 id 的列表，例如 [indexer, queue]。",
    problemSet: "“problemSet”只能是 true 或 false。",
    combined: "“combined”的值是 true 或 false，只能用于带“stages”的实验。",
    points: (max) => `分值应是 0 到 ${max} 之间的整数。`,
    lessonPoints: "阅读无法验证，所以课文不计分。请删掉“points”。",
    repeated: (name, line) => `${name}已经出现在第 ${line} 行，同一项内容只能布置一次。`,
    noWork: "每一周都是空的。请在“work:”下面列出每周的内容。",
    otherCourse: (name) =>
      `文件里的内容在本课程中都不存在，例如${name}。请检查 id，并确认这份大纲是为本课程编写的。`,
    tooLarge: (kilobytes) => `大纲文件不能超过 ${kilobytes} KB。`,
    encoding: "这不是 UTF-8 编码的文本文件。请把大纲保存为 UTF-8 编码的 YAML 文件。",
    unreadable: "无法读取这个文件，请重新选择。",
    offline: "页面的一部分没能加载。请检查网络后重试。",
  },
};
