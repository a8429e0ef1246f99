import { isConfigMapKey, isDNS1123Subdomain } from "@reconcile/api";
import type * as k8s from "@kubernetes/client-node";
import type { Field, Sent } from "../validation/field";
import { isEnvVarName, isQualifiedName } from "../validation/formats";

const podFields = ["metadata.name", "metadata.namespace", "metadata.uid"];
const envFields = [
  ...podFields,
  "spec.nodeName",
  "spec.serviceAccountName",
  "status.hostIP",
  "status.hostIPs",
  "status.podIP",
  "status.podIPs",
];
export const volumeFields = ["metadata.annotations", "metadata.labels", ...podFields];
const knownFields = [
  ...envFields,
  ...volumeFields,
  "spec.restartPolicy",
  "spec.schedulerName",
  "status.phase",
];

/** A reference of the downward API to a field of the pod. */
export function checkFieldRef(
  ref: Field<Sent<k8s.V1ObjectFieldSelector>>,
  supported: readonly string[],
): void {
  const fieldPath = ref.at("fieldPath");
  if (!fieldPath.require()) return;
  const { apiVersion } = ref.value!;
  const [, map, key = ""] = /^(.+?)\['(.*)'\]$/.exec(fieldPath.value!) ?? [];
  const refuse = (why: string) => fieldPath.invalid(`error converting fieldPath: ${why}`);
  if (apiVersion !== "v1") refuse(`unsupported pod version: ${apiVersion}`);
  else if (map === "metadata.labels") ref.with(key).check(isQualifiedName);
  else if (map === "metadata.annotations")
    ref.with(key).check(() => isQualifiedName(key.toLowerCase()));
  else if (map) refuse(`field label does not support subscript: ${fieldPath.value}`);
  else if (!knownFields.includes(fieldPath.value!))
    refuse(`field label not supported: ${fieldPath.value}`);
  else fieldPath.oneOf(supported);
}

const resourceFields = ["limits", "requests"].flatMap((list) =>
  ["cpu", "ephemeral-storage", "memory"].map((name) => `${list}.${name}`),
);
const byteDivisors = [
  "1",
  "1k",
  "1M",
  "1G",
  "1T",
  "1P",
  "1E",
  "1Ki",
  "1Mi",
  "1Gi",
  "1Ti",
  "1Pi",
  "1Ei",
];

export function checkResourceFieldRef(
  ref: Field<Sent<k8s.V1ResourceFieldSelector>>,
  isInVolume = false,
): void {
  const { resource = "", divisor = "0" } = ref.value!;
  if (isInVolume && !ref.value!.containerName) ref.at("containerName").required();
  else if (ref.at("resource").require() && !/^(limits|requests)\.hugepages-/.test(resource))
    ref.at("resource").oneOf(resourceFields);
  if (divisor === "0" || !resourceFields.includes(resource)) return;
  const field = ref.child("divisor", resource);
  if (resource.endsWith(".cpu")) {
    if (divisor !== "1m" && divisor !== "1")
      field.invalid("only divisor's values 1m and 1 are supported with the cpu resource");
  } else if (!byteDivisors.includes(divisor)) {
    const name = resource.endsWith(".memory") ? "memory" : "local ephemeral storage";
    field.invalid(
      `only divisor's values ${byteDivisors.join(", ")} are supported with the ${name} resource`,
    );
  }
}

function checkKeyRef(ref: Field<Sent<k8s.V1SecretKeySelector>>): void {
  ref.at("name").check(isDNS1123Subdomain);
  if (ref.at("key").require()) ref.at("key").check(isConfigMapKey);
}

export function checkEnvVar(variable: Field<Sent<k8s.V1EnvVar>>): void {
  if (variable.at("name").require()) variable.at("name").check(isEnvVarName);
  const from = variable.at("valueFrom");
  if (!from.value) return;
  from.at("fieldRef").ifSet((ref) => checkFieldRef(ref, envFields));
  from.at("resourceFieldRef").ifSet(checkResourceFieldRef);
  from.at("configMapKeyRef").ifSet(checkKeyRef);
  from.at("secretKeyRef").ifSet(checkKeyRef);
  const { fieldRef, resourceFieldRef, configMapKeyRef, secretKeyRef } = from.value;
  const sources = [fieldRef, resourceFieldRef, configMapKeyRef, secretKeyRef].filter(
    Boolean,
  ).length;
  if (sources === 0) {
    from.invalid(
      "must specify one of: `fieldRef`, `resourceFieldRef`, `configMapKeyRef` or `secretKeyRef`",
      "",
    );
  } else if (variable.value!.value) {
    from.invalid("may not be specified when `value` is not empty", "");
  } else if (sources > 1) {
    from.invalid("may not have more than one field specified at a time", "");
  }
}

export function checkEnvFrom(list: Field<Sent<k8s.V1EnvFromSource>[]>): void {
  for (const source of list.items()) {
    source.at("prefix").checkUnlessEmpty(isEnvVarName);
    const refs = [source.at("configMapRef"), source.at("secretRef")].filter((ref) => ref.isSet);
    for (const ref of refs) {
      if (ref.at("name").require())
        ref.at("name").check((name) => isDNS1123Subdomain(name.replace(/.-$/, "a")));
    }
    if (refs.length === 0) list.invalid("must specify one of: `configMapRef` or `secretRef`", "");
    if (refs.length > 1) list.invalid("may not have more than one field specified at a time", "");
  }
}
