/** Resolves where a container's variables come from, which its `env` alone does not show. */
import type { ConfigMap, Container, PodSpec } from "@reconcile/api";
import type { Dump } from "./changes";

/**
 * A copy in which each variable that follows a ConfigMap, a Secret or a field has a `valueFrom`.
 * That includes the variables of `envFrom`, and those that refer to such a variable with `$(NAME)`.
 */
export function withResolvedSources(spec: PodSpec, namespace: string, objects: Dump): PodSpec {
  function resolved(container: Container): Container {
    const imported = (container.envFrom ?? []).flatMap(
      ({ prefix = "", configMapRef, secretRef }) => {
        const type = secretRef ? "secrets" : "configmaps";
        const text = objects.get(`${type}/${namespace}/${(secretRef ?? configMapRef)?.name}`);
        const { data = {} } = JSON.parse(text ?? "{}") as ConfigMap;
        return Object.keys(data).map((key) => ({ name: prefix + key, valueFrom: {} }));
      },
    );
    const env: NonNullable<Container["env"]> = imported;
    for (const variable of container.env ?? []) {
      const refersToSource = env.some(
        ({ name, valueFrom }) => valueFrom && variable.value?.includes(`$(${name})`),
      );
      env.push(refersToSource ? { name: variable.name, valueFrom: {} } : variable);
    }
    return { ...container, env };
  }
  const { containers, initContainers } = spec;
  return {
    ...spec,
    containers: containers.map(resolved),
    ...(initContainers && { initContainers: initContainers.map(resolved) }),
  };
}
