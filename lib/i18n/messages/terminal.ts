export const en = {
  settings: {
    title: "Your own editor",
    lead: "You can also work on labs in your own editor, and test and submit them from a terminal. You need Node.js 26 or newer from nodejs.org.",
    signIn: "Continue with an account",
    install: "Download the commands into an empty folder, and install them there.",
    unpacked: "Safari may unpack the download. If its name ends in .tar, use that name instead.",
    download: "Download the commands",
    connect: "Connect them to your account.",
    get: "Get the lab, with the code that you have saved here. Open its folder in your editor, and read INSTRUCTIONS.md. The tests run whenever you save.",
    connectAsGuest: "Connect them to this site. When they ask for a token, just press Enter.",
    getAsGuest:
      "Get the lab's starter. Open its folder in your editor, and read INSTRUCTIONS.md. The tests run whenever you save.",
    needsAccount: "To submit, or to get the code that you have written here, you need an account.",
    submit: "When the tests pass, submit your code.",
    create: "Create a token",
    run: "Run this command, and paste the token when it asks:",
    token: "Token",
    hint: "It can read your work, save drafts and submit labs. It expires after 180 days, or when you change your password or sign out everywhere.",
    copy: "Copy the token",
    copied: "Copied",
  },
  badAddress:
    '"{address}" is not a valid URL for a site. Example: npm run login https://learn.example.org',
  askToken: "Create a token at {page}\nand paste it here: ",
  askTokenOrGuest:
    "Create a token at {page}\nand paste it here. Without an account, just press Enter: ",
  asGuest: "Connected to {site} as a guest.",
  privateSite:
    "{site} is only for users who have signed in. Run this, and paste a token: npm run login {site}",
  staticSite:
    '{site} is a static site, so your code is only in your browser. To get it with its tests, choose "Download your code" on the closing page of a track.',
  badToken: "That is not a token. Copy all of it from {page} and try again.",
  signedIn: "Signed in to {site} as {name}.",
  signedOut: "The token has been removed from this computer.",
  notSignedIn: "You are not signed in. Run: npm run login <site URL>",
  needsAccount:
    "You are not signed in, and this command needs an account. Run this, and paste a token: npm run login {site}",
  expired: "{site} did not accept the token. To get a new one, run: npm run login {site}",
  unreachable: "Cannot reach {site} ({reason}). Your files are safe, and npm test works offline.",
  notReconcile:
    "{site} does not look like a Reconcile site (HTTP {status}). Check the URL, including http or https.",
  unknownLab: 'There is no lab "{lab}". To see them all, run: npm run status',
  noLabHere:
    "{folder} does not contain a lab. Change to a lab's folder, or download a lab with: npm run get <lab>",
  otherLab: '{folder} already contains the lab "{lab}". Choose another folder.',
  cannotWrite: "Cannot use {path} ({reason}). Choose a folder that you can write to.",
  got: "The lab is in {folder}. Read INSTRUCTIONS.md, then run this in that folder: {test} -- --watch",
  fromStarter: "It has the starter code.",
  fromVersion: "Your code is from {version}.",
  noSuchVersion: "Your account has no code of {lab} in {version}. Leave out --from.",
  kept: "These files already existed and were not changed: {files}",
  notesCopied: "{file} was updated. If you wrote notes in it, they are in {copy}.",
  notesConflict:
    "{file} was not updated, because the lab has changed lines that you edited. To get the new text, rename the file and run this again.",
  noCodeInAccount:
    "{lab} is left out: you have passed a stage, but your account has none of your code. Open the lab in the browser in which you wrote it, and run this again.",
  nothingPassed:
    "Your account has no code that has passed a stage yet. Run a lab's tests on its page, or use npm run submit, and run this again.",
  gotAll:
    "Your labs ({count}) are in {folder}, with a README.md. If you take the course in a class, ask your instructor before you publish solutions.",
  codeKept: "Your code was not changed.",
  replaced: "Updated to {version}: {files}",
  merged: "Added the edits in {version} to your own: {files}",
  ahead: "Not changed, because they have edits that {version} lacks: {files}",
  conflict:
    "Not changed, because they and {version} have different edits: {files}\nThe site's versions are in {folder}. Copy what you need from there. To take a whole file, delete yours and run this again. Your next submission replaces the draft, which stays in the lab's history.",
  missingFiles: "The lab's folder lacks {files}. To bring back your saved code, run: npm run get",
  ignoredEdits:
    "Your edits to {files} have no effect, because the tests use the lab's own given files. Move your code into a file that the task names. To restore a given file, delete it and run: npm run get",
  draftKept:
    "The lab's page keeps its own draft, which has edits that this submission lacks, in {files}. To bring them here, run: npm run get",
  draftNotSaved:
    "The lab's page still has its earlier draft, because this code could not be saved there. To try again, repeat this command.",
  bootCluster: "To boot your cluster, run this in that folder: npm run cluster -- --parts {parts}",
  watching: "Watching for changes. Press Ctrl+C to stop.",
  howToWork:
    "> To run the tests, use `npm test` in this folder. `npm test -- --watch` reruns them when you save, and `npm test -- --only 1` runs only stage 1. `npm run submit` submits your code, and `npm run get` brings your edits from the browser. To debug, open this folder in VS Code and press F5. If you use a coding agent, have it read AGENTS.md, which asks it to be your tutor.",
  seeHints: "For hints, see HINTS.md.",
  seeTests: "You can read the visible tests in `{folder}`. Editing those copies has no effect.",
  seeLesson: "Read [the lesson]({url}) that this lab belongs to.",
  failedAt: "The test failed at {place}",
  calledFrom: "Called from {place}",
  testAt: "The test starts at {place}",
  needs: "needs {stages} first",
  runOnly: "To run only this test, in the lab's folder: {command} -- --only {test}",
  showHidden: "To see the failing case, in the lab's folder: {command} -- --only {test} --hidden",
  noHiddenTests: "This lab has no hidden tests. Run the command without --hidden.",
  unknownTest: 'This lab has no test or stage "{name}". Use one of these with --only:\n{list}',
  selectionPassed: "The selected tests passed. To check the whole lab, leave out --only.",
  outsideSandbox:
    "Warning: --inspect runs your code and the downloaded tests outside the sandbox, with access to your files. Use it only for labs from a site that you trust. Endless loops are not stopped: press Ctrl+C.",
  waitingForDebugger:
    'Waiting for a debugger on port {port}. In VS Code, start "Attach to reconcile test --inspect". In Chrome, open chrome://inspect.',
  inspectPortInUse:
    "Cannot listen for a debugger on port {port}. Stop the program that uses it, or choose another port with --inspect-port.",
  inspectAndWatch: "--inspect and --watch cannot be used together. Leave out one of them.",
  launchOne: "Debug one test or stage (outside the sandbox)",
  launchAll: "Debug all tests (outside the sandbox)",
  launchAttach: "Attach to reconcile test --inspect",
  pickTest: "Which test or stage do you want to debug?",
  readyToSubmit: "To record your pass, run this in the lab's folder: npm run submit",
  submitted: "Submitted. The result will appear here and at {page}",
  passRecorded: "The server verified and recorded your pass.",
  nextStep: "{label}\n  {url}",
  nextOnTrack: 'On the track "{track}": {label}\n  {url}',
  labUpdated: "This lab was updated after you passed it. Your recorded pass still counts.",
  outdated:
    "The site has a newer version of this lab. To update the tests, run this in the lab's folder: npm run get",
  stagesDone: "({done} of {all} stages)",
  passedInBrowser: "(passed in the browser, not verified)",
  passedLabs: "{passed} of {total} labs passed on the server.",
  downloadingCluster: "Downloading the cluster from {site}. After this, it also works offline.",
  keptCluster: "Using the cluster that was downloaded earlier. {reason}",
  noSite:
    "This needs the course's site. Connect to it first, also without an account: npm run login <site URL>",
  otherRelease:
    "{site} has another version of the cluster than these commands. Download {site}/{file}, and run this in the folder where you installed them: npm install ./{file}",
  adviceName:
    "The name {host} was not found. Check its spelling and your connection. Some sites can be reached only through the campus network or its VPN. If your network needs a proxy, set the environment variables HTTPS_PROXY and HTTP_PROXY.",
  adviceRefused:
    "Check the address and its port. If the site does not open in your browser either, tell your instructor.",
  adviceNetwork:
    "Check your connection. If the site opens in your browser, your network may need a proxy: set the environment variables HTTPS_PROXY and HTTP_PROXY.",
  adviceRestarting:
    "The site may be restarting. Try again in a minute. If it still fails, tell your instructor.",
  adviceProxy:
    "The request was sent through the proxy {proxy}. Check that address in HTTPS_PROXY or HTTP_PROXY. To connect directly, add {host} to the environment variable NO_PROXY.",
  adviceProxyPassword:
    "The proxy {proxy} requires a user name and password. Put them in HTTPS_PROXY and HTTP_PROXY, like this: http://name:password@proxy.example.edu:3128",
  adviceCertificate:
    "Node does not trust the certificate. If your school has its own certificate authority, get its certificate as a PEM file, and set the environment variable NODE_EXTRA_CA_CERTS to that file's path. Otherwise tell your instructor: the site may not be sending its whole certificate chain.",
  adviceCertificateName:
    "The certificate was not issued for {host}. Use the address that your instructor gave you. On public Wi-Fi, sign in to the network in your browser first.",
  adviceClock:
    "The certificate has expired or is not valid yet. Check this computer's date. If it is right, tell your instructor.",
  adviceNoTls: "This address does not accept HTTPS. Try it with http://, or check the port.",
  badProxy:
    "{name} is not a valid proxy URL. Example: http://name:password@proxy.example.edu:3128. Percent-encode special characters in the password, such as %23 for #.",
  redirected:
    "{site} redirects to {other}. If that is the course site, sign in with that address. If it is your network's sign-in page, open it in your browser first.",
  tooLargeForProxy:
    "A proxy in front of {site} refused the request as too large (HTTP 413). Ask your instructor to raise its limit to 10 MB (in nginx, client_max_body_size).",
};

export const zh: typeof en = {
  settings: {
    title: "用自己的编辑器",
    lead: "你也可以用自己的编辑器做实验，在终端里测试和提交。你需要 Node.js 26 或更新的版本（可从 nodejs.org 下载）。",
    signIn: "使用账号继续",
    install: "把命令行工具下载到一个空目录，并在该目录下安装。",
    unpacked: "Safari 可能会自动解压下载的文件。如果文件名以 .tar 结尾，请在命令里改用这个文件名。",
    download: "下载命令行工具",
    connect: "关联你的账号。",
    get: "下载实验，你在网站上保存的代码也会一并带上。用编辑器打开实验目录，先读 INSTRUCTIONS.md。每次保存都会自动运行测试。",
    connectAsGuest: "连接本站。提示输入令牌时，直接按回车。",
    getAsGuest:
      "下载实验的初始代码。用编辑器打开实验目录，先读 INSTRUCTIONS.md。每次保存都会自动运行测试。",
    needsAccount: "要提交代码，或者下载你在网站上写的代码，需要一个账号。",
    submit: "测试通过后，提交代码。",
    create: "生成令牌",
    run: "运行下面的命令，按提示粘贴令牌：",
    token: "令牌",
    hint: "凭它可以读取你的代码和进度、保存草稿、提交实验。有效期 180 天；修改密码或退出所有设备后立即失效。",
    copy: "复制令牌",
    copied: "已复制",
  },
  badAddress: "“{address}”不是站点的网址。例如：npm run login https://learn.example.org",
  askToken: "请到 {page} 生成令牌，\n然后粘贴到这里：",
  askTokenOrGuest: "请到 {page} 生成令牌，\n然后粘贴到这里。没有账号的话，直接按回车：",
  asGuest: "已以访客身份连接 {site}。",
  privateSite: "{site} 只对已登录的用户开放。请运行这条命令并粘贴令牌：npm run login {site}",
  staticSite:
    "{site} 是静态站点，你的代码只保存在浏览器里。请在学习路线的总结页上点击“下载你的代码”，测试也会一并下载。",
  badToken: "这不是令牌。请到 {page} 完整复制后再试。",
  signedIn: "已登录 {site}，账号：{name}。",
  signedOut: "已删除本机保存的令牌。",
  notSignedIn: "你还没有登录。请运行：npm run login <站点网址>",
  needsAccount:
    "你还没有登录，而这个命令需要账号。请运行下面的命令，并粘贴令牌：npm run login {site}",
  expired: "{site} 不接受这个令牌。请重新登录：npm run login {site}",
  unreachable: "连不上 {site}（{reason}）。你的文件不受影响，npm test 离线也能用。",
  notReconcile:
    "{site} 看起来不是 Reconcile 站点（HTTP {status}）。请检查网址，注意区分 http 和 https。",
  unknownLab: "没有名为“{lab}”的实验。查看全部实验：npm run status",
  noLabHere: "{folder} 不是实验目录。请进入实验目录，或者先下载一个：npm run get <实验>",
  otherLab: "{folder} 里已经有实验“{lab}”了，请换一个目录。",
  cannotWrite: "无法使用 {path}（{reason}）。请换一个可写的目录。",
  got: "实验已放在 {folder}。先读 INSTRUCTIONS.md，再到该目录下运行：{test} -- --watch",
  fromStarter: "里面是起始代码。",
  fromVersion: "你的代码取自{version}。",
  noSuchVersion: "你的账号里没有 {lab} 的{version}。请去掉 --from。",
  kept: "以下文件已经存在，没有改动：{files}",
  notesCopied: "{file} 已更新。如果你在里面记过笔记，可以在 {copy} 里找到。",
  notesConflict:
    "{file} 没有更新：你改过的行在实验里也有改动。要获取新的内容，请先给这个文件改名，再重新运行。",
  noCodeInAccount:
    "没有下载 {lab}：你通过了其中的阶段，但账号里没有你的代码。请用当时写代码的浏览器打开这个实验，然后重新运行。",
  nothingPassed:
    "你的账号里还没有通过任何阶段的代码。请先在实验页面运行测试，或者运行 npm run submit，然后再试。",
  gotAll:
    "你的 {count} 个实验和一份 README.md 已放在 {folder}。如果你在班级里上这门课，公开答案之前请先征得老师同意。",
  codeKept: "你的代码没有改动。",
  replaced: "已更新为{version}：{files}",
  merged: "已把{version}里的修改合并进来，你在本地的修改仍然保留：{files}",
  ahead: "以下文件包含{version}里没有的修改，保持不变：{files}",
  conflict:
    "以下文件和{version}各有不同的修改，保持不变：{files}\n站点上的版本已放在 {folder}，可以从那里复制需要的部分。想整个换成站点上的版本，请删除你的文件后重新运行。下次提交会替换页面上的草稿，原来的草稿保留在“历史版本”中。",
  missingFiles: "实验目录里缺少 {files}。要取回已保存的代码，请运行：npm run get",
  ignoredEdits:
    "你对 {files} 的修改不会生效：这些文件由实验提供，测试始终使用原版。请把代码移到任务指定的文件里。要恢复原版，请删除该文件后运行：npm run get",
  draftKept:
    "实验页面上的草稿里有这次提交没有包含的修改（{files}），所以页面仍显示草稿。要把这些修改取到本地，请运行：npm run get",
  draftNotSaved: "这份代码没能保存到实验页面，页面上仍是之前的草稿。重新运行这条命令即可再试。",
  bootCluster: "到该目录下运行这条命令，启动你的集群：npm run cluster -- --parts {parts}",
  watching: "文件一保存就会重新测试。按 Ctrl+C 退出。",
  howToWork:
    "> 在本目录下用 `npm test` 运行测试。`npm test -- --watch` 会在每次保存后重新运行，`npm test -- --only 1` 只运行阶段 1。`npm run submit` 提交代码，`npm run get` 取回你在浏览器里的修改。需要调试时，用 VS Code 打开本目录，按 F5。如果你使用 AI 编程助手，请让它先读 AGENTS.md，它会以辅导的方式帮你。",
  seeHints: "提示见 HINTS.md。",
  seeTests: "可见测试的副本在 `{folder}` 里，仅供阅读，修改后不会生效。",
  seeLesson: "本实验配有[课文]({url})，建议先读一遍。",
  failedAt: "测试在这里失败：{place}",
  calledFrom: "调用位置：{place}",
  testAt: "测试从这里开始：{place}",
  needs: "需要先完成{stages}",
  runOnly: "要只运行这个测试，请在实验目录下执行：{command} -- --only {test}",
  showHidden: "要查看失败的用例，请在实验目录下执行：{command} -- --only {test} --hidden",
  noHiddenTests: "这个实验没有隐藏测试。请去掉 --hidden 再运行。",
  unknownTest: "这个实验没有名为“{name}”的测试或阶段。--only 可以使用以下名称：\n{list}",
  selectionPassed: "所选测试全部通过。去掉 --only 可以检查整个实验。",
  outsideSandbox:
    "注意：--inspect 会在沙箱之外运行你的代码和下载的测试，它们可以访问你的文件。请只对可信站点的实验使用。死循环不会自动终止，请按 Ctrl+C。",
  waitingForDebugger:
    "正在端口 {port} 上等待调试器。在 VS Code 里启动“连接到 reconcile test --inspect”，或者在 Chrome 里打开 chrome://inspect。",
  inspectPortInUse:
    "无法在端口 {port} 上等待调试器。请关闭占用这个端口的程序，或者用 --inspect-port 换一个端口。",
  inspectAndWatch: "--inspect 和 --watch 不能同时使用，请去掉其中一个。",
  launchOne: "调试一个测试或阶段（在沙箱之外）",
  launchAll: "调试全部测试（在沙箱之外）",
  launchAttach: "连接到 reconcile test --inspect",
  pickTest: "要调试哪个测试或阶段？",
  readyToSubmit: "要记录成绩，请在实验目录下运行：npm run submit",
  submitted: "已提交。结果会显示在这里，也可以到 {page} 查看",
  passRecorded: "服务器已验证通过，成绩已记录。",
  nextStep: "{label}\n  {url}",
  nextOnTrack: "“{track}”路线的{label}\n  {url}",
  labUpdated: "你通过之后，这个实验有过更新。已记录的成绩仍然有效。",
  outdated: "站点上的这个实验有新版本。要更新测试，请在实验目录下运行：npm run get",
  stagesDone: "（完成 {done}/{all} 个阶段）",
  passedInBrowser: "（已在浏览器中通过，未经验证）",
  passedLabs: "共 {total} 个实验，服务器已验证 {passed} 个。",
  downloadingCluster: "正在从 {site} 下载集群，之后离线也能用。",
  keptCluster: "使用之前下载的集群。{reason}",
  noSite: "这条命令需要课程站点。请先连接站点（没有账号也可以）：npm run login <站点网址>",
  otherRelease:
    "{site} 上的集群与这套命令行工具版本不同。请下载 {site}/{file}，再到安装命令行工具的目录下运行：npm install ./{file}",
  adviceName:
    "找不到域名 {host}。请检查拼写和网络连接。有些站点只能通过校园网或 VPN 访问。如果你的网络需要代理，请设置环境变量 HTTPS_PROXY 和 HTTP_PROXY。",
  adviceRefused: "请检查网址和端口。如果浏览器也打不开这个站点，请告诉老师。",
  adviceNetwork:
    "请检查网络连接。如果浏览器能打开这个站点，你的网络可能需要代理：请设置环境变量 HTTPS_PROXY 和 HTTP_PROXY。",
  adviceRestarting: "站点可能正在重启。请过一分钟再试，仍然不行就告诉老师。",
  adviceProxy:
    "这个请求走的是代理 {proxy}。请检查 HTTPS_PROXY 或 HTTP_PROXY 里的地址。想直接连接，就把 {host} 加到环境变量 NO_PROXY 里。",
  adviceProxyPassword:
    "代理 {proxy} 需要用户名和密码。请写进 HTTPS_PROXY 和 HTTP_PROXY，例如：http://name:password@proxy.example.edu:3128",
  adviceCertificate:
    "Node 不信任这张证书。如果学校有自己的证书颁发机构（CA），请下载它的 PEM 格式证书，并把环境变量 NODE_EXTRA_CA_CERTS 设为该文件的路径。否则请告诉老师：站点的证书链可能不完整。",
  adviceCertificateName:
    "证书上的域名不是 {host}。请使用老师给的网址。如果连的是公共 Wi-Fi，请先在浏览器里完成上网认证。",
  adviceClock: "证书已过期或尚未生效。请检查本机日期；如果日期没错，请告诉老师。",
  adviceNoTls: "这个网址不支持 HTTPS。请改用 http:// 试试，或者检查端口。",
  badProxy:
    "{name} 不是有效的代理地址。例如：http://name:password@proxy.example.edu:3128。密码里的特殊字符要做百分号编码，比如 # 写成 %23。",
  redirected:
    "{site} 跳转到了 {other}。如果那就是课程站点，请用那个网址登录；如果是上网认证页面，请先在浏览器里完成认证。",
  tooLargeForProxy:
    "请求太大，被 {site} 前面的代理拒绝了（HTTP 413）。请老师把代理的上限调到 10 MB（nginx 里是 client_max_body_size）。",
};
