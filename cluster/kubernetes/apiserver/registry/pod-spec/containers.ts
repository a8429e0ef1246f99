import { isDNS1123Label, isValidPortName } from "@reconcile/api";
import type { Field } from "../validation/field";
import { checkPortNumber } from "../validation/formats";
import { checkEnvFrom, checkEnvVar } from "./env";
import { checkHandlers, probeTypes } from "./probes";
import { checkResources } from "./resources";
import { checkContainerSecurity } from "./security-context";
import type { Container, PodSpec, Volume } from "./types";
import { checkMounts } from "./volumes";

type Volumes = ReadonlyMap<string | undefined, Volume>;

function checkPorts(container: Field<Container>): void {
  const names = new Set<string | undefined>();
  for (const port of container.at("ports").items()) {
    const name = port.at("name");
    if (!name.isEmpty && name.passes(() => name.check(isValidPortName))) name.unique(names);
    if (port.at("containerPort").require()) checkPortNumber(port.at("containerPort"));
    if (port.value?.hostPort) checkPortNumber(port.at("hostPort"));
    port.at("protocol").oneOf(["SCTP", "TCP", "UDP"]);
  }
}

function checkResizePolicy(container: Field<Container>, { restartPolicy }: PodSpec): void {
  const policies = container.at("resizePolicy");
  const seen = new Set<string | undefined>();
  for (const policy of policies.items()) {
    policy.at("resourceName", "").unique(seen);
    const resource = policies.with(policy.value?.resourceName);
    const restart = policies.with(policy.value?.restartPolicy);
    if (resource.require()) resource.oneOf(["cpu", "memory"]);
    if (restart.require()) restart.oneOf(["NotRequired", "RestartContainer"]);
    if (restartPolicy === "Never" && restart.value !== "NotRequired")
      restart.invalid("must be 'NotRequired' when `restartPolicy` is 'Never'");
  }
}

/** What holds for containers of all three lists. */
function checkContainer(container: Field<Container>, spec: PodSpec, volumes: Volumes): void {
  if (container.at("name").require()) container.at("name").check(isDNS1123Label);
  container.at("image").require();
  container.at("terminationMessagePolicy").oneOf(["File", "FallbackToLogsOnError"]);
  checkPorts(container);
  container.at("env").items().forEach(checkEnvVar);
  checkEnvFrom(container.at("envFrom"));
  checkMounts(container, volumes);
  container.at("imagePullPolicy").oneOf(["Always", "IfNotPresent", "Never"]);
  checkResources(
    container.at("resources"),
    spec.resourceClaims?.map(({ name }) => name),
  );
  checkResizePolicy(container, spec);
  // As in the kubelet lab. 1.34 drops this field, except for sidecars.
  container.at("restartPolicy").oneOfIfSet(["Always", "Never", "OnFailure"]);
  container.at("securityContext").ifSet((context) => checkContainerSecurity(context, spec));
}

function checkHostPorts(containers: readonly Field<Container>[]): void {
  const taken = new Set<string | undefined>();
  for (const container of containers) {
    for (const port of container.at("ports").items()) {
      const { hostPort, hostIP = "", protocol } = port.value ?? {};
      if (hostPort) port.child("hostPort", `${protocol}/${hostIP}/${hostPort}`).unique(taken);
    }
  }
}

const notForEphemeral = [
  "ports",
  "resources",
  "resizePolicy",
  "restartPolicy",
  ...probeTypes,
  "lifecycle",
] as const;

export function checkContainers(field: Field<PodSpec>, volumes: Volumes): void {
  const spec = field.value ?? {};
  const { terminationGracePeriodSeconds: gracePeriod = 30 } = spec;
  const names = new Set<string | undefined>();

  field.at("containers").require();
  const containers = field.at("containers").items();
  for (const container of containers) {
    checkContainer(container, spec, volumes);
    container.at("name").unique(names);
    checkHandlers(container, gracePeriod);
  }
  checkHostPorts(containers);

  for (const container of field.at("initContainers").items()) {
    checkContainer(container, spec, volumes);
    if (container.value?.name) container.at("name").unique(names);
    checkHostPorts([container]);
    if (container.value?.restartPolicy === "Always") {
      checkHandlers(container, gracePeriod);
    } else {
      for (const key of ["lifecycle", ...probeTypes] as const) {
        if (container.value?.[key]) {
          container
            .at(key)
            .forbidden("may not be set for init containers without restartPolicy=Always");
        }
      }
    }
  }

  const targets = new Set(names);
  for (const container of field.at("ephemeralContainers").items()) {
    checkContainer(container, spec, volumes);
    container.at("name").unique(names);
    const target = container.at("targetContainerName");
    if (!target.isEmpty && !targets.has(target.value)) target.notFound();
    for (const key of notForEphemeral) {
      if (!container.at(key).isEmpty)
        container.at(key).forbidden("cannot be set for an Ephemeral Container");
    }
  }
}
