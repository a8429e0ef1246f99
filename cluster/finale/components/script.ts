import type { FinaleScript } from "../script";
import { stopEtcd } from "./faults/etcd";
import { failReconcile } from "./faults/reconcile";
import { cutWatch } from "./faults/watch";
import { apply } from "./journey";
import { ComponentsRun } from "./run";

/** The faults can follow the first chapter in any order. */
export const componentsScript: FinaleScript<ComponentsRun> = {
  createRun: (options, own) => new ComponentsRun(options, own),
  apply,
  chapters: { etcd: stopEtcd, watch: cutWatch, reconcile: failReconcile },
};
