import * as classes from "./class-errors";

/** What a server's answer with an error code means, to a reader. The codes are part of the API. */
export const en = {
  ...classes.en,
  "bad-request": "The server could not understand the request. Reload the page and try again.",
  "nul-character":
    "The text contains a NUL character, which cannot be stored. Remove it, or type the text again. For a file, check that it is saved as UTF-8.",
  "cross-site":
    "The server rejected the request because it does not recognize the URL in your address bar. The site’s administrator needs to set NEXTAUTH_URL to that URL. The server’s log has the details.",
  "not-found": "This item does not exist, or you do not have access to it.",
  "sign-in-required": "Sign in first. Your work is safe in this browser.",
  "account-changed":
    "Another account has signed in since this page was opened, so nothing was changed. Reload the page.",
  withheld: "This is withheld from you now.",
  forbidden: "You do not have permission to do this.",
  "commands-outdated":
    "These commands are too old for the site. Download {url} into the folder where you installed them, and run this there: npm install ./{file}\nThen repeat your command. Your files have not been changed.",
  "too-large": "This is too large for the site to accept. Shorten it and try again.",
  "too-many-requests": "Too many attempts. Wait a moment, then try again.",
  "unknown-lab": "There is no such lab.",
  "wrong-files": "These files do not match this lab. Reload the page and try again.",
  "draft-conflict": "This lab was also edited elsewhere. Both versions are kept; choose one.",
  "not-ready": "The server is starting. Try again in a moment.",
  busy: "Many people are signing in right now. Try again in a few seconds.",
  "database-broken":
    "The site’s database cannot be read or written. The server’s log says why. If you were making a change, check whether it was saved before you repeat it.",
  "grading-broken":
    "The site cannot grade solutions at the moment. Submissions are saved and will be graded later. The server’s log says why.",
  "disk-full":
    "The server’s disk is full, so nothing can be stored right now. Your work is safe in this browser. Tell the site’s administrator.",
  "backup-no-room":
    "No backup was made, because its disk is full or would have too little space left. Free some space, or use a folder on another disk.",
  "backups-would-vanish":
    "Backups can’t be made here, because the backup folder is deleted with this Kubernetes pod. Mount a persistent volume and set BACKUP_DIR to it, or copy a backup out of the pod as docs/scaling.md describes.",
  "registration-closed": "Sign-up is closed on this site. Ask its administrator for an account.",
  "email-domain":
    "This site only accepts addresses at certain domains. Use your school or work address.",
  "account-disabled": "This account is disabled. An administrator can enable it again.",
  "account-exists": "An account with this e-mail address already exists.",
  "no-such-account": "There is no such account. Check the e-mail address.",
  "own-account": "You can’t do this to your own account. Ask another administrator.",
  "reset-link-invalid":
    "This link has expired, has been used, or is incomplete. Ask for a new one.",
  "mail-off": "This site does not send e-mail. Ask its administrator for a password reset link.",
  "mail-failed": "The e-mail could not be sent. The server’s log says why.",
  "email-invalid": "Enter a valid e-mail address.",
  "email-taken":
    "An account with this e-mail address already exists. If it is yours, sign in. If not, use another address, or add +1 before the @. An invitation to a class works with any address.",
  "name-invalid": "Enter a name of 1 to 80 visible characters.",
  "password-short": "Choose a password of at least 10 characters.",
  "password-long": "Choose a password of at most 128 characters.",
  "password-common":
    "This password has appeared in data breaches or is easy to guess. Choose another, such as four unrelated words.",
  "password-wrong": "Incorrect password.",
  "credentials-wrong": "Incorrect e-mail address or password.",
  "cookie-refused":
    "Your browser rejected the session cookie, so you are not signed in. Allow cookies for this site, then try again. If the URL begins with http://, try it with https://.",
  "admin-token-wrong":
    "This one-time token is incorrect or has already been used. Only the token from the server’s latest start works.",
  "provider-failed":
    "Signing in with that provider failed. Try again, or use another sign-in method.",
  "email-unverified":
    "The provider has not verified your e-mail address. Verify it there, then sign in again.",
  "link-required":
    "There is an account with this e-mail address. First sign in to it with its password or through your LMS, then connect this provider in the settings.",
  "account-elsewhere":
    "That provider account is already connected to another account on this site.",
  internal: "Something went wrong on our side. Your work is safe. Please try again.",
} as const;

type Messages = { readonly [Code in keyof typeof en]: string };

export const zh: Messages = {
  ...classes.zh,
  "bad-request": "服务器无法识别这个请求。请刷新页面后重试。",
  "nul-character":
    "内容里有无法保存的 NUL 字符。请删掉它，或重新输入。如果是文件，请确认它以 UTF-8 编码保存。",
  "cross-site":
    "服务器不认识浏览器地址栏里的这个网址，所以拒绝了这次操作。请网站的维护者把 NEXTAUTH_URL 设为这个网址，详情见服务器日志。",
  "not-found": "这项内容不存在，或者你无权访问。",
  "sign-in-required": "请先登录。你的代码还在这个浏览器里，不会丢失。",
  "account-changed": "打开此页面后，浏览器登录了另一个账号，因此本次操作没有执行。请刷新页面。",
  withheld: "这项内容目前不对你公开。",
  forbidden: "你的账号没有这个权限。",
  "commands-outdated":
    "命令行工具的版本太旧，站点已不再支持。请把 {url} 下载到当初安装它的目录，并在该目录下运行：npm install ./{file}\n然后重新执行刚才的命令。你的文件没有改动。",
  "too-large": "内容太大，网站无法接收。请缩短后重试。",
  "too-many-requests": "尝试次数过多，请稍后再试。",
  "unknown-lab": "没有这个实验。",
  "wrong-files": "这些文件与实验要求的不一致。请刷新页面后重试。",
  "draft-conflict": "这个实验在别处也改过。两个版本都已保留，请选择一个。",
  "not-ready": "服务器正在启动，请稍后再试。",
  busy: "现在登录的人很多，请过几秒再试。",
  "database-broken":
    "网站的数据库无法读写，具体原因见服务器日志。如果你刚才在做修改，请先确认是否已经保存，再决定要不要重做。",
  "grading-broken": "网站暂时无法评测。已提交的代码会保留，稍后再评测。具体原因见服务器日志。",
  "disk-full": "服务器磁盘已满，暂时无法保存。你的代码还在这个浏览器里，请联系网站管理员。",
  "backup-no-room":
    "没有生成备份：磁盘已满，或者备份之后剩余空间太少。请清理空间，或改用另一块磁盘上的目录。",
  "backups-would-vanish":
    "无法在这里备份：备份目录会随这个 Kubernetes Pod 一起删除。请挂载持久卷并把 BACKUP_DIR 指向它，或者按 docs/scaling.md 的说明把备份从 Pod 里复制出来。",
  "registration-closed": "本站已关闭注册，请联系管理员开通账号。",
  "email-domain": "本站只接受指定域名的邮箱，请使用学校或单位的邮箱。",
  "account-disabled": "这个账号已停用，需要由管理员重新启用。",
  "account-exists": "这个邮箱已有账号。",
  "no-such-account": "没有这个账号，请检查邮箱地址。",
  "own-account": "不能对自己的账号执行此操作，请让其他管理员处理。",
  "reset-link-invalid": "链接已过期、已使用或不完整，请重新申请。",
  "mail-off": "本站没有开通邮件功能，请向管理员索取密码重置链接。",
  "mail-failed": "邮件发送失败，具体原因见服务器日志。",
  "email-invalid": "这不是有效的邮箱地址。",
  "email-taken":
    "这个邮箱已经注册过。如果是你的账号，请直接登录；如果不是，请换一个邮箱，或在 @ 前面加上 +1。班级邀请不限定邮箱。",
  "name-invalid": "请输入由 1 到 80 个可见字符组成的名字。",
  "password-short": "密码至少要 10 个字符。",
  "password-long": "密码最多 128 个字符。",
  "password-common": "这个密码曾在数据泄露中出现，或者太容易猜到。请换一个，比如四个互不相干的词。",
  "password-wrong": "密码不正确。",
  "credentials-wrong": "邮箱或密码不正确。",
  "cookie-refused":
    "浏览器没有保存登录所需的 Cookie，所以你仍是访客。请允许本站使用 Cookie，然后重试。如果网址以 http:// 开头，请改用 https:// 打开。",
  "admin-token-wrong": "一次性令牌不正确，或已经用过。只有服务器最近一次启动时输出的令牌才有效。",
  "provider-failed": "第三方登录没有成功。请重试，或换一种方式登录。",
  "email-unverified": "你的邮箱尚未在第三方平台验证。请先到该平台完成验证，再重新登录。",
  "link-required": "这个邮箱已有账号。请先用密码或通过教学平台登录，再到设置里绑定这个第三方账号。",
  "account-elsewhere": "这个第三方账号已绑定到本站的另一个账号。",
  internal: "是我们这边出了问题。你的代码还在，请重试。",
};
