/** Checks a Gateway's listeners: their protocols, their kinds of routes and their certificates. */
import type { Secret } from "@reconcile/api";
import { mayRefer } from "@/labs/gateway-api/solution/backends";
import type { Verdict } from "@/labs/gateway-api/solution/conditions";
import type { Snapshot } from "@/labs/gateway-api/solution/model";
import { gatewayGroup, keyOf } from "@/labs/gateway-api/solution/objects";
import { decodeBase64 } from "@/cluster/basics/serializer/base64";
import type { CertificateRef, FullGateway, FullListener } from "./kinds";

export interface Sources extends Snapshot {
  readonly secrets: readonly Secret[];
}

export interface Problem {
  readonly reason: string;
  readonly message: string;
}

/** A condition that holds unless there is a problem. */
export function verdictOn(type: string, problem: Problem | undefined, message: string): Verdict {
  return { type, holds: !problem, ...(problem ?? { reason: type, message }) };
}

const isHTTP = ({ protocol }: FullListener) => protocol === "HTTP" || protocol === "HTTPS";

function acceptanceProblem(listener: FullListener, { spec }: FullGateway): Problem | undefined {
  const { protocol, port, tls } = listener;
  if (!isHTTP(listener))
    return { reason: "UnsupportedProtocol", message: `The protocol ${protocol} is not simulated.` };
  if (tls?.options) return { reason: "UnsupportedValue", message: "tls.options is not simulated." };
  if (spec.listeners.some((one) => isHTTP(one) && one.port === port && one.protocol !== protocol))
    return { reason: "ProtocolConflict", message: `Port ${port} has both HTTP and HTTPS.` };
  return undefined;
}

function certificateProblem(
  { group, kind, name, ...ref }: CertificateRef,
  { metadata }: FullGateway,
  { grants, secrets }: Sources,
): Problem | undefined {
  const { namespace = metadata.namespace } = ref;
  const invalid = (message: string) => ({ reason: "InvalidCertificateRef", message });
  if (group !== "" || kind !== "Secret") return invalid(`The certificate ${name} is not a Secret.`);
  const from = { ...metadata, group: gatewayGroup, kind: "Gateway" };
  if (!mayRefer(from, { group, kind, namespace, name }, grants)) {
    return {
      reason: "RefNotPermitted",
      message: `No ReferenceGrant in ${namespace} permits the reference to the Secret ${name}.`,
    };
  }
  const secret = secrets.find((one) => keyOf(one) === `${namespace}/${name}`);
  if (!secret) return invalid(`The Secret ${namespace}/${name} does not exist.`);
  const isPEM = (key: string) => decodeBase64(secret.data?.[key] ?? "")?.includes("-----BEGIN ");
  if (isPEM("tls.crt") && isPEM("tls.key")) return undefined;
  return invalid(`The Secret ${namespace}/${name} needs tls.crt and tls.key in the PEM format.`);
}

export interface ListenerCheck {
  readonly listener: FullListener;
  readonly refusal: Problem | undefined;
  readonly unresolved: Problem | undefined;
  /** Whether the proxy can open it. */
  readonly isValid: boolean;
}

export function checkListener(
  listener: FullListener,
  gateway: FullGateway,
  sources: Sources,
): ListenerCheck {
  const refusal = acceptanceProblem(listener, gateway);
  const refs = listener.tls?.certificateRefs ?? [];
  const certificate =
    listener.protocol === "HTTPS" && refs.length === 0
      ? { reason: "InvalidCertificateRef", message: "An HTTPS listener needs a certificate." }
      : refs.map((ref) => certificateProblem(ref, gateway, sources)).find(Boolean);
  const other = listener.allowedRoutes.kinds?.find(
    ({ group, kind }) => group !== gatewayGroup || kind !== "HTTPRoute",
  );
  const kinds = other && {
    reason: "InvalidRouteKinds",
    message: `The kind ${other.kind} is not simulated.`,
  };
  return { listener, refusal, unresolved: certificate ?? kinds, isValid: !refusal && !certificate };
}
