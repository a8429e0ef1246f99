/** The warnings for a browser that deletes a site's storage after a week without a visit. */
export const en = {
  attempts:
    "This browser deletes your attempts at missions after 7 days without a visit to this site. Save a backup before you take a break.",
  reviews:
    "This browser deletes your reviews and progress after 7 days without a visit to this site. Save a backup before you take a break.",
  backUp: "Back up your work",
  later: "Remind me tomorrow",
};

export const zh: typeof en = {
  attempts:
    "连续 7 天不访问本站，这个浏览器就会删除你的任务尝试记录。暂停学习前，请先保存一份备份。",
  reviews:
    "连续 7 天不访问本站，这个浏览器就会删除你的复习记录和进度。暂停学习前，请先保存一份备份。",
  backUp: "去备份",
  later: "明天再提醒",
};
