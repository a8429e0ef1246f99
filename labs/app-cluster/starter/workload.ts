import type { PersistentVolumeClaim } from "@reconcile/api";
import { AppError, checksum, labelsOf, type App, type Process, type Workload } from "./app";
import { podTemplate } from "./template";

/** Stage 3. Returns the Deployment, StatefulSet or Job for one process. */
export function workload(app: App, process: Process): Workload {
  throw new Error("not written yet: workload");
}
