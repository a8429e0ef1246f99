export const en = {
  title: "About",
  what: "Reconcile is a free course on how Kubernetes works inside, in English and Chinese. The course, the simulated cluster and this site are open source under the MIT license.",
  builtWith:
    "{name} is built with Reconcile, a free course and platform for learning how Kubernetes works inside. The platform and its built-in course and simulated cluster are open source under the MIT license below. That license does not cover the material that this course adds.",
  articles:
    "Some lessons draw on articles by {authors}. Each of them names its article below its title.",
  here: "This site loads nothing from third parties and does not track you. It uses cookies only for your session, your language and your theme.",
  labs: "Your lab code runs in your browser. If you sign in, your drafts and other work are also saved on the server, and submissions are graded again in a sandbox. They are stored until you delete your account.",
  trademark:
    "Kubernetes is a registered trademark of The Linux Foundation. This course is not affiliated with or endorsed by it.",
  licence: "License",
  parts:
    "The typeface is IBM Plex (SIL Open Font License). The code editor is Monaco (MIT). Icons are from Lucide (ISC).",
  otherLicenses: "All third-party licenses",
};

export const zh: typeof en = {
  title: "关于",
  what: "调和 Reconcile 是一门讲解 Kubernetes 内部原理的免费课程，有中文和英文两个版本。课程、模拟集群和这个网站都以 MIT 许可证开源。",
  builtWith:
    "“{name}”基于调和 Reconcile 搭建。Reconcile 是一套讲解 Kubernetes 内部原理的免费课程和教学平台，平台及其自带的课程和模拟集群以下方的 MIT 许可证开源。本课程自行添加的内容不在该许可证的范围内。",
  articles: "部分课程参考了这些作者的文章：{authors}。每一课的标题下方都注明了所参考的文章。",
  here: "本站不加载任何第三方资源，也不跟踪访客。Cookie 只用来记住你的登录状态、语言和主题。",
  labs: "实验代码在你的浏览器里运行。登录后，草稿和其他学习记录也会保存到服务器，提交的代码会在沙箱中重新评测。这些数据会一直保留到你删除账号。",
  trademark: "Kubernetes 是 Linux 基金会的注册商标。本课程与其没有隶属关系，也未获其背书。",
  licence: "许可证",
  parts:
    "西文字体为 IBM Plex（SIL Open Font License），代码编辑器为 Monaco（MIT），图标来自 Lucide（ISC）。",
  otherLicenses: "查看全部第三方许可证",
};
