/** Apart from ./classes, because these words go to the browser. */
export const en = {
  close: "Close",
  offline: "The server did not answer. Check your connection and try again.",
  search: "Search",
  all: (n: number) => `Select all ${n}`,
  chosen: (n: number) => `${n} selected`,
};

export const zh: typeof en = {
  close: "关闭",
  offline: "服务器没有响应，请检查网络后重试。",
  search: "搜索",
  all: (n) => `全选（${n}）`,
  chosen: (n) => `已选 ${n}`,
};
