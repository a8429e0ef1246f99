import type { ServiceSpec } from "@reconcile/api";
import { labelsOf, type App, type Manifest, type Process } from "./app";
import { startOrder } from "./order";
import { workload } from "./workload";

/** Stage 4. Returns all of an application's objects, grouped into installation waves. */
export function plan(app: App): Manifest[][] {
  return startOrder(app.processes).map((wave) =>
    wave.flatMap((process) => manifestsOf(app, process)),
  );
}

function manifestsOf(app: App, process: Process): Manifest[] {
  const { name, port, config } = process;
  const service = (serviceName: string, spec: ServiceSpec = {}): Manifest => ({
    apiVersion: "v1",
    kind: "Service",
    metadata: { name: serviceName },
    spec: { selector: labelsOf(app, process), ports: port ? [{ port }] : [], ...spec },
  });
  const main = workload(app, process);
  const support: Manifest[] = [];
  if (config)
    support.push({ apiVersion: "v1", kind: "ConfigMap", metadata: { name }, data: config });
  if (main.kind === "StatefulSet") support.push(service(name, { clusterIP: "None" }));
  else if (port) support.push(service(name));
  if (port && process.public) support.push(service(`${name}-public`, { type: "LoadBalancer" }));
  return [...support, main];
}
