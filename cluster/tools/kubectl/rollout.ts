import { isControlledBy } from "@reconcile/api";
import type { ControllerRevision, Deployment, PodTemplateSpec, ReplicaSet } from "@reconcile/api";
import { revisionOf } from "@/labs/rolling-update/solution/objects";
import { equalTemplates } from "@/labs/rolling-update/solution/templates";
import { timestamp } from "@/labs/world/apiserver/timestamp";
import { none } from "@/cluster/basics/printers/format";
import { select } from "@/cluster/basics/printers/jsonpath";
import { integer, type Command, type Commands, type Invocation } from "./command";
import { formatFields } from "./describe/fields";
import { templateFields } from "./describe/pods";
import { forEach } from "./errors";
import { alignColumns } from "./output";
import { rolloutProgress } from "./rollout-status";
import { targets, type Target } from "./targets";
import { poll } from "./waiting";
import { dryRunOf, jsonPatch, patch, report } from "./writes";

/** StatefulSets and DaemonSets also have the fields of a Deployment that are used here, apart from `paused`. */
type Workload = Target<Deployment>;
type Action = (call: Invocation, target: Workload) => Promise<void>;

interface Revision {
  readonly number: number;
  readonly template: PodTemplateSpec;
  readonly cause: string | undefined;
}

const changeCause = "kubernetes.io/change-cause";
const isDeployment = ({ resource }: Workload) => resource.kind === "Deployment";

const status: Action = (call, { path }) => {
  let lastMessage = "";
  return poll(call, async () => {
    const { message, isDone } = rolloutProgress(await call.api.json("GET", path));
    if (message !== lastMessage) call.print((lastMessage = message));
    return isDone || call.flag("watch") === "false";
  });
};

/** Oldest first. A Deployment keeps them in ReplicaSets, and the other kinds in ControllerRevisions. */
async function listRevisions({ api }: Invocation, target: Workload): Promise<Revision[]> {
  const type = isDeployment(target) ? "replicasets" : "controllerrevisions";
  const allRevisions = await api.list<ReplicaSet & Partial<ControllerRevision>>(
    `/apis/apps/v1/namespaces/${target.namespace}/${type}`,
  );
  return allRevisions
    .filter((one) => isControlledBy(one, target.object))
    .map((one) => {
      const [stored] = select(one.data ?? one, ".spec.template") as (PodTemplateSpec & {
        $patch?: string;
      })[];
      const { $patch: _, ...template } = stored ?? {};
      return {
        number: one.revision ?? revisionOf(one),
        template,
        cause: one.metadata?.annotations?.[changeCause],
      };
    })
    .sort((a, b) => a.number - b.number);
}

function findRevision(allRevisions: readonly Revision[], number: number): Revision {
  const found = allRevisions.find((one) => one.number === number);
  if (!found) throw new Error(`unable to find specified revision ${number} in history`);
  return found;
}

const formatTemplate = (call: Invocation, template: PodTemplateSpec): string =>
  formatFields(call, templateFields(call, template));

const history: Action = async (call, target) => {
  const allRevisions = await listRevisions(call, target);
  const number = integer(call.flag("revision") ?? "0");
  if (number > 0) {
    const { template, cause } = allRevisions.find((one) => one.number === number) ?? {};
    if (!template) throw new Error("unable to find the specified revision");
    if (cause && isDeployment(target)) {
      const annotations = { ...template.metadata?.annotations, [changeCause]: cause };
      template.metadata = { ...template.metadata, annotations };
    }
    return call.print(
      `${target.label} with revision #${number}\n${formatTemplate(call, template)}`,
    );
  }
  const rows = allRevisions.map((one) => [String(one.number), one.cause ?? none]);
  call.print(`${target.label}\n${alignColumns([["REVISION", "CHANGE-CAUSE"], ...rows], 2)}`);
};

const undo: Action = async (call, target) => {
  const { spec, metadata } = target.object;
  if (spec?.paused) {
    throw new Error(
      "you cannot rollback a paused deployment; resume it first with 'kubectl rollout resume' and try again",
    );
  }
  const allRevisions = await listRevisions(call, target);
  const number = integer(call.flag("to-revision") ?? "0");
  const wanted = number > 0 ? findRevision(allRevisions, number) : allRevisions.at(-2);
  if (!wanted) {
    throw new Error(
      isDeployment(target)
        ? `no rollout history found for deployment "${target.name}"`
        : "no last revision to roll back to",
    );
  }
  const { template, cause } = wanted;
  const skipped = `skipped rollback (current template already matches revision ${wanted.number})`;
  if (equalTemplates(template, spec?.template)) return report(call, target, skipped);

  const preview = `${isDeployment(target) ? "" : "will roll back to "}${formatTemplate(call, template)}\n`;
  delete template.metadata?.labels?.["pod-template-hash"];
  const isCurrent = equalTemplates(template, spec?.template);
  if (isCurrent && dryRunOf(call) !== "client" && !call.oldBehaviors.undoAlwaysPatches)
    return report(call, target, skipped);

  const annotations = { ...metadata?.annotations, [changeCause]: cause };
  const operations = [
    { op: "replace", path: "/spec/template", value: template },
    ...(isDeployment(target)
      ? [{ op: "add", path: "/metadata/annotations", value: annotations }]
      : []),
  ];
  const patched = await patch(call, target, operations, jsonPatch);
  const outcome = isCurrent ? skipped : "rolled back";
  report(call, patched, dryRunOf(call) === "client" ? preview : outcome);
};

const workloadError = ({ resource, name }: Workload, problem: string) =>
  new Error(`${resource.name}.apps "${name}" ${problem}`);

const setPaused =
  (paused: boolean): Action =>
  async (call, target) => {
    if (!isDeployment(target))
      throw workloadError(target, `${paused ? "pausing" : "resuming"} is not supported`);
    if ((target.object.spec?.paused ?? false) === paused)
      throw workloadError(target, `is ${paused ? "already" : "not"} paused`);
    report(
      call,
      await patch(call, target, { spec: { paused: paused || null } }),
      paused ? "paused" : "resumed",
    );
  };

const restart: Action = async (call, target) => {
  if (target.object.spec?.paused)
    throw workloadError(target, "can't restart paused deployment (run rollout resume first)");
  const annotations = { "kubectl.kubernetes.io/restartedAt": timestamp(call.now()) };
  report(
    call,
    await patch(call, target, { spec: { template: { metadata: { annotations } } } }),
    "restarted",
  );
};

const command = (
  action: Action,
  summary: Command["summary"],
  flags = "field-manager=",
): Command => ({
  summary,
  usage: "deployment|statefulset|daemonset NAME",
  flags: `selector|l= filename|f= ${flags}`,
  // A type without a name means all of its objects.
  defaults: { all: "true" },
  run: async (call) =>
    forEach(await targets<Deployment>(call), async (target) => {
      if (!["Deployment", "StatefulSet", "DaemonSet"].includes(target.resource.kind))
        throw new Error(`${target.resource.name} have no rollouts`);
      await action(call, target);
    }),
});

export const rolloutCommands: Commands = {
  "rollout status": command(
    status,
    { en: "Wait for a rollout to finish", zh: "等待发布完成" },
    "timeout= watch|w",
  ),
  "rollout history": command(
    history,
    { en: "List a workload's revisions", zh: "列出工作负载的历史版本" },
    "revision=",
  ),
  "rollout undo": command(
    undo,
    { en: "Go back to an earlier revision", zh: "回滚到之前的版本" },
    "to-revision= dry-run",
  ),
  "rollout pause": command(setPaused(true), {
    en: "Pause a Deployment's rollout",
    zh: "暂停 Deployment 的发布",
  }),
  "rollout resume": command(setPaused(false), {
    en: "Resume a paused rollout",
    zh: "继续已暂停的发布",
  }),
  "rollout restart": command(restart, {
    en: "Replace all pods, a few at a time",
    zh: "滚动重建所有 Pod",
  }),
};
