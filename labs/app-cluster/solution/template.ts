import type { Container, PodTemplateSpec } from "@reconcile/api";
import { checksum, labelsOf, type App, type Process } from "./app";

/** Stage 2. Returns the pod template for one process. */
export function podTemplate(app: App, process: Process): PodTemplateSpec {
  const { name, image, port, config, data, dependsOn = [] } = process;
  const container: Container = {
    name,
    image,
    env: app.processes
      .filter((other) => dependsOn.includes(other.name) && other.port)
      .map((other) => ({
        name: `${other.name.toUpperCase().replaceAll("-", "_")}_ADDRESS`,
        value: `${other.name}:${other.port}`,
      })),
    volumeMounts: [
      ...(config ? [{ name: "config", mountPath: "/config" }] : []),
      ...(data ? [{ name: "data", mountPath: data.path }] : []),
    ],
  };
  if (port) {
    container.ports = [{ containerPort: port }];
    container.readinessProbe = { tcpSocket: { port } };
  }
  return {
    metadata: {
      labels: labelsOf(app, process),
      annotations: config ? { "checksum/config": checksum(config) } : {},
    },
    spec: {
      containers: [container],
      volumes: config ? [{ name: "config", configMap: { name } }] : [],
      restartPolicy: process.once ? "Never" : "Always",
      enableServiceLinks: false,
    },
  };
}
