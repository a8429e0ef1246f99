import type { ServiceSpec } from "@reconcile/api";
import { labelsOf, type App, type Manifest, type Process } from "./app";
import { startOrder } from "./order";
import { workload } from "./workload";

/** Stage 4. Returns all of an application's objects, grouped into installation waves. */
export function plan(app: App): Manifest[][] {
  throw new Error("not written yet: plan");
}
