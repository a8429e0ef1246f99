import type { ConfigMap, PodSpec, Service } from "@reconcile/api";
import { settings, type Environment, type Layer } from "./settings";

/**
 * Stage 3. Returns the environment variables that the kubelet gives the pod's first container,
 * given the Services and ConfigMaps in its namespace. This is a subset of the kubelet's
 * `makeEnvironmentVariables`.
 */
export function containerEnv(
  pod: PodSpec,
  services: readonly Service[],
  configMaps: readonly ConfigMap[],
): Environment {
  const env: Record<string, string> = {};
  if (pod.enableServiceLinks !== false) Object.assign(env, ...services.map(serviceLinks));
  const [container] = pod.containers;
  for (const { configMapRef, prefix = "" } of container?.envFrom ?? []) {
    if (!configMapRef) continue;
    const source = configMaps.find(({ metadata }) => metadata?.name === configMapRef.name);
    if (!source && !configMapRef.optional)
      throw new Error(`configmap "${configMapRef.name}" not found`);
    for (const [key, value] of Object.entries(source?.data ?? {})) env[prefix + key] = value;
  }
  for (const { name, value = "" } of container?.env ?? []) env[name] = value;
  return env;
}

function serviceLinks({ metadata, spec }: Service): Environment {
  const ip = spec?.clusterIP;
  const first = spec?.ports?.[0];
  if (!ip || ip === "None" || !first) return {};
  const name = (metadata?.name ?? "").toUpperCase().replaceAll("-", "_");
  const host = ip.includes(":") ? `[${ip}]` : ip;
  return {
    [`${name}_SERVICE_HOST`]: ip,
    [`${name}_SERVICE_PORT`]: String(first.port),
    [`${name}_PORT`]: `${(first.protocol ?? "TCP").toLowerCase()}://${host}:${first.port}`,
  };
}

/** Stage 3. Picks the program's settings out of its environment. */
export function parseEnv(env: Environment): Layer {
  const layer: Layer = { entries: [], problems: [] };
  for (const { name, variable: origin } of settings) {
    const value = env[origin];
    if (!value) continue;
    if (/^(tcp|udp|sctp):\/\//.test(value)) layer.problems.push({ code: "service-link", origin });
    else layer.entries.push({ name, value, origin });
  }
  return layer;
}
