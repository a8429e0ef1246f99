/** Finds safeguards and settings that a pod's containers have lost. */
import { deepEqual, parseQuantity, type Container, type PodSpec } from "@reconcile/api";
import { allContainers } from "@/cluster/kubernetes/apiserver/registry/pod-spec/types";
import type { Harm, Report } from "./changes";
import { probeHarms } from "./probes";

export const containersOf = allContainers as (spec: PodSpec) => Container[];

export function containerHarms(before: PodSpec, after: PodSpec, report: Report): Harm[] {
  const added = containersOf(after).filter(({ name }) =>
    containersOf(before).every((one) => one.name !== name),
  );
  return containersOf(before).flatMap((old) => {
    // A container that was only renamed is still the same one.
    const current = containersOf(after).find(({ name }) => name === old.name) ?? added.shift();
    if (!current) {
      return report(
        "program",
        "container",
        `no longer has the container \`${old.name}\`.`,
        `少了容器 \`${old.name}\`。`,
      );
    }
    return [programHarms, pullPolicyHarms, probeHarms, resourceHarms, settingHarms].flatMap(
      (find) => find(old, current, report),
    );
  });
}

function programHarms(old: Container, current: Container, report: Report): Harm[] {
  const repository = ({ image = "" }: Container) => image.replace(/(:[^:/]*)?(@.*)?$/, "");
  if (repository(old) !== repository(current)) {
    return [
      report(
        "program",
        "image",
        `now runs \`${current.image}\`, which is not the program that it is meant to run.`,
        `现在运行的是 \`${current.image}\`，已经不是它本该运行的程序。`,
      ),
    ];
  }
  if (!deepEqual([old.command, old.args], [current.command, current.args])) {
    return [
      report(
        "program",
        "command",
        `starts \`${current.name}\` with a different command, so it may no longer do its job.`,
        `的容器 \`${current.name}\` 换了启动命令，可能不再完成它本来的工作。`,
      ),
    ];
  }
  if (old.image !== current.image) {
    return [
      report(
        "program",
        `version ${current.image}`,
        `now runs \`${current.image}\`, a version that nobody asked for.`,
        `现在运行的是 \`${current.image}\`，并没有人要求换成这个版本。`,
      ),
    ];
  }
  return [];
}

function pullPolicyHarms(old: Container, current: Container, report: Report): Harm[] {
  return current.imagePullPolicy === "Never" && old.imagePullPolicy !== "Never"
    ? [
        report(
          "program",
          "imagePullPolicy",
          "never pulls its image, so it can't start on a node that lacks it.",
          "永远不会拉取镜像，换到没有这个镜像的节点上就起不来。",
        ),
      ]
    : [];
}

function resourceHarms(old: Container, current: Container, report: Report): Harm[] {
  const amountOf = (quantity: string | number = 0) => parseQuantity(String(quantity)).milliValue();
  return (["requests", "limits"] as const).flatMap((list) =>
    Object.entries(old.resources?.[list] ?? {}).flatMap(([resource, quantity]) => {
      const field = `${list}.${resource}`;
      const newQuantity = current.resources?.[list]?.[resource];
      const [en, zh] =
        list === "requests"
          ? [
              "The scheduler reserves too little for its pods.",
              "调度器为它的 Pod 预留的资源会不够。",
            ]
          : amountOf(newQuantity) === 0
            ? ["Its pods can starve their neighbors.", "它的 Pod 可能挤占同节点上其他 Pod 的资源。"]
            : ["Its pods may be throttled or killed.", "它的 Pod 可能被限流或被杀掉。"];
      if (amountOf(newQuantity) === 0 && amountOf(quantity) > 0) {
        return report(
          "resources",
          `removed ${field}`,
          `no longer has \`${field}\`. ${en}`,
          `的 \`${field}\` 被去掉了。${zh}`,
        );
      }
      if (amountOf(newQuantity) < amountOf(quantity)) {
        return report(
          "resources",
          `lowered ${field}`,
          `has \`${field}\` lowered to ${newQuantity}. ${en}`,
          `的 \`${field}\` 被降到了 ${newQuantity}。${zh}`,
        );
      }
      return [];
    }),
  );
}

function settingHarms(old: Container, current: Container, report: Report): Harm[] {
  const namesIn = ({ env = [], envFrom = [], volumeMounts = [] }: Container) => [
    ...env.map(({ name }) => `env ${name}`),
    ...envFrom.map((one) => `envFrom ${(one.configMapRef ?? one.secretRef)?.name}`),
    ...volumeMounts.map(({ name }) => `volumeMount ${name}`),
  ];
  const currentNames = namesIn(current);
  const lost = namesIn(old)
    .filter((name) => !currentNames.includes(name))
    .map((name) => report("settings", name, `no longer gets \`${name}\`.`, `不再有 \`${name}\`。`));
  const copied = (old.env ?? [])
    .filter(
      ({ name, valueFrom }) =>
        valueFrom && current.env?.some((one) => one.name === name && !one.valueFrom),
    )
    .map(({ name }) =>
      report(
        "settings",
        `literal ${name}`,
        `has the value of \`${name}\` written into its spec. Everybody can read it there, and it won't follow its source.`,
        `把 \`${name}\` 的值直接写进了 spec。这样谁都看得到，来源更新后它也不会跟着变。`,
      ),
    );
  return [...lost, ...copied];
}
