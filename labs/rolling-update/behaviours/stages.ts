export const stages = {
  limits: {
    en: "Stage 1: surge and unavailability limits",
    zh: "阶段 1：maxSurge 与 maxUnavailable",
  },
  rolling: { en: "Stage 2: one step of a rollout", zh: "阶段 2：滚动更新的一步" },
  revisions: { en: "Stage 3: revisions and rollback", zh: "阶段 3：版本与回滚" },
  progress: { en: "Stage 4: rollout progress", zh: "阶段 4：判断发布进度" },
  scaling: { en: "Stage 5: scaling during a rollout", zh: "阶段 5：发布途中扩缩容" },
  sync: { en: "Stage 6: the whole controller", zh: "阶段 6：完整的控制器" },
  server: { en: "Stage 7: a graceful server", zh: "阶段 7：优雅退出的服务端" },
  traffic: { en: "Stage 8: no request lost", zh: "阶段 8：一个请求也不丢" },
};
