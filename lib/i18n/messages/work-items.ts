export const en = {
  unsaved: {
    full: "Your browser’s storage is full, so this code is not saved. Copy it before you leave this page.",
    refused:
      "Your browser is blocking storage for this site, so this code is not saved. Copy it before you leave this page.",
  },
  otherVersion: {
    text: "This code has two versions. The second came from signing in, from a work file or from another tab.",
    swap: "Show the other version",
    discard: "Keep only this one",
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
    text: "这段代码有两个版本，其中一个来自登录前的修改、导入的文件或另一个标签页。",
    swap: "查看另一个版本",
    discard: "只保留当前版本",
  },
  unclaimed: {
    text: "这个浏览器里还有以前保存的练习答案或集群文件，但无法确定是谁写的。",
    claim: "是我写的",
    decline: "不是我的",
  },
};
