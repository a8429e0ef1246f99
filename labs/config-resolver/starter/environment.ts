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
  throw new Error("not written yet: containerEnv");
}

/** Stage 3. Picks the program's settings out of its environment. */
export function parseEnv(env: Environment): Layer {
  throw new Error("not written yet: parseEnv");
}
