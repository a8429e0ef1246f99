import { addons } from "./addons";
import { apiServer } from "./api-server";
import { clientGo } from "./client-go";
import { controllers } from "./controllers";
import { etcd } from "./etcd";
import type { Mistakes } from "./mistake";
import { nodes } from "./nodes";
import { scheduler } from "./scheduler";

/** One mistake for each swappable part, in the order of the parts. */
export const mistakes: Mistakes = {
  ...etcd,
  ...apiServer,
  ...controllers,
  ...scheduler,
  ...nodes,
  ...addons,
  ...clientGo,
};
