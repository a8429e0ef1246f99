/** Every page loads these texts, so they are separate from the others. */
export const en = {
  notLoaded:
    "This part could not be loaded. Check your connection. If it keeps failing, reload the page.",
  crashed: "This part could not be shown. The rest of the page still works.",
  retry: "Try again",
};

export const zh: typeof en = {
  notLoaded: "这部分内容加载失败，请检查网络。如果一直失败，请刷新页面。",
  crashed: "这部分内容显示出错，页面的其他部分不受影响。",
  retry: "重试",
};
