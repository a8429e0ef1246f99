// After ValidatePodSpec of pkg/apis/core/validation, in its order.
import { isDNS1123Label, isDNS1123Subdomain, type FieldError } from "@reconcile/api";
import { errorsOf, type Field, type Rule } from "../validation/field";
import { isIP, isQualifiedName } from "../validation/formats";
import { checkAnnotations, checkLabels } from "../validation/object-meta";
import { checkContainers } from "./containers";
import { checkResources } from "./resources";
import { checkAffinity, checkToleration, checkTopologySpread } from "./scheduling";
import { checkPodSecurity } from "./security-context";
import type { PodSpec, PodTemplateSpec } from "./types";
import { checkVolumes } from "./volumes";

const searchLabel = "_?[a-z0-9]([-_a-z0-9]*[a-z0-9])?";
const searchFormat = `${searchLabel}(\\.${searchLabel})*`;
const searchDomain = new RegExp(`^${searchFormat}\\.?$`);

const isSearchDomain: Rule = (text) =>
  searchDomain.test(text)
    ? []
    : [
        `a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '_', '-' or '.', and must start and end with an alphanumeric character (e.g. 'example.com', regex used for validation is '${searchFormat}')`,
      ];

function checkDNSConfig(spec: Field<PodSpec>): void {
  const config = spec.at("dnsConfig");
  const nameservers = config.at("nameservers");
  if (spec.value?.dnsPolicy === "None") {
    if (!config.isSet) return config.required("must provide `dnsConfig` when `dnsPolicy` is None");
    if (!nameservers.require("must provide at least one DNS nameserver when `dnsPolicy` is None"))
      return;
  }
  if (!config.isSet) return;
  if (nameservers.items().length > 3) nameservers.invalid("must not have more than 3 nameservers");
  for (const server of nameservers.items()) server.check(isIP);
  const searches = config.at("searches");
  if (searches.items().length > 32) searches.invalid("must not have more than 32 search paths");
  for (const search of searches.items()) if (search.value !== ".") search.check(isSearchDomain);
  for (const option of config.at("options").items())
    option.at("name", "").require("must not be empty");
}

/** @param isPod false for a template, where the host port may still be missing */
function checkHostNetworkPorts(spec: Field<PodSpec>, isPod: boolean): void {
  for (const container of spec.at("containers").items()) {
    for (const port of container.at("ports").items()) {
      const { hostPort = 0, containerPort = 0 } = port.value ?? {};
      if (hostPort !== containerPort && (isPod || hostPort !== 0)) {
        port
          .at("hostPort")
          .invalid("must match `containerPort` when `hostNetwork` is true", hostPort);
      }
    }
  }
}

function checkResourceClaims(spec: Field<PodSpec>): void {
  const names = new Set<string | undefined>();
  for (const claim of spec.at("resourceClaims").items()) {
    if (claim.at("name").require()) {
      claim.at("name").unique(names);
      claim.at("name").check(isDNS1123Label);
    }
    const sources = [claim.at("resourceClaimName"), claim.at("resourceClaimTemplateName")].filter(
      (one) => one.isSet,
    );
    if (sources.length === 0)
      claim.invalid("must specify one of: `resourceClaimName`, `resourceClaimTemplateName`");
    if (sources.length > 1) {
      claim.invalid(
        "at most one of `resourceClaimName` or `resourceClaimTemplateName` may be specified",
      );
    }
    for (const source of sources) source.check(isDNS1123Subdomain);
  }
}

export function checkPodSpec(spec: Field<PodSpec>, isPod = false): void {
  const volumes = checkVolumes(spec.at("volumes"));
  checkResourceClaims(spec);
  checkContainers(spec, volumes);
  checkResources(spec.at("resources"));
  if (spec.value?.hostNetwork) checkHostNetworkPorts(spec, isPod);
  spec.at("restartPolicy").oneOf(["Always", "OnFailure", "Never"]);
  spec.at("dnsPolicy").oneOf(["ClusterFirstWithHostNet", "ClusterFirst", "Default", "None"]);
  checkLabels(spec.at("nodeSelector"));
  checkPodSecurity(spec.at("securityContext"), spec.value ?? {});
  spec.at("affinity").ifSet(checkAffinity);
  checkDNSConfig(spec);
  for (const gate of spec.at("readinessGates").items())
    gate.at("conditionType").check(isQualifiedName);
  const gates = new Set<string | undefined>();
  for (const gate of spec.at("schedulingGates").items()) {
    gate.at("name", "").check(isQualifiedName);
    gate.at("name", "").unique(gates);
  }
  checkTopologySpread(spec.at("topologySpreadConstraints"));
  spec.at("serviceAccountName").checkUnlessEmpty(isDNS1123Subdomain);
  spec.at("nodeName").checkUnlessEmpty(isDNS1123Subdomain);
  spec.at("activeDeadlineSeconds").ifSet((seconds) => seconds.between(1, 2147483647));
  spec.at("hostname").checkUnlessEmpty(isDNS1123Label);
  spec.at("subdomain").checkUnlessEmpty(isDNS1123Label);
  spec.at("tolerations").items().forEach(checkToleration);
  for (const alias of spec.at("hostAliases").items()) {
    alias.at("ip").check(isIP);
    for (const hostname of alias.at("hostnames").items()) hostname.check(isDNS1123Subdomain);
  }
  spec.at("priorityClassName").checkUnlessEmpty(isDNS1123Subdomain);
  spec.at("runtimeClassName").ifSet((name) => name.check(isDNS1123Subdomain));
  spec.at("preemptionPolicy").ifSet(checkPreemptionPolicy);
  spec
    .at("os")
    .ifSet((os) => os.at("name").require() && os.at("name", "").oneOf(["linux", "windows"]));
}

export function checkPreemptionPolicy(policy: Field<string>): void {
  if (policy.require()) policy.oneOf(["PreemptLowerPriority", "Never"]);
}

export function checkPodTemplate(template: Field<PodTemplateSpec>): void {
  // Upstream leaves `metadata` out of these paths.
  checkLabels(template.at("metadata", "").at("labels"));
  checkAnnotations(template.at("metadata", "").at("annotations"));
  checkPodSpec(template.at("spec"));
  const ephemeral = template.at("spec").at("ephemeralContainers");
  if (!ephemeral.isEmpty) ephemeral.forbidden("ephemeral containers not allowed in pod template");
}

/** Expects a template that has its defaults. */
export const validatePodTemplate = (
  template: PodTemplateSpec | undefined,
  path: string,
): FieldError[] => errorsOf(template, path, checkPodTemplate);
