/** The few words about a class's help that every lab's page has in its script. */
export const en = {
  ask: "Ask",
  unread: "unread reply",
  note: "Note from your class’s staff",
};

export const zh: typeof en = {
  ask: "提问",
  unread: "有未读回复",
  note: "教师提示",
};
