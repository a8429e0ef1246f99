export const stages = {
  graph: { en: "Stage 1: the owner graph", zh: "阶段 1：属主关系图" },
  background: { en: "Stage 2: background deletion", zh: "阶段 2：后台删除" },
  policies: { en: "Stage 3: orphan and foreground deletion", zh: "阶段 3：孤立删除与前台删除" },
  adoption: { en: "Stage 4: adoption", zh: "阶段 4：收养" },
  waiting: { en: "Stage 5: wait for the cache", zh: "阶段 5：等缓存跟上" },
  expectations: { en: "Stage 6: expect only what will come", zh: "阶段 6：只等会来的事件" },
};
