import type * as k8s from "@kubernetes/client-node";
import type { Field, Sent } from "../validation/field";
import { isDescendingPath } from "../validation/formats";
import type { PodSpec } from "./types";

const checkId = (id: Field<number>) => id.between(0, 2147483647);

function checkSeccomp(profile: Field<Sent<k8s.V1SeccompProfile>>): void {
  const type = profile.at("type");
  const file = profile.at("localhostProfile");
  if (type.require("type is required when seccompProfile is set"))
    type.oneOf(["Localhost", "RuntimeDefault", "Unconfined"]);
  if (type.value !== "Localhost") {
    if (file.isSet) {
      file.invalid("can only be set when seccomp type is Localhost", {
        Type: type.value ?? "",
        LocalhostProfile: file.value,
      });
    }
  } else if (file.isSet) file.check(isDescendingPath);
  else file.required("must be set when seccomp type is Localhost");
}

function checkAppArmor(profile: Field<Sent<k8s.V1AppArmorProfile>>): void {
  const type = profile.at("type");
  const file = profile.at("localhostProfile");
  if (type.value === "Localhost") file.require("must be set when AppArmor type is Localhost");
  else if (type.value === "RuntimeDefault" || type.value === "Unconfined") {
    if (file.isSet) file.invalid("can only be set when AppArmor type is Localhost");
  } else if (type.require("type is required when appArmorProfile is set"))
    type.notSupported(["Localhost", "RuntimeDefault", "Unconfined"]);
}

export function checkContainerSecurity(
  context: Field<Sent<k8s.V1SecurityContext>>,
  spec: PodSpec,
): void {
  const { allowPrivilegeEscalation, privileged, capabilities, procMount } = context.value!;
  checkId(context.at("runAsUser"));
  checkId(context.at("runAsGroup"));
  context.at("procMount").oneOfIfSet(["Default", "Unmasked"]);
  if (procMount === "Unmasked" && spec.hostUsers !== false)
    context.at("procMount").invalid("`hostUsers` must be false to use `Unmasked`");
  context.at("seccompProfile").ifSet(checkSeccomp);
  if (allowPrivilegeEscalation === false) {
    if (privileged)
      context.invalid("cannot set `allowPrivilegeEscalation` to false and `privileged` to true");
    if (capabilities?.add?.includes("CAP_SYS_ADMIN")) {
      context.invalid(
        "cannot set `allowPrivilegeEscalation` to false and `capabilities.Add` CAP_SYS_ADMIN",
      );
    }
  }
  context.at("appArmorProfile").ifSet(checkAppArmor);
}

const sysctlFormat = "^([a-z0-9]([-_a-z0-9]*[a-z0-9])?[\\./])*[a-z0-9]([-_a-z0-9]*[a-z0-9])?$";
const sysctlName = new RegExp(sysctlFormat);

function checkSysctls(sysctls: Field<Sent<k8s.V1Sysctl>[]>, { hostNetwork }: PodSpec): void {
  const seen = new Set<string | undefined>();
  for (const sysctl of sysctls.items()) {
    const name = sysctl.at("name");
    if (!name.require()) continue;
    if (name.value!.length > 253 || !sysctlName.test(name.value!))
      name.invalid(`must have at most 253 characters and match regex ${sysctlFormat}`);
    else name.unique(seen);
    if (hostNetwork && /^net[./]/.test(name.value!))
      name.invalid("may not be specified when 'hostNetwork' is true");
  }
}

export function checkPodSecurity(
  context: Field<Sent<k8s.V1PodSecurityContext>>,
  spec: PodSpec,
): void {
  if (context.isEmpty && !spec.shareProcessNamespace) return;
  for (const id of ["fsGroup", "runAsUser", "runAsGroup"] as const) checkId(context.at(id));
  context.at("supplementalGroups").items().forEach(checkId);
  if (spec.shareProcessNamespace && spec.hostPID) {
    context
      .child("shareProcessNamespace", true)
      .invalid("ShareProcessNamespace and HostPID cannot both be enabled");
  }
  checkSysctls(context.at("sysctls"), spec);
  context.at("fsGroupChangePolicy").oneOfIfSet(["Always", "OnRootMismatch"]);
  context.at("seccompProfile").ifSet(checkSeccomp);
  context.at("appArmorProfile").ifSet(checkAppArmor);
  context.at("supplementalGroupsPolicy").oneOfIfSet(["Merge", "Strict"]);
  context.at("seLinuxChangePolicy").oneOfIfSet(["Recursive"]);
}
