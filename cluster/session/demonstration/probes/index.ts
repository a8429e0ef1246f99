import type { Probes } from "../probe";
import { admission } from "./admission";
import { apiServer } from "./api-server";
import { clientGo } from "./client-go";
import { cni } from "./cni";
import { controllers } from "./controllers";
import { etcd } from "./etcd";
import { informer } from "./informer";
import { network } from "./network";
import { nodes } from "./nodes";
import { placement } from "./placement";
import { raftElection } from "./raft-election";
import { raftLog } from "./raft-log";
import { scheduler } from "./scheduler";
import { storage } from "./storage";
import { workqueue } from "./workqueue";

export const probes: Probes = {
  ...etcd,
  ...raftElection,
  ...raftLog,
  ...apiServer,
  ...admission,
  ...clientGo,
  ...informer,
  ...workqueue,
  ...controllers,
  ...placement,
  ...scheduler,
  ...nodes,
  ...cni,
  ...network,
  ...storage,
};
