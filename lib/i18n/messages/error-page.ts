/** Apart from the rest: every page carries its error page, and these words with it. */
export const en = {
  title: "This page could not be loaded",
  explanation:
    "Something went wrong on our side. Work that was saved in this browser or on the server is still there.",
  retry: "Try again",
  home: "Go to the course map",
  reference: "If it keeps happening, report it with this reference:",
  outage: {
    title: "The site can’t reach its database",
    explanation:
      "This page is unavailable for now. Your saved work is safe, and the course’s pages still open. Try again in a few minutes. If you run this site, check that the database is up; the server’s log has the details.",
  },
};

export const zh: typeof en = {
  title: "页面没能显示出来",
  explanation: "是我们这边出了问题。已经保存在这个浏览器里或服务器上的内容都还在。",
  retry: "重试",
  home: "前往课程地图",
  reference: "如果反复出现，请在反馈时附上这个编号：",
  outage: {
    title: "网站暂时连不上数据库",
    explanation:
      "这个页面要用到数据库。已保存的内容不会丢，课程内容也照常能打开，请过几分钟再试。如果你是网站管理员，请检查数据库是否在运行，详情见服务器日志。",
  },
};
