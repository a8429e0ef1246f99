export const en = {
  settings: {
    title: "Your own editor",
    lead: "You can also work on labs in your own editor, and test and submit them from a terminal. With the Reconcile package installed, create a token here.",
    create: "Create a token",
    run: "Run this command, and paste the token when it asks:",
    token: "Token",
    hint: "It can read your work and submit labs. It expires after 180 days, or when you change your password or sign out everywhere.",
    copy: "Copy the token",
    copied: "Copied",
  },
  usage: `Usage: reconcile <command> [--lang en|zh]

  login <address>      sign in to a site with a token from its settings page
  logout               forget the token on this computer
  get <lab> [folder]   download a lab, or update its tests; never overwrites your code
  test [folder]        run the visible tests, offline too (--watch, --seed N, --json)
  submit [folder]      have the server grade your code for the record (--json)
  status               list the labs and what you have passed`,
  badAddress:
    '"{address}" is not a site\'s address. Example: reconcile login https://learn.example.org',
  askToken: "Create a token at {page}\nand paste it here: ",
  badToken: "That is not a token. Copy all of it from {page} and try again.",
  signedIn: "Signed in to {site} as {name}.",
  signedOut: "The token has been removed from this computer.",
  notSignedIn: "You are not signed in. Run: reconcile login <address of the site>",
  expired: "{site} did not accept the token. To get a new one, run: reconcile login {site}",
  unreachable:
    "Cannot reach {site} ({reason}). Your files are safe, and reconcile test works offline.",
  notReconcile:
    "{site} did not answer like a Reconcile site (HTTP {status}). Check the address, including http or https.",
  unknownLab: 'There is no lab "{lab}". To see them all, run: reconcile status',
  noLabHere:
    "{folder} is not a lab's folder. Change to one, or create one with: reconcile get <lab>",
  otherLab: '{folder} already holds the lab "{lab}". Choose another folder.',
  cannotWrite: "Cannot use {path} ({reason}). Choose a folder that you can write to.",
  got: "The lab is in {folder}. Start with INSTRUCTIONS.md, then run there: reconcile test --watch",
  fromDraft: "It has the code that you last saved on the site.",
  kept: "Your files were left as they are: {files}",
  watching: "Watching for changes. Press Ctrl+C to stop.",
  readyToSubmit: "To have your pass recorded, run: reconcile submit",
  submitted: "Submitted. The verdict will appear here and at {page}",
  newTests: "This lab has new tests since you passed it. Your recorded pass still counts.",
  outdated:
    "The site has a newer version of this lab. To update the tests, run: reconcile get {lab} .",
  passedLabs: "{passed} of {total} labs passed.",
};

export const zh: typeof en = {
  settings: {
    title: "用自己的编辑器",
    lead: "你也可以用自己的编辑器做实验，在终端里测试和提交。装好 Reconcile 软件包后，在这里生成一个令牌。",
    create: "生成令牌",
    run: "运行下面的命令，按提示粘贴令牌：",
    token: "令牌",
    hint: "凭它可以读取你的代码和进度、提交实验。有效期 180 天；修改密码或退出所有设备后立即失效。",
    copy: "复制令牌",
    copied: "已复制",
  },
  usage: `用法：reconcile <命令> [--lang en|zh]

  login <网址>         用设置页生成的令牌登录站点
  logout               删除本机保存的令牌
  get <实验> [目录]    下载实验或更新测试，不会覆盖你的代码
  test [目录]          运行公开测试，离线也能用（--watch、--seed N、--json）
  submit [目录]        交给服务器评测并记录成绩（--json）
  status               列出全部实验和通过情况`,
  badAddress: "“{address}”不是站点的网址。例如：reconcile login https://learn.example.org",
  askToken: "请到 {page} 生成令牌，\n然后粘贴到这里：",
  badToken: "这不是令牌。请到 {page} 完整复制后再试。",
  signedIn: "已登录 {site}，账号：{name}。",
  signedOut: "已删除本机保存的令牌。",
  notSignedIn: "你还没有登录。请运行：reconcile login <站点网址>",
  expired: "{site} 不接受这个令牌。请重新登录：reconcile login {site}",
  unreachable: "连不上 {site}（{reason}）。你的文件不受影响，reconcile test 离线也能用。",
  notReconcile:
    "{site} 看起来不是 Reconcile 站点（HTTP {status}）。请检查网址，注意区分 http 和 https。",
  unknownLab: "没有名为“{lab}”的实验。查看全部实验：reconcile status",
  noLabHere: "{folder} 不是实验目录。请进入实验目录，或者先下载一个：reconcile get <实验>",
  otherLab: "{folder} 里已经有实验“{lab}”了，请换一个目录。",
  cannotWrite: "无法使用 {path}（{reason}）。请换一个可写的目录。",
  got: "实验已放在 {folder}。先读 INSTRUCTIONS.md，再到该目录下运行：reconcile test --watch",
  fromDraft: "里面是你上次在网站上保存的代码。",
  kept: "这些文件保持原样：{files}",
  watching: "文件一保存就会重新测试。按 Ctrl+C 退出。",
  readyToSubmit: "要记录成绩，请运行：reconcile submit",
  submitted: "已提交。结果会显示在这里，也可以到 {page} 查看",
  newTests: "你通过之后，这个实验增加了新的测试。已记录的成绩仍然有效。",
  outdated: "站点上的这个实验有新版本。更新测试：reconcile get {lab} .",
  passedLabs: "共 {total} 个实验，已通过 {passed} 个。",
};
