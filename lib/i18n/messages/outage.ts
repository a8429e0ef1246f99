export const en = {
  title: "The site can’t reach its database",
  explanation:
    "This page is unavailable for now. Your saved work is safe, and the course’s pages still open. Try again in a few minutes. If you run this site, check that the database is up; the server’s log has the details.",
};

export const zh: typeof en = {
  title: "网站暂时连不上数据库",
  explanation:
    "这个页面要用到数据库。已保存的内容不会丢，课程内容也照常能打开，请过几分钟再试。如果你是网站管理员，请检查数据库是否在运行，详情见服务器日志。",
};
