/** The words that a page needs before the picture has loaded. */
const en = {
  picture: "Show as a picture",
  hint: "Select a pod or a node to see what led to it.",
  close: "Close",
};

const zh: typeof en = {
  picture: "用图查看",
  hint: "选择一个 Pod 或节点，可以查看它的来龙去脉。",
  close: "关闭",
};

export const openerWords = { en, zh };
