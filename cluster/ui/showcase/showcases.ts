import { apiServer } from "./api-server";
import { admissionChain } from "./central/admission-chain";
import { informer } from "./central/informer";
import { raftElection } from "./central/raft-election";
import { raftLog } from "./central/raft-log";
import { scheduler } from "./central/scheduler";
import { workqueue } from "./central/workqueue";
import { controllers } from "./controllers";
import { networkAndStorage } from "./network-and-storage";
import { nodes } from "./nodes";
import type { Showcase, Showcases } from "./showcase";

/** The labs of the first track. Each stage that finishes a file has a demonstration, with a picture. */
export const centralShowcases: Showcases = {
  workqueue,
  informer,
  scheduler,
  "admission-chain": admissionChain,
  "raft-election": raftElection,
  "raft-log": raftLog,
};

/** By lab. Every part of the cluster has one. */
export const showcases: Showcases = {
  ...centralShowcases,
  ...apiServer,
  ...controllers,
  ...nodes,
  ...networkAndStorage,
};

export function showcaseOf(lab: string): Showcase | undefined {
  return Object.hasOwn(showcases, lab) ? showcases[lab] : undefined;
}
