/** A term's labs, in order. */
export const labs = [
  "reconcile-loop",
  "runtime-adapter",
  "mvcc-store",
  "leader-lease",
  "handler-chain",
  "rbac",
  "admission-chain",
  "workqueue",
  "rolling-update",
];
