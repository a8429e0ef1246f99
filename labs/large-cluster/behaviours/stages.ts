export const stages = {
  select: { en: "Stage 1: fewer objects", zh: "阶段 1：少取一些对象" },
  weight: { en: "Stage 2: smaller objects", zh: "阶段 2：给对象瘦身" },
  pages: { en: "Stage 3: one page at a time", zh: "阶段 3：分页读取" },
  writes: { en: "Stage 4: fewer writes", zh: "阶段 4：减少写入" },
  backoff: { en: "Stage 5: backing off", zh: "阶段 5：退避" },
  herd: { en: "Stage 6: the thundering herd", zh: "阶段 6：惊群" },
};
