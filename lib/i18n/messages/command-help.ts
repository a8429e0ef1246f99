/** The help of the commands that students use, and the errors about their arguments. */
export const en = {
  forStudents: "For students (docs/own-editor.md):",
  forDetails: "For details, add --help.",
  takenByNpm: (flag: string, example: string) =>
    `npm took ${flag} for itself. To pass it on, put -- before the arguments: ${example}`,
  wholeNumber: (least: number, most: number) =>
    `It must be a whole number from ${least} to ${most}.`,
  studentPackage: "These are the commands for students. Begin with: npm run login <site URL>",
  commands: "Commands:",
  options: {
    help: "prints this help",
    lang: "the language of the output",
    seed: "uses another random seed",
    json: "prints the report as JSON",
    labFolder: "the lab's folder. The default is the current one",
  },
  cluster: {
    summary: "serves the simulated cluster on 127.0.0.1, for kubectl and other real clients",
    parts:
      "runs your own code, <dir>/<lab>/*.ts, and restarts a part when you save. The code is not sandboxed, so only use files that you trust",
    port: "0 picks a free port",
    nodes: "the number of nodes",
    seed: "the random seed",
    mission:
      "starts a mission for practice, in the variant of --seed. Without an id, it lists the missions. Exit code 0: complete, 1: failed, 2: could not start, 3: the input ended first, 130: Ctrl+C",
    missions: "plays all missions on your parts, prints the results, and exits",
    link: 'continues a run from the page\'s "Copy link", at its moment',
  },
  doctor: {
    summary: "explains why pods aren't running, from saved kubectl output",
    files: "JSON or YAML; - is standard input",
    all: "lists every affected pod",
  },
  get: {
    summary:
      "downloads a lab, or updates its tests and brings your newer code; loses none of your edits",
    all: "downloads all the labs in which you have passed a stage, as one repository",
    from: "takes this version of your code. A new folder gets your passing submission by default, or else the newest code",
  },
  grade: {
    summary: "grades files in the server's sandbox",
    files: "a folder, or the lab's files",
    exitCodes: "\nExit code: 0 passed, 1 failed, 2 not graded.",
  },
  import: {
    summary: "turns Markdown or MDX notes into a course, or adds them to one",
    notes: "a folder or one file, which is never changed",
    folder: "the course, which is created if needed. The default is the current folder",
    language: "the notes' language, which is otherwise detected",
    from: "the tool that the notes were written for, which is otherwise detected",
    allowCode:
      "keeps the components and other JavaScript of MDX notes without asking. A build will run them",
    include: "imports this note although it would be left out. Repeat it for more notes",
    publishUnsure: "publishes the notes that would become drafts because they may be private",
    downloadImages: "copies the images that are on other servers",
    dryRun: "shows the outline and the warnings, and writes nothing",
  },
  login: {
    summary: "connects to a site, with a token from its settings page or as a guest",
  },
  logout: {
    summary: "removes the saved token from this computer",
  },
  newController: {
    summary: "starts a controller of your own, with tests in the simulation",
  },
  run: {
    partList: `
  informer               follows the ConfigMaps in its namespace
  scheduler              schedules the pods that name it, with preemption
  leader-election        competes for a Lease
  controller [folder]    runs a project from "npm run new controller"
  clean-up               deletes the namespace and the CRD, if "run" created them`,
    summary: "runs your code against a real Kubernetes cluster, without a sandbox",
    kubeconfig: "required: there is no default",
    context: "required if the file has several contexts",
    allowRemote: "allows this context, although its server is not on loopback",
    namespace: "reconcile-run (the default) or reconcile-run-<suffix>",
    parts: "your labs, as <dir>/<lab>/*.ts. The default is the current folder",
    skipTests: "uses your labs even if they have not passed their tests",
    printRbac: "prints a manifest with the rights that the part needs, and exits",
  },
  status: {
    summary: "lists the labs, and shows which ones you have passed",
  },
  submit: {
    summary: "sends your code to the server, which records the result",
  },
  test: {
    summary: "runs the visible tests on this computer; works offline",
    only: "runs one test (by id) or one stage (by number or id)",
    hidden: "runs the hidden tests too, unless the site withholds them",
    watch: "runs again whenever you save a file",
    inspect: "runs under a debugger, outside the sandbox",
    inspectPort: "the same, on another port",
  },
};

export const zh: typeof en = {
  forStudents: "学生用（docs/own-editor.md）：",
  forDetails: "加上 --help 可以查看详细说明。",
  takenByNpm: (flag, example) =>
    `${flag} 被 npm 当成了自己的选项。要把它传给命令，请在参数前加上 --：${example}`,
  wholeNumber: (least, most) => `它必须是 ${least} 到 ${most} 之间的整数。`,
  studentPackage: "这是给学生用的命令行工具。第一步：npm run login <站点网址>",
  commands: "命令：",
  options: {
    help: "显示这份帮助",
    lang: "输出所用的语言",
    seed: "换一个随机种子",
    json: "以 JSON 格式输出结果",
    labFolder: "实验所在的目录，默认是当前目录",
  },
  cluster: {
    summary: "在 127.0.0.1 上启动模拟集群，供 kubectl 等真实客户端访问",
    parts:
      "运行你自己的代码：<dir>/<实验>/*.ts，保存后对应组件会重启。代码不在沙箱中运行，请只使用可信的文件",
    port: "填 0 则自动选择空闲端口",
    nodes: "节点数",
    seed: "随机种子",
    mission:
      "开始练习一个任务，变体由 --seed 决定。不写 id 则列出可选的任务。退出码：0 完成，1 失败，2 无法启动，3 输入结束时仍未完成，130 按了 Ctrl+C",
    missions: "用你的组件跑完所有任务，输出结果后退出",
    link: "打开网页上“复制链接”分享的运行，从所选时刻继续",
  },
  doctor: {
    summary: "根据保存的 kubectl 输出，分析 Pod 为什么跑不起来",
    files: "JSON 或 YAML；- 表示标准输入",
    all: "列出全部受影响的 Pod",
  },
  get: {
    summary: "下载实验，或更新测试并取回较新的代码；不会丢失你的修改",
    all: "把至少通过了一个阶段的实验全部下载下来，组成一个仓库",
    from: "指定取哪个版本的代码。新目录默认取已通过的提交，没有则取最新的代码",
  },
  grade: {
    summary: "在服务器所用的沙箱中评测文件",
    files: "一个目录，或实验的各个文件",
    exitCodes: "\n退出码：0 通过，1 未通过，2 未能评测。",
  },
  import: {
    summary: "把 Markdown 或 MDX 笔记转换成课程，或加入已有的课程",
    notes: "一个目录或单个文件，原笔记不会被改动",
    folder: "课程目录，默认是当前目录；还没有课程时会新建",
    language: "笔记的语言，不指定则自动判断",
    from: "笔记所用的工具，不指定则自动判断",
    allowCode: "不再询问，直接保留 MDX 笔记里的组件和其他 JavaScript；构建时会运行它们",
    include: "导入这篇本来会被跳过的笔记，可以写多次",
    publishUnsure: "发布那些因为可能是私密内容而会被设为草稿的笔记",
    downloadImages: "下载位于其他服务器上的图片",
    dryRun: "只显示大纲和警告，不写入任何文件",
  },
  login: {
    summary: "连接站点：用设置页生成的令牌登录，或以访客身份使用",
  },
  logout: {
    summary: "删除本机保存的令牌",
  },
  newController: {
    summary: "新建一个自己的控制器项目，自带模拟测试",
  },
  run: {
    partList: `
  informer               跟踪专用命名空间中的 ConfigMap
  scheduler              调度指定了它的 Pod，支持抢占
  leader-election        竞争一个 Lease
  controller [目录]      运行由 "npm run new controller" 创建的项目
  clean-up               删除由本命令创建的命名空间和 CRD`,
    summary: "让你的代码连接真实的 Kubernetes 集群运行，不使用沙箱",
    kubeconfig: "必填，没有默认值",
    context: "文件中有多个上下文时必填",
    allowRemote: "允许使用这个上下文，即使它的服务器不在回环地址上",
    namespace: "reconcile-run（默认）或 reconcile-run-<后缀>",
    parts: "你的实验代码：<dir>/<实验>/*.ts。默认是当前目录",
    skipTests: "即使实验还没通过测试，也使用你的代码",
    printRbac: "输出该组件所需权限的清单，然后退出",
  },
  status: {
    summary: "列出全部实验和通过情况",
  },
  submit: {
    summary: "交给服务器评测并记录成绩",
  },
  test: {
    summary: "在本机运行可见的测试，离线也能用",
    only: "只运行一个测试（写 id）或一个阶段（写序号或 id）",
    hidden: "同时运行隐藏测试（站点未开放时除外）",
    watch: "每次保存文件后重新运行",
    inspect: "在沙箱之外运行，供调试器连接",
    inspectPort: "同上，但换一个端口",
  },
};
