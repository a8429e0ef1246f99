import { isNotFound, type KubernetesObject, type Status } from "@reconcile/api";
import { pathOf, qualifiedKind } from "./api";
import { parseChoiceFlag, integer, type Commands, type Invocation } from "./command";
import { forEach, whenDoing } from "./errors";
import { sendRaw } from "./raw";
import { namedReferences, selecting, targetOf, type Reference, type Target } from "./targets";
import { untilGone } from "./waiting";
import { dryRunOf, dryRunSuffix } from "./writes";

const cascades = new Map([
  ["background", "Background"],
  ["foreground", "Foreground"],
  ["orphan", "Orphan"],
]);

function optionsOf(call: Invocation): object {
  const isForced = call.has("force");
  const grace = integer(
    call.flag("grace-period") ?? (isForced ? "0" : call.has("now") ? "1" : "-1"),
  );
  if (isForced && grace === 0 && dryRunOf(call) === "none") {
    call.warn(
      "Warning: Immediate deletion does not wait for confirmation that the running resource has been terminated. The resource may continue to run on the cluster indefinitely.",
    );
  }
  return {
    propagationPolicy: parseChoiceFlag(call, "cascade", cascades),
    ...(grace >= 0 && { gracePeriodSeconds: isForced ? grace : Math.max(1, grace) }),
    ...(dryRunOf(call) === "server" && { dryRun: ["All"] }),
  };
}

export async function deleteAll(call: Invocation): Promise<void> {
  const body = optionsOf(call);
  const remaining: Target[] = [];
  async function deleteOne({ resource, namespace, name }: Reference): Promise<void> {
    if (dryRunOf(call) !== "client") {
      const path = pathOf(resource, namespace, name);
      const answer = await call.api.json<KubernetesObject | Status>("DELETE", path, { body });
      if (answer.kind !== "Status") remaining.push(targetOf(resource, answer as KubernetesObject));
    }
    const kind = qualifiedKind(resource);
    const where = resource.namespaced ? ` from ${namespace} namespace` : "";
    call.print(
      call.flag("output") === "name"
        ? `${kind}/${name}`
        : `${kind} "${name}" ${call.has("force") ? "force " : ""}deleted${where}${dryRunSuffix(call)}`,
    );
  }
  const ignoresMissing = ["ignore-not-found", "all", "selector", "field-selector"].some(call.has);
  const named = await namedReferences(call);
  if (call.has("namespace") && call.namespace && named.some(({ resource }) => !resource.namespaced))
    call.warn("Warning: deleting cluster-scoped resources, not scoped to the provided namespace");
  await forEach(named, (one) =>
    deleteOne(one).catch((error: unknown) => {
      if (!ignoresMissing || !isNotFound(error)) whenDoing("deleting", one.source)(error);
    }),
  );
  if (call.flag("wait") !== "false" && dryRunOf(call) === "none")
    for (const target of remaining) await untilGone(call, target);
}

export const deleteCommands: Commands = {
  delete: {
    summary: { en: "Delete objects", zh: "删除对象" },
    usage: "TYPE NAME [--cascade=background|foreground|orphan] [--wait=false]",
    flags: `${selecting} field-selector= all-namespaces|A cascade grace-period= force now wait timeout= ignore-not-found dry-run output|o= raw=`,
    run: (call) => (call.has("raw") ? sendRaw(call, "DELETE") : deleteAll(call)),
  },
};
