export const en = {
  title: "LMS (LTI 1.3)",
  notConnected:
    "To connect this class to Moodle, Canvas or another LMS, ask this site’s admin to register the LMS. Then open Reconcile from your course there.",
  connected: (course: string, platform: string) =>
    `Connected to ${course} on ${platform}. Scores are sent about once a minute.`,
  synced: (time: string) => `Last sent: ${time}.`,
  failed: (time: string) => `Some scores did not reach the LMS. Next try: ${time}.`,
  unmatched: (n: number) =>
    `Students who are not matched to the LMS, and get no scores there: ${n}. Its roster matches only confirmed students, by e-mail address or student ID. Match the others under People, with “Match two entries”. A student who got a second account from the LMS must first delete it.`,
  withoutColumn:
    "These assignments have no column in the LMS, and Reconcile is not allowed to create one. Add a graded link for each, or allow column management in the tool’s settings:",
  duplicated:
    "These assignments have more than one graded link. Only the first gets scores, so delete the others in the LMS:",
  onlyTotal:
    "This class has weights, so the LMS gets only the weighted total, and no assignment’s score.",
  missingTotal:
    "The LMS adds up the assignments’ scores without your weights, because Reconcile may not create a column for the weighted total. Ask the LMS’s admin to allow column management, and then open a link from the course.",
  cannotRead:
    "This LMS does not let Reconcile read its grades, so a new score can replace a grade that you typed there. Ask the LMS’s admin to allow reading results, and then open a link from the course.",
  typed: {
    notice: (n: number) =>
      n === 1
        ? "1 grade in the LMS differs from the gradebook, and is no longer updated."
        : `${n} grades in the LMS differ from the gradebook, and are no longer updated.`,
    open: "Review or replace",
    title: "Grades that differ in the LMS",
    text: "They were changed in the LMS, or sent before this site was restored from a backup. Reconcile leaves them as they are, so these students’ totals differ from the gradebook’s. To count such a grade here too, override the student’s score with it.",
    besideTotal:
      "The LMS counts an assignment’s grade in addition to the weighted total. Once you have entered it here, replace it there.",
    column: (label: string, grades: readonly string[]) => `${label}: ${grades.join(", ")}`,
    grade: (student: string, grade: string) => `${student} (${grade})`,
    empty: "emptied",
    replace: "Replace them",
    replaceText:
      "The listed grades are deleted in the LMS, which gets the gradebook’s scores instead. A grade that Moodle marks as “Overridden” stays until you remove that mark there.",
  },
  another:
    "To connect another course in this LMS, open Reconcile from that course and choose this class.",
  roster: "Import LMS roster",
  rosterDone: "Roster imported.",
  grades: "Send scores now",
  gradesDone: "Scores sent.",
  disconnect: "Disconnect",
  disconnectText:
    "Scores are no longer sent, and links in the LMS stop working until you connect a class again.",
  connect: (course: string) => `Connect ${course}`,
  connectText:
    "Students who open a link in this LMS course will join the class that you choose here. Several courses can share one class.",
  existing: "Use one of your classes",
  class: "Class",
  connectSubmit: "Connect",
  continueAs: (name: string) => `Continue as ${name}`,
  continueText: "Reconcile opens in a new tab. If this is not you, close this page.",
  open: "Open Reconcile",
  preview: "Preview",
  previewText:
    "You are a test student or a designer in this course, so you do not join the class, and no scores are sent for you.",
  picker: {
    title: "Add content from Reconcile",
    many: "Each item that you select becomes a link in your course. Set due dates in Reconcile.",
    one: "Select the item that this link opens. Set its due date in Reconcile.",
    search: "Search the course",
    noMatch: "Nothing matches your search.",
    lesson: "Lesson",
    lab: "Lab",
    mission: "Mission",
    problemSets: "Your class’s problem sets",
    stages: (n: number) => `Individual stages (${n})`,
    points: (n: number) => (n === 1 ? "1 point" : `${n} points`),
    assigned: "Assigned",
    linked: "Already linked",
    covered: "Graded in another assignment",
    selected: "Selected:",
    submit: "Add to your course",
  },
  register: {
    title: (host: string) => `Register ${host}?`,
    text: "Everyone who opens Reconcile from this LMS will be signed in with the name and role that the LMS provides. Continue only if this is your LMS.",
    submit: "Register",
    done: (name: string) => `${name} is registered`,
    doneText: "Next, activate Reconcile in the LMS, and have it open in a new window.",
    close: "Return to the LMS",
  },
  back: "Return to your course",
  refused: "Reconcile could not be opened",
  signInFirst: "Sign in to your account",
  signIn: "Sign in",
  disown: {
    title: "That account is not mine",
    text: "You can continue with a separate account, which you open from your course. It gets none of the other account’s work, and only its own scores are sent to your course.",
    submit: "Continue with a separate account",
  },
  joined: {
    title: "Have you already joined this class?",
    yes: "Yes, sign in",
    no: "No, I’m new here",
  },
  whose: {
    title: (email: string) => `Is ${email} your account?`,
    names: (inLms: string, here: string) =>
      `You opened this link as ${inLms}, and this browser is signed in to Reconcile as ${here}.`,
    password: "If it is, enter its password",
    yes: "Yes, use this account",
    no: "No, it’s not mine",
  },
  admin: {
    link: "Register an LMS",
    automatic: "Automatic setup",
    automaticText:
      "Moodle and Canvas can exchange all settings with Reconcile. Create a link, and paste it into the LMS’s form for dynamic registration.",
    createLink: "Create a registration link",
    registrationLink: "Registration link",
    registrationHint:
      "It works once, within an hour. Anyone who has it can register an LMS, so share it only with the LMS’s admin.",
    tool: "Manual setup: enter these values in the LMS",
    toolText:
      "Add an LTI 1.3 tool. Allow deep linking, names and roles, and grade services, and have it open in a new window.",
    privacy:
      "Allow the LMS to send names and e-mail addresses, or the gradebook will show only IDs. In Moodle, set both sharing options under Privacy to Always. In Canvas, set the privacy level to Public.",
    pem: "Public key (PEM)",
    pemHint:
      "Use this key if the LMS cannot reach the keyset URL. By default, Moodle refuses private addresses and all ports but 80 and 443.",
    canvas: "JSON for Canvas",
    canvasHint: "Paste it into a new LTI developer key.",
    hints: {
      deployments: "Enter * to accept every deployment of this client ID.",
      audience: "Leave this empty unless the LMS specifies an audience, as Brightspace does.",
    },
    launch: "Tool, redirect and deep linking URL",
    login: "Login URL",
    jwks: "Public keyset URL",
    platform: "Manual setup: enter the values from the LMS",
    registered: "Registered",
    removeText: "Its courses are disconnected. Classes, accounts and results stay.",
    fields: {
      name: "Name",
      issuer: "Issuer (platform ID)",
      clientId: "Client ID",
      deployments: "Deployment IDs, separated by spaces",
      authUrl: "Authentication request URL",
      tokenUrl: "Access token URL",
      jwksUrl: "Public keyset URL",
      audience: "Token audience (optional)",
    },
  },
};

export const zh: typeof en = {
  title: "教学平台（LTI 1.3）",
  notConnected:
    "如需对接 Moodle、Canvas 等教学平台，请先让本站管理员登记该平台，再从平台的课程里打开本站。",
  connected: (course, platform) => `已连接到 ${platform} 的“${course}”，成绩大约每分钟同步一次。`,
  synced: (time) => `上次同步：${time}。`,
  failed: (time) => `部分成绩未能同步，将在 ${time} 重试。`,
  unmatched: (n) =>
    `有 ${n} 名学生尚未与平台账号对应，成绩不会同步。导入平台名单只能按邮箱或学号匹配已确认的学生，其余学生请在“成员”中点“手动匹配”。如果学生从平台进入时得到了第二个账号，需要先删除它。`,
  withoutColumn:
    "以下作业在平台里没有成绩项，本站也无权创建。请为它们添加计分链接，或在工具设置里允许管理成绩项：",
  duplicated: "以下作业有多个计分链接，成绩只会写入第一个。请在平台中删除其余链接：",
  onlyTotal: "本班设置了权重，因此只向平台同步加权总评，不同步各项作业的成绩。",
  missingTotal:
    "本站无权在平台中创建加权总评的成绩项，平台目前只是把各项作业的成绩相加，没有用到你设置的权重。请让平台管理员允许管理成绩项，再从课程里打开一次本站。",
  cannotRead:
    "平台不允许本站读取成绩，因此你在平台里手动填写的成绩可能被新成绩覆盖。请让平台管理员开放成绩读取权限，再从课程里打开一次本站。",
  typed: {
    notice: (n) => `教学平台里有 ${n} 个成绩与本站不一致，已不再自动更新。`,
    open: "查看或替换",
    title: "平台里与本站不一致的成绩",
    text: "这些成绩或是在平台里手动改过，或是本站从备份恢复之前同步过去的。本站不会改动这些成绩，所以这些学生在平台里的总分与本站不同。如果想让本站也采用某个成绩，请在成绩表里把该学生的分数改成同样的值。",
    besideTotal: "平台会把单项作业的成绩与加权总评重复计算。在本站录入之后，请替换掉平台里的成绩。",
    column: (label, grades) => `${label}：${grades.join("、")}`,
    grade: (student, grade) => `${student}（${grade}）`,
    empty: "已清空",
    replace: "替换为本站成绩",
    replaceText:
      "列出的成绩将从平台中删除，改用本站的成绩。Moodle 中标为“已覆盖”的成绩，需要先在 Moodle 里取消该标记才会更新。",
  },
  another: "如需再连接同一平台的其他课程，请从那门课程打开本站，并选择这个班级。",
  roster: "导入平台名单",
  rosterDone: "名单已导入。",
  grades: "立即同步成绩",
  gradesDone: "成绩已同步。",
  disconnect: "断开连接",
  disconnectText: "断开后不再同步成绩；重新连接班级之前，平台里的链接也无法使用。",
  connect: (course) => `连接“${course}”`,
  connectText:
    "学生点击这门课程里的链接时，会自动加入你在这里选定的班级。多门课程可以共用一个班级。",
  existing: "使用已有班级",
  class: "班级",
  connectSubmit: "连接",
  continueAs: (name) => `以“${name}”的身份继续`,
  continueText: "本站将在新标签页中打开。如果这不是你本人，请关闭本页。",
  open: "打开 Reconcile",
  preview: "预览",
  previewText: "你在这门课程中是测试学生或课程设计者，因此不会加入班级，也不会同步成绩。",
  picker: {
    title: "从 Reconcile 添加内容",
    many: "选中的每一项都会成为课程里的一个链接。截止时间请在 Reconcile 中设置。",
    one: "请选择这个链接要打开的内容。截止时间请在 Reconcile 中设置。",
    search: "搜索课程内容",
    noMatch: "没有找到匹配的内容。",
    lesson: "课程",
    lab: "实验",
    mission: "任务",
    problemSets: "本班的习题",
    stages: (n) => `按阶段选择（${n}）`,
    points: (n) => `${n} 分`,
    assigned: "已布置",
    linked: "已有链接",
    covered: "已在其他作业中计分",
    selected: "已选：",
    submit: "添加到课程",
  },
  register: {
    title: (host) => `登记 ${host}？`,
    text: "登记后，从这个平台打开本站的人会按平台提供的姓名和角色直接登录。请确认这是你自己的教学平台。",
    submit: "登记",
    done: (name) => `已登记 ${name}`,
    doneText: "接下来请在平台中启用 Reconcile，并设为在新窗口中打开。",
    close: "返回教学平台",
  },
  back: "返回课程",
  refused: "无法打开 Reconcile",
  signInFirst: "请先登录你的账号",
  signIn: "登录",
  disown: {
    title: "那个账号不是我的",
    text: "你可以另用一个账号，以后从课程里的链接进入。它不含那个账号的任何学习记录，同步到课程的也只有它自己的成绩。",
    submit: "另用一个账号继续",
  },
  joined: {
    title: "你之前加入过这个班级吗？",
    yes: "加入过，去登录",
    no: "没有，我是第一次来",
  },
  whose: {
    title: (email) => `${email} 是你的账号吗？`,
    names: (inLms, here) => `你以“${inLms}”的身份打开了链接，而这个浏览器在本站登录的是“${here}”。`,
    password: "如果是，请输入它的密码",
    yes: "是，使用这个账号",
    no: "不是我的",
  },
  admin: {
    link: "登记教学平台",
    automatic: "自动登记",
    automaticText:
      "Moodle 和 Canvas 可以与本站自动交换全部设置。生成链接后，把它粘贴到平台的动态注册（Dynamic Registration）表单里即可。",
    createLink: "生成登记链接",
    registrationLink: "登记链接",
    registrationHint: "一小时内有效，只能使用一次。拿到链接的人都能登记平台，请只发给平台管理员。",
    tool: "手动登记：在平台中填写",
    toolText: "添加一个 LTI 1.3 工具，启用深层链接、名单与角色、成绩服务，并设为在新窗口中打开。",
    privacy:
      "请允许平台提供姓名和邮箱，否则成绩表里只能显示用户 ID。Moodle：把“隐私”下的两个共享选项设为“总是”。Canvas：把隐私级别设为“公开”。",
    pem: "公钥（PEM）",
    pemHint:
      "平台无法访问公钥集地址时，改填这个公钥。Moodle 默认不访问内网地址，也不访问 80 和 443 以外的端口。",
    canvas: "Canvas 配置（JSON）",
    canvasHint: "新建 LTI 开发者密钥时粘贴这段内容。",
    hints: {
      deployments: "填 * 表示接受该客户端 ID 的所有部署。",
      audience: "通常留空。只有 Brightspace 等单独给出该值的平台才需要填写。",
    },
    launch: "工具、重定向和深层链接地址",
    login: "登录地址",
    jwks: "公钥集地址",
    platform: "手动登记：填写平台提供的信息",
    registered: "已登记的平台",
    removeText: "该平台的课程会全部断开，班级、账号和成绩不受影响。",
    fields: {
      name: "名称",
      issuer: "Issuer（平台 ID）",
      clientId: "客户端 ID",
      deployments: "部署 ID（多个用空格分隔）",
      authUrl: "认证请求地址",
      tokenUrl: "访问令牌地址",
      jwksUrl: "公钥集地址",
      audience: "令牌受众（audience，选填）",
    },
  },
};
