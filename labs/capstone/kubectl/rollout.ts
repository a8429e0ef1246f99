import { isControlledBy, type Deployment, type ReplicaSet } from "@reconcile/api";
import { progressOf, revisionOf, sizeOf } from "@/labs/rolling-update/solution/objects";
import { equalTemplates } from "@/labs/rolling-update/solution/templates";
import { timestamp } from "@/labs/world/apiserver/timestamp";
import { none } from "@/labs/world/printers/format";
import { integer, type Command, type Commands, type Invocation } from "./command";
import { formatFields, templateFields } from "./describe";
import { aligned } from "./output";
import { patch, targets, type Target } from "./targets";
import { poll } from "./waiting";

type Action = (call: Invocation, target: Target<Deployment>) => Promise<void>;

/** What a rollout is still waiting for, if anything (polymorphichelpers/rollout_status.go). */
function pendingOf(deployment: Deployment): string | undefined {
  const {
    observedGeneration = 0,
    replicas = 0,
    updatedReplicas: updated = 0,
    availableReplicas = 0,
  } = deployment.status ?? {};
  const waiting = `Waiting for deployment "${deployment.metadata?.name}" rollout to finish:`;
  if (observedGeneration < (deployment.metadata?.generation ?? 0))
    return "Waiting for deployment spec update to be observed...";
  if (updated < sizeOf(deployment))
    return `${waiting} ${updated} out of ${sizeOf(deployment)} new replicas have been updated...`;
  if (replicas > updated)
    return `${waiting} ${replicas - updated} old replicas are pending termination...`;
  if (availableReplicas < updated)
    return `${waiting} ${availableReplicas} of ${updated} updated replicas are available...`;
  return undefined;
}

const status: Action = (call, { path, name }) => {
  let last = "";
  return poll(call, async () => {
    const deployment = await call.api.json<Deployment>("GET", path);
    const isObserved = deployment.status?.observedGeneration === deployment.metadata?.generation;
    if (isObserved && progressOf(deployment.status)?.reason === "ProgressDeadlineExceeded")
      throw new Error(`deployment "${name}" exceeded its progress deadline`);
    const pending = pendingOf(deployment);
    if (pending !== last)
      call.print((last = pending ?? `deployment "${name}" successfully rolled out`));
    return pending === undefined || call.flag("watch") === "false";
  });
};

async function revisions(
  { api }: Invocation,
  { namespace, object }: Target,
): Promise<ReplicaSet[]> {
  const sets = await api.list<ReplicaSet>(`/apis/apps/v1/namespaces/${namespace}/replicasets`);
  return sets
    .filter((set) => isControlledBy(set, object))
    .sort((a, b) => revisionOf(a) - revisionOf(b));
}

function revision(sets: readonly ReplicaSet[], number: number): ReplicaSet {
  const found = sets.find((set) => revisionOf(set) === number);
  if (!found) throw new Error(`unable to find specified revision ${number} in history`);
  return found;
}

const changeCause = "kubernetes.io/change-cause";

const history: Action = async (call, target) => {
  const sets = await revisions(call, target);
  const number = integer(call.flag("revision") ?? "0");
  if (number > 0)
    return call.print(
      `${target.label} with revision #${number}\n${formatFields(templateFields(revision(sets, number).spec?.template))}`,
    );
  const rows = sets.map((set) => [
    String(revisionOf(set)),
    set.metadata?.annotations?.[changeCause] ?? none,
  ]);
  call.print(`${target.label}\n${aligned([["REVISION", "CHANGE-CAUSE"], ...rows], 2)}`);
};

const undo: Action = async (call, target) => {
  const { spec, metadata } = target.object;
  if (spec?.paused)
    throw new Error(
      "you cannot rollback a paused deployment; resume it first with 'kubectl rollout resume' and try again",
    );
  const sets = await revisions(call, target);
  const number = integer(call.flag("to-revision") ?? "0");
  const set = number > 0 ? revision(sets, number) : sets.at(-2);
  const template = set?.spec?.template;
  if (!set || !template)
    throw new Error(`no rollout history found for deployment "${target.name}"`);
  if (equalTemplates(template, spec?.template))
    return call.print(
      `${target.label} skipped rollback (current template already matches revision ${revisionOf(set)})`,
    );
  delete template.metadata?.labels?.["pod-template-hash"];
  const operations = [
    { op: "replace", path: "/spec/template", value: template },
    {
      op: "add",
      path: "/metadata/annotations",
      value: { ...metadata?.annotations, [changeCause]: set.metadata?.annotations?.[changeCause] },
    },
  ];
  await patch(call, target, operations, "application/json-patch+json");
  call.print(`${target.label} rolled back`);
};

const setPaused =
  (paused: boolean): Action =>
  async (call, target) => {
    if ((target.object.spec?.paused ?? false) === paused)
      throw new Error(`deployments.apps "${target.name}" is ${paused ? "already" : "not"} paused`);
    await patch(call, target, { spec: { paused: paused || null } });
    call.print(`${target.label} ${paused ? "paused" : "resumed"}`);
  };

const restart: Action = async (call, target) => {
  const annotations = { "kubectl.kubernetes.io/restartedAt": timestamp(call.now()) };
  await patch(call, target, { spec: { template: { metadata: { annotations } } } });
  call.print(`${target.label} restarted`);
};

const command = (action: Action, summary: Command["summary"], flags = ""): Command => ({
  summary,
  usage: "deployment/NAME",
  flags: `selector|l= filename|f= ${flags}`,
  async run(call) {
    for (const target of await targets<Deployment>(call)) {
      if (target.resource.kind !== "Deployment")
        throw new Error(`${target.resource.name} have no rollouts`);
      await action(call, target);
    }
  },
});

export const rolloutCommands: Commands = {
  "rollout status": command(
    status,
    { en: "Wait for a rollout to finish", zh: "等待发布完成" },
    "timeout= watch|w",
  ),
  "rollout history": command(
    history,
    { en: "List a Deployment's revisions", zh: "列出 Deployment 的历史版本" },
    "revision=",
  ),
  "rollout undo": command(
    undo,
    { en: "Go back to an earlier revision", zh: "回滚到之前的版本" },
    "to-revision=",
  ),
  "rollout pause": command(setPaused(true), { en: "Pause a rollout", zh: "暂停发布" }),
  "rollout resume": command(setPaused(false), {
    en: "Resume a paused rollout",
    zh: "继续已暂停的发布",
  }),
  "rollout restart": command(restart, {
    en: "Replace all pods, a few at a time",
    zh: "滚动重建所有 Pod",
  }),
};
