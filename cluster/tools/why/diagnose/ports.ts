/** Compares the ports that a Service or a client uses with those on which a pod listens. */
import type { Container, Pod, Service, ServicePort } from "@reconcile/api";
import { applicationOf, documentRootOf } from "@/cluster/kubernetes/node/applications";
import { portOf } from "@/cluster/kubernetes/node/stand-ins";
import type { ObjectSnapshot } from "../archive";
import type { PendingStep, ExplanationBuilder } from "../explanation-builder";
import { say, verbatim } from "../words";
import { runOf } from "./container-inputs";

const containersOf = ({ object }: ObjectSnapshot<Pod>) => object.spec?.containers ?? [];
const declaredBy = (pod: ObjectSnapshot<Pod>) =>
  containersOf(pod).flatMap(({ ports = [] }) => ports);

/** Undefined if one of the containers answers on every port, or if that is not known. */
function openPorts(
  builder: ExplanationBuilder,
  pod: ObjectSnapshot<Pod>,
  containers = containersOf(pod),
) {
  const ports = containers
    .filter(({ name }) => !runOf(builder, pod, name).isScript)
    .map((container) => portOf(container, builder.live.cluster.hasRealPorts));
  return ports.includes(undefined) ? undefined : (ports as number[]);
}

export const listensOn = (
  builder: ExplanationBuilder,
  pod: ObjectSnapshot<Pod>,
  port: number | undefined,
): boolean => port !== undefined && (openPorts(builder, pod)?.includes(port) ?? true);

/** Undefined for a name that none of the pod's ports has. */
export const numberOf = (pod: ObjectSnapshot<Pod>, port: number | string): number | undefined =>
  typeof port === "number"
    ? port
    : declaredBy(pod).find(({ name }) => name === port)?.containerPort;

/** Undefined unless the containers are known not to listen on the port. */
export function closedPort(
  builder: ExplanationBuilder,
  pod: ObjectSnapshot<Pod>,
  port: number | string,
  containers: Container[] = containersOf(pod),
): PendingStep | undefined {
  const open = openPorts(builder, pod, containers);
  if (!open || open.includes(numberOf(pod, port) ?? NaN)) return undefined;
  const label = builder.label(pod.tracked);
  const extras = { tracked: pod.tracked, topic: "refused" } as const;
  // The pod's other containers may listen on the port.
  const part = containers.length < containersOf(pod).length && containers[0]?.name;
  const { en, zh } = part
    ? say(`Container ${part} of ${label}`, `${label} 的容器 ${part}`)
    : verbatim(label);
  if (open.length > 0) {
    return builder.finding(
      say(
        `${en} listens on port ${open.join(", ")}, and not on ${port}.`,
        `${zh} 监听的端口是 ${open.join("、")}，而不是 ${port}。`,
      ),
      extras,
    );
  }
  const text = say(
    `${en} runs a command in place of its image's program, and that command listens on no port.`,
    `${zh} 运行的是指定的命令，而不是镜像自带的程序，这条命令不监听任何端口。`,
  );
  const because = containers.map(({ name, command }) =>
    builder.field(pod, `.spec.containers[${name}].${command ? "command" : "args"}`),
  );
  return builder.finding(text, { ...extras, because });
}

const fieldOf = ({ object }: ObjectSnapshot<Service>, port: ServicePort, name: string) =>
  `.spec.ports[${object.spec?.ports?.indexOf(port)}].${name}`;

/** @param pod one that the Service selects */
export function wrongTargetPort(
  builder: ExplanationBuilder,
  service: ObjectSnapshot<Service>,
  port: ServicePort,
  pod: ObjectSnapshot<Pod>,
): PendingStep | undefined {
  const { targetPort = port.port } = port;
  const number = numberOf(pod, targetPort);
  const open = openPorts(builder, pod) ?? [];
  if (listensOn(builder, pod, number)) return undefined;
  if (number !== undefined && open.length === 0) return closedPort(builder, pod, number);
  const label = builder.label(service.tracked);
  const podLabel = builder.label(pod.tracked);
  const names = declaredBy(pod).flatMap(({ name }) => name ?? []);
  const text =
    number === undefined
      ? say(
          `${label} sends to the port named "${targetPort}", and ${podLabel} has no such port. Its port names are: ${names.join(", ") || "-"}.`,
          `${label} 把请求转发到名为“${targetPort}”的端口，而 ${podLabel} 没有这个端口，它的端口名是：${names.join(", ") || "-"}。`,
        )
      : say(
          `${label} sends to port ${number}, and ${podLabel} listens on ${open.join(", ")}.`,
          `${label} 把请求转发到端口 ${number}，而 ${podLabel} 监听的是 ${open.join("、")}。`,
        );
  const because = [builder.field(service, fieldOf(service, port, "targetPort"))];
  return builder.finding(text, { tracked: service.tracked, because, topic: "refused" });
}

/** A client of a headless Service connects to the pod itself. Undefined if the pod listens on the port that the client calls. */
export function untranslatedPort(
  builder: ExplanationBuilder,
  service: ObjectSnapshot<Service>,
  port: number,
  pod: ObjectSnapshot<Pod>,
): PendingStep | undefined {
  const open = openPorts(builder, pod) ?? [];
  if (service.object.spec?.clusterIP !== "None" || open.length === 0 || open.includes(port))
    return undefined;
  const label = builder.label(service.tracked);
  const podLabel = builder.label(pod.tracked);
  const text = say(
    `${label} is headless, so clients connect straight to a pod, and nothing translates port ${port} to a \`targetPort\`. ${podLabel} listens on ${open.join(", ")}.`,
    `${label} 是 headless Service，客户端会直接连接 Pod，端口 ${port} 不会被转换成 \`targetPort\`。而 ${podLabel} 监听的是 ${open.join("、")}。`,
  );
  const because = [builder.field(service, ".spec.clusterIP")];
  return builder.finding(text, { tracked: service.tracked, because, topic: "refused" });
}

/** @param port one of the Service's, whose protocol is not the one that is needed */
export function wrongProtocol(
  builder: ExplanationBuilder,
  service: ObjectSnapshot<Service>,
  port: ServicePort,
  needed: string,
): PendingStep {
  const label = builder.label(service.tracked);
  const text = say(
    `Port ${port.port} of ${label} has the protocol ${port.protocol}, so it forwards no ${needed} traffic.`,
    `${label} 的端口 ${port.port} 使用 ${port.protocol} 协议，所以不会转发 ${needed} 流量。`,
  );
  const because = [builder.field(service, fieldOf(service, port, "protocol"))];
  return builder.finding(text, { tracked: service.tracked, because, topic: "refused" });
}

/** Whether the Service forwards no TCP to a pod that is known to accept only TCP on the target port. */
export function lacksTCP(
  { object }: ObjectSnapshot<Service>,
  port: ServicePort,
  pod: ObjectSnapshot<Pod>,
): boolean {
  const number = numberOf(pod, port.targetPort ?? port.port);
  const declared = declaredBy(pod).filter(({ containerPort }) => containerPort === number);
  const isTCP = ({ protocol = "TCP" }) => protocol === "TCP";
  const servesTCP =
    declared.length > 0
      ? declared.every(isTCP)
      : containersOf(pod).some(
          ({ image = "" }) => applicationOf(image)?.port === number || documentRootOf(image),
        );
  const ports = object.spec?.ports ?? [];
  return servesTCP && !ports.some((one) => one.port === port.port && isTCP(one));
}
