/** A student's code for a file or a lab that the course no longer has. */
export const en = {
  title: "Your code from removed labs",
  lead: "These labs were removed from the course, or renamed. You can still read and copy your code.",
  copy: "Copy",
  copied: "Copied.",
  notCopied: "The browser refused to copy. Select the text instead.",
  download: "Download",
  inAccount: "in your account",
  inBrowser: "in this browser",
};

export const zh: typeof en = {
  title: "已移除实验中的代码",
  lead: "这些实验已从课程中移除或改名，你写的代码仍可查看和复制。",
  copy: "复制",
  copied: "已复制。",
  notCopied: "浏览器不允许复制，请手动选中文本。",
  download: "下载",
  inAccount: "保存在账号中",
  inBrowser: "保存在本机",
};
