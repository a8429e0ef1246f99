import type { Container, PodTemplateSpec } from "@reconcile/api";
import { checksum, labelsOf, type App, type Process } from "./app";

/** Stage 2. Returns the pod template for one process. */
export function podTemplate(app: App, process: Process): PodTemplateSpec {
  throw new Error("not written yet: podTemplate");
}
