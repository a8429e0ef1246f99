import type { Probes } from "../probe";
import { apiServer } from "./api-server";
import { clientGo } from "./client-go";
import { controllers } from "./controllers";
import { etcd } from "./etcd";
import { network } from "./network";
import { nodes } from "./nodes";
import { scheduler } from "./scheduler";

export const probes: Probes = {
  ...etcd,
  ...apiServer,
  ...clientGo,
  ...controllers,
  ...scheduler,
  ...nodes,
  ...network,
};
