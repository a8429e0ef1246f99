/** The settings, ConfigMaps and Secrets that a container is started with. */
import type { Container, ContainerStatus, Pod } from "@reconcile/api";
import type { ObjectSnapshot } from "../archive";
import type { Causes, ExplanationBuilder } from "../explanation-builder";
import { say } from "../words";
import { explainMissingObject } from "./missing";

/** One container of a pod. `field` is its path. */
export interface Subject {
  readonly pod: ObjectSnapshot<Pod>;
  readonly container: Container;
  readonly status: ContainerStatus;
  readonly field: string;
}

/** The pod's regular containers that have a status. */
export const subjectsOf = (pod: ObjectSnapshot<Pod>): Subject[] =>
  (pod.object.status?.containerStatuses ?? []).flatMap((status) => {
    const container = pod.object.spec?.containers.find(({ name }) => name === status.name);
    return container ? { pod, container, status, field: `.spec.containers[${status.name}]` } : [];
  });

/** Reads a container's command and log from its node's runtime. @param containerID defaults to the latest run's */
export function runOf(
  builder: ExplanationBuilder,
  { object }: ObjectSnapshot<Pod>,
  name: string,
  containerID?: string,
) {
  const { containerStatuses = [], initContainerStatuses = [] } = object.status ?? {};
  const status = [...containerStatuses, ...initContainerStatuses].find((one) => one.name === name);
  const id = (containerID ?? status?.containerID ?? "").replace(/^.*:\/\//, "");
  const shells = builder.live.cluster.machines.get(object.spec?.nodeName ?? "")?.shells;
  return {
    isScript: shells?.setupOf(id)?.argv !== undefined,
    whyEndless: shells?.setupOf(id)?.whyEndless,
    log: shells?.logOf(id)?.lines.map(([, line]) => line),
  };
}

/** The ConfigMaps and Secrets that a container uses, each with the field that names it. */
export function sourcesOf({ pod, container, field }: Omit<Subject, "status">) {
  const { env = [], envFrom = [], volumeMounts = [] } = container;
  const volumes = (pod.object.spec?.volumes ?? []).filter(({ name }) =>
    volumeMounts.some((one) => one.name === name),
  );
  const source = (from: string, configMap?: string, secret?: string, key?: string) => {
    const [kind, name] = secret ? ["Secret", secret] : ["ConfigMap", configMap];
    const resource = `${kind.toLowerCase()}s`;
    return name ? [{ from, kind, resource, namespace: pod.tracked.namespace, name, key }] : [];
  };
  return [
    ...envFrom.flatMap((one) =>
      source(`${field}.envFrom`, one.configMapRef?.name, one.secretRef?.name),
    ),
    ...env.flatMap(({ name, valueFrom: { configMapKeyRef: map, secretKeyRef: secret } = {} }) =>
      source(`${field}.env[${name}]`, map?.name, secret?.name, (map ?? secret)?.key),
    ),
    ...volumes.flatMap((one) =>
      source(`.spec.volumes[${one.name}]`, one.configMap?.name, one.secret?.secretName),
    ),
  ];
}

/** The sources that the kubelet's message names. */
export function diagnoseSources(
  builder: ExplanationBuilder,
  subject: Subject,
  message: string,
): Causes {
  return sourcesOf(subject).map((wanted) => {
    const source = builder.get(wanted.resource, wanted.namespace, wanted.name);
    const reference = () => builder.field(subject.pod, wanted.from);
    if (!source) {
      return (
        message.includes(`"${wanted.name}"`) && explainMissingObject(builder, wanted, reference())
      );
    }
    const present = Object.keys(builder.value(source.version, ".data") ?? {});
    const key = wanted.key ?? /non-existent \w+ key: (\S+)/.exec(message)?.[1];
    const isNamed = wanted.key
      ? message.includes(`key ${key} in`)
      : key && wanted.from === `.spec.volumes[${/for volume "(.*?)"/.exec(message)?.[1]}]`;
    if (!isNamed || present.includes(key!)) return false;
    const keys = present.join(", ");
    const label = builder.label(source.tracked);
    const text = say(
      `${label} has no key "${key}". Its keys are: ${keys}.`,
      `${label} 里没有键“${key}”，现有的键是：${keys}。`,
    );
    return builder.finding(text, {
      tracked: source.tracked,
      because: [reference(), builder.write(source.version, source.tracked)],
    });
  });
}

/** The settings that a container's program was started with. */
export function inputsOf(builder: ExplanationBuilder, subject: Omit<Subject, "status">): Causes {
  const { pod, container, field } = subject;
  const given = ["image", "command", "args", "env"] as const;
  return builder.guess(() => [
    ...given.map((name) => container[name] !== undefined && builder.field(pod, `${field}.${name}`)),
    ...sourcesOf(subject)
      .flatMap((one) => builder.get(one.resource, one.namespace, one.name) ?? [])
      .map((one) => builder.field(one, ".data")),
  ]);
}

export const inputsOfPod = (builder: ExplanationBuilder, pod: ObjectSnapshot<Pod>): Causes =>
  (pod.object.spec?.containers ?? []).flatMap((container) =>
    inputsOf(builder, { pod, container, field: `.spec.containers[${container.name}]` }),
  );
