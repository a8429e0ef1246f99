/** The search results. These strings are loaded with the search code. */
export const en = {
  results: "Results",
  hint: "Search the whole course and its terms. You can also paste an error message.",
  loading: "Loading the search index…",
  failed: "The search index could not be loaded. Check your connection, or reload the page.",
  retry: "Try again",
  none: "No results. Try fewer words, or a different term.",
  count: (count: number) => `${count} ${count === 1 ? "result" : "results"}`,
  kinds: {
    lesson: "Lesson",
    stage: "Lab",
    mission: "Mission",
    challenge: "Challenge",
    term: "Glossary",
  },
};

export const zh: typeof en = {
  results: "搜索结果",
  hint: "可以搜索全部课程内容和术语，也可以直接粘贴报错信息。",
  loading: "正在加载搜索索引……",
  failed: "搜索索引加载失败，请检查网络或刷新页面。",
  retry: "重试",
  none: "没有找到结果。可以减少关键词，或者换个说法。",
  count: (count) => `${count} 条结果`,
  kinds: { lesson: "课程", stage: "实验", mission: "任务", challenge: "挑战", term: "术语" },
};
