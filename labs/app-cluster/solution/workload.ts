import type { PersistentVolumeClaim } from "@reconcile/api";
import { AppError, checksum, labelsOf, type App, type Process, type Workload } from "./app";
import { podTemplate } from "./template";

/** Stage 3. Returns the Deployment, StatefulSet or Job for one process. */
export function workload(app: App, process: Process): Workload {
  const { name, replicas = 1, data, exclusive, coordinated } = process;
  const template = podTemplate(app, process);
  if (process.once) {
    // A Job's template is immutable, so a new template needs a new Job.
    const metadata = { name: `${name}-${checksum(template)}` };
    return { apiVersion: "batch/v1", kind: "Job", metadata, spec: { template } };
  }
  const atMostOne = (data || exclusive) && !coordinated;
  if (atMostOne && replicas > 1) throw new AppError("unsafe-replicas", [name]);

  const spec = { replicas, selector: { matchLabels: labelsOf(app, process) }, template };
  if (!data && !atMostOne)
    return { apiVersion: "apps/v1", kind: "Deployment", metadata: { name }, spec };
  return {
    apiVersion: "apps/v1",
    kind: "StatefulSet",
    metadata: { name },
    spec: { ...spec, serviceName: name, volumeClaimTemplates: data ? [claim(data.size)] : [] },
  };
}

function claim(storage: string): PersistentVolumeClaim {
  return {
    metadata: { name: "data" },
    spec: { accessModes: ["ReadWriteOnce"], resources: { requests: { storage } } },
  };
}
