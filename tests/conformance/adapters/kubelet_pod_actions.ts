import type { Pod } from "@/labs/api";
import { computePodActions, podSandboxChanged } from "@/labs/kubelet/solution/actions";
import { ProbeResults, type ProbeResult } from "@/labs/kubelet/solution/probe_results";
import { Fields } from "../fields";
import type { Adapter } from "../types";
import { runtimeStatus } from "./kubelet";

/** What the kubelet does next with a pod, from its manifest and what the runtime reports. */
export const kubeletPodActions: Adapter = async (testCase) => {
  const fields = new Fields(testCase, "case");
  // Restart rules are supported.
  if (fields.has("feature"))
    fields.equal(fields.string("feature"), "ContainerRestartRules", "feature");
  const pod = fields.manifest<Pod>("pod");
  const probes = {
    liveness: new ProbeResults(),
    startup: new ProbeResults(),
    readiness: new ProbeResults(),
  };
  const status = runtimeStatus(fields.object("status"), pod, (container) => {
    for (const type of ["liveness", "startup"] as const) {
      if (container.has(type))
        probes[type].set(container.string("id"), container.string(type) as ProbeResult);
    }
  });
  const expected = fields.object("expected");
  const sandboxId = expected.string("sandboxID");

  if (fields.string("op") === "podActions") {
    const actions = computePodActions(pod, status, probes);
    fields.equal(actions.killPod, expected.boolean("killPod"), "killPod");
    fields.equal(actions.createSandbox, expected.boolean("createSandbox"), "createSandbox");
    fields.equal(actions.sandboxId, sandboxId, "sandboxID");
    fields.equal(actions.attempt, expected.number("attempt"), "attempt");
    for (const list of [
      "initContainersToStart",
      "containersToStart",
      "ephemeralContainersToStart",
    ] as const)
      fields.equal(actions[list], expected.numbers(list), list);
    fields.equal(
      actions.containersToKill.map(({ id }) => id).sort(),
      expected.strings("containersToKill").sort(),
      "containersToKill",
    );
  } else if (fields.string("op") === "sandboxChanged") {
    const change = podSandboxChanged(pod, status);
    fields.equal(change.changed, expected.boolean("changed"), "changed");
    fields.equal(change.attempt, expected.number("attempt"), "attempt");
    // Upstream forgets the id of a sandbox with the wrong network; nobody looks at it then.
    if (sandboxId !== "" || status.sandboxes.length === 0)
      fields.equal(change.sandboxId, sandboxId, "sandboxID");
    if (expected.has("reason")) fields.equal(change.reason, expected.string("reason"), "reason");
  } else fields.unknown("op");
  expected.finish();
  fields.finish();
};
