export const en = {
  unsaved: {
    full: "Your browser’s storage is full, so this code is not saved. Copy it before you leave this page.",
    refused:
      "Your browser is blocking storage for this site, so this code is not saved. Copy it before you leave this page.",
  },
  otherVersion: {
    text: "This code has two versions. The second came from another device or tab, from signing in or from a work file.",
    swap: "Show the other version",
    discard: "Keep only this one",
  },
  refused: {
    title: "Some of your work is not in your account",
    "account-full": (names: string, MB: number) =>
      `Your account holds up to ${MB} MB of exercises, cluster files and attempts at missions, and has no room for ${names}. To make room, delete large files in the cluster’s terminal.`,
    "too-large": (names: string, MB: number) =>
      `Your account accepts up to ${MB} MB for one file or attempt. This is larger: ${names}. Shorten or delete a file that is too large.`,
    rejected: (names: string, _MB: number) =>
      `The server refused ${names}. It is too large for this server, or its name is too long. Shorten or rename it, or tell the site’s admin.`,
    others: "others",
    kept: "Your other devices don’t get this work, but it stays in this browser. “Save all work” in Settings includes it.",
    close: "Close",
  },
  unclaimed: {
    text: "This browser has older exercise answers or cluster files, and the site doesn’t know who wrote them.",
    claim: "They’re mine",
    decline: "Not mine",
  },
};

export const zh: typeof en = {
  unsaved: {
    full: "浏览器的存储空间已满，这段代码没有保存。离开本页之前请先复制一份。",
    refused: "浏览器不允许本站存储数据，这段代码没有保存。离开本页之前请先复制一份。",
  },
  otherVersion: {
    text: "这段代码有两个版本，其中一个来自另一台设备、另一个标签页、登录前的修改或导入的文件。",
    swap: "查看另一个版本",
    discard: "只保留当前版本",
  },
  refused: {
    title: "有些内容没有保存到账号",
    "account-full": (names, MB) =>
      `账号最多保存 ${MB} MB 的练习、集群文件和任务尝试记录，现在已放不下：${names}。请在集群的终端里删除较大的文件，腾出空间。`,
    "too-large": (names, MB) =>
      `账号中的单个文件或尝试记录不能超过 ${MB} MB，以下内容超出了限制：${names}。请精简或删除过大的文件。`,
    rejected: (names) =>
      `服务器拒绝了以下内容：${names}。它可能超出了这台服务器的大小限制，或者名称太长。请精简或改名，也可以联系站点管理员。`,
    others: "其他内容",
    kept: "这些内容不会同步到其他设备，但仍保留在这个浏览器里。设置页的“保存全部记录”也会包含它们。",
    close: "关闭",
  },
  unclaimed: {
    text: "这个浏览器里还有以前保存的练习答案或集群文件，但无法确定是谁写的。",
    claim: "是我写的",
    decline: "不是我的",
  },
};
