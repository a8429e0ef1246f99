import type { Container, EnvVarSource, Node, Pod, Service } from "@reconcile/api";
import type { ClusterClient } from "@/cluster/basics/client/cluster-client";
import { downwardValue, readSource } from "./pod-sources";

/** The variables that a `$(NAME)` can refer to. */
export type Variables = Pick<ReadonlyMap<string, string>, "get">;

/** Replaces `$(NAME)` in a command or a variable's value. An unknown name stays as it is, and `$$` is `$`. */
export function expandReferences(text: string, env: Variables): string {
  return text.replace(/\$\$|\$\(([^)]*)\)/g, (whole, name?: string) =>
    name === undefined ? "$" : (env.get(name) ?? whole),
  );
}

/** A container's own variables, and behind them the Services'. Few containers refer to those, so they are computed on demand. */
export const withServiceVariables = (env: Variables, services: () => Variables): Variables => ({
  get: (name) => env.get(name) ?? services().get(name),
});

/** A container's `envFrom` and `env`, as they are now. Throws if a required ConfigMap, Secret or key is missing. */
export async function declaredEnvironment(
  client: ClusterClient,
  pod: Pod,
  container: Container,
  node: Node,
  services: () => Variables,
): Promise<Map<string, string>> {
  async function valueOf(source: EnvVarSource): Promise<string | undefined> {
    const selector = source.configMapKeyRef ?? source.secretKeyRef;
    if (!selector) return downwardValue(source, pod, node, container);
    const kind = source.secretKeyRef ? "secret" : "configmap";
    const value = (await readSource(client, pod, kind, selector))?.get(selector.key);
    if (value !== undefined || selector.optional) return value;
    const object = `${kind === "secret" ? "Secret" : "ConfigMap"} ${pod.metadata?.namespace}/${selector.name}`;
    throw new Error(`couldn't find key ${selector.key} in ${object}`);
  }

  const env = new Map<string, string>();
  for (const { prefix = "", configMapRef, secretRef } of container.envFrom ?? []) {
    const kind = secretRef ? "secret" : "configmap";
    const values = await readSource(client, pod, kind, secretRef ?? configMapRef ?? {});
    for (const [key, value] of values ?? []) env.set(prefix + key, value);
  }
  const known = withServiceVariables(env, services);
  for (const { name, value = "", valueFrom } of container.env ?? []) {
    const resolved = valueFrom ? await valueOf(valueFrom) : expandReferences(value, known);
    if (resolved !== undefined) env.set(name, resolved);
  }
  return env;
}

/** `WEB_SERVICE_HOST` and its like, for the API server and the Services in the pod's namespace (pkg/kubelet/envvars). */
export function serviceEnvironment(pod: Pod, services: readonly Service[]): Map<string, string> {
  const env = new Map<string, string>();
  const upper = (name: string) => name.toUpperCase().replaceAll("-", "_");
  for (const { metadata: { name = "", namespace } = {}, spec } of services) {
    const isLinked =
      (namespace === "default" && name === "kubernetes") ||
      (namespace === pod.metadata?.namespace && pod.spec?.enableServiceLinks !== false);
    const { clusterIP, ports = [] } = spec ?? {};
    const [first] = ports;
    if (!isLinked || !first || !clusterIP || clusterIP === "None") continue;
    const set = (suffix: string, value: unknown) => env.set(`${upper(name)}_${suffix}`, `${value}`);
    set("SERVICE_HOST", clusterIP);
    set("SERVICE_PORT", first.port);
    for (const one of ports) if (one.name) set(`SERVICE_PORT_${upper(one.name)}`, one.port);
    // The remaining variables imitate Docker's container links.
    for (const [i, { port, protocol = "TCP" }] of ports.entries()) {
      const url = `${protocol.toLowerCase()}://${clusterIP}:${port}`;
      const link = `PORT_${port}_${protocol}`;
      if (i === 0) set("PORT", url);
      set(link, url);
      set(`${link}_PROTO`, protocol.toLowerCase());
      set(`${link}_PORT`, port);
      set(`${link}_ADDR`, clusterIP);
    }
  }
  return env;
}
