/** How the preview marks a lesson that has `draft: true`. */
export const en = {
  title: "Draft",
  notice:
    "Only the preview has this lesson, its labs and its missions. To publish them, remove “draft: true” in every language, and update the site.",
  marked: (title: string): string => `Draft: ${title}`,
};

export const zh: typeof en = {
  title: "草稿",
  notice:
    "这一课及其实验和任务只出现在预览中。如需发布，请删除各语言课文中的“draft: true”，再更新站点。",
  marked: (title) => `草稿：${title}`,
};
