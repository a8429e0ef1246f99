/** Finds what led to a component's write, from the versions that it had read. The event that woke its worker is never used, because a work queue merges events. */
import { deepEqual, getControllerOf, type Pod } from "@reconcile/api";
import { isActive } from "@/cluster/basics/objects/pod-state";
import { homeOf } from "@/cluster/live/swappable-parts";
import type { ObjectSnapshot } from "./archive";
import { faultsOn } from "./diagnose/control-plane";
import { gitOpsCauses, explainPrune } from "./diagnose/gitops";
import { memoryShortage } from "./diagnose/memory";
import { leaseRefusal } from "./diagnose/nodes";
import { explainRejectedNodes } from "./diagnose/scheduling";
import { changesBetween, keyOf, valueAt, type Path } from "./fields";
import { marksDeletion } from "@/cluster/live/causes/attribution";
import type { Request, Task, TrackedObject, Version } from "@/cluster/live/causes/facts";
import { latestOf, previousOf } from "@/cluster/live/causes/ledger";
import type { Causes, PendingStep, ExplanationBuilder } from "./explanation-builder";
import { say } from "./words";
import { podsSeen, relevantReads } from "./write-words";

/** Returns the write that began an object's deletion, or else the last one that changed its spec or its data. */
function traceSpecChange(
  builder: ExplanationBuilder,
  { tracked, version, object }: ObjectSnapshot,
): PendingStep | undefined {
  if (object.metadata?.deletionTimestamp) return builder.deletion(tracked);
  return builder.write(
    builder.setter(version, tracked.kind === "ConfigMap" ? ".data" : ".spec"),
    tracked,
  );
}

/** Where an owner's template has a field of the object that is made from it. */
function templatePath(kind: string, path: Path): Path | undefined {
  const [first, second = ""] = path.map(keyOf);
  const isTemplated =
    first === "spec" || (first === "metadata" && /^(labels|annotations)$/.test(second));
  if (kind === "Pod") return isTemplated ? [".spec", ".template", ...path] : undefined;
  if (kind === "Job") return isTemplated ? [".spec", ".jobTemplate", ...path] : undefined;
  return kind === "ReplicaSet" && first === "spec" && /^(template|selector)$/.test(second)
    ? path
    : undefined;
}

export function causesOfField(
  builder: ExplanationBuilder,
  version: Version,
  request: Request,
  path: Path,
): Causes {
  const { tracked } = version;
  if (request.target.subresource === "binding") {
    const reasons = tracked.decision
      ? explainRejectedNodes(builder, tracked, tracked.decision)
      : [];
    return [builder.creation(tracked), ...reasons];
  }
  const subject = builder.read(request.task?.subject);
  if (subject && request.controller === "GitOpsController")
    return gitOpsCauses(builder, version, subject, path);
  const source = version.follows === 0 && subject && templatePath(tracked.kind, path);
  if (!source) return causesOfWrite(builder, version, request);
  const value = builder.value(version, path);
  const original = valueAt(subject.object, source);
  if (deepEqual(value, original) || typeof value === "object") {
    // A StatefulSet may make a pod from an older revision of its template.
    const keepsTemplateValues = changesBetween(original, value).every(
      ({ before }) => before === undefined,
    );
    if (keepsTemplateValues || Array.isArray(value)) return [builder.field(subject, source)];
  }
  const field = path.join("");
  const owner = builder.label(subject.tracked);
  const text = say(
    `This value of \`${field}\` is not in the template of ${owner}. The controller or the API server's admission supplied it.`,
    `\`${field}\` 的这个值不在 ${owner} 的模板里，而是控制器或 API Server 的准入阶段填入的。`,
  );
  return [builder.unknown(text, version.time)];
}

/** The latest task before this one that created or deleted a pod of the same owner. */
function earlierScaling(
  builder: ExplanationBuilder,
  task: Task,
  pods: readonly TrackedObject[],
): Task | undefined {
  return pods
    .flatMap(({ versions }) => versions)
    .flatMap((one) => builder.writer(one)?.task ?? [])
    .filter((one) => one.controller === task.controller && one.revision < task.revision)
    .sort((a, b) => a.revision - b.revision)
    .at(-1);
}

/** A pod was created or deleted because its owner changed, or because the owner gained or lost another pod. */
function causesOfScaling(
  builder: ExplanationBuilder,
  version: Version,
  task: Task,
  owner: ObjectSnapshot,
): Causes {
  const { uid, kind } = owner.tracked;
  const isCreation = version.follows === 0;
  const pods = builder.ledger
    .all()
    .filter((one) => one.kind === "Pod" && one.versions.some(({ text }) => text?.includes(uid)));
  const earlier = earlierScaling(builder, task, pods);

  const isActiveReplica = (one: Version | undefined) => {
    const pod = builder.item<Pod>(one)?.object;
    return pod !== undefined && getControllerOf(pod)?.uid === uid && isActive(pod);
  };

  const sawActive = (one: Task, pod: TrackedObject) =>
    podsSeen(builder, one).some((seen) => seen.tracked === pod && isActiveReplica(seen.version));
  // A change counts if this task had seen it, and the earlier one had not.
  const hadSeen = (one: Task, change: Version) =>
    task.writes.includes(change.revision)
      ? one === task
      : change.revision <= one.revision &&
        sawActive(one, change.tracked) === isActiveReplica(change);

  const changes = pods
    .flatMap(({ versions }) => versions)
    .filter(
      (one) =>
        isActiveReplica(one) !== isCreation && isActiveReplica(previousOf(one)) === isCreation,
    )
    .filter((one) => one.revision < version.revision && !task.isPartial)
    .filter((one) => hadSeen(task, one) && !(earlier && hadSeen(earlier, one)))
    .filter((one) => {
      const { controller, method } = builder.writer(one) ?? {};
      const replacesOwn = isCreation && kind !== "ReplicaSet";
      return controller !== task.controller || method === "PATCH" || replacesOwn;
    });
  const namesakes = changes.filter(({ tracked }) => tracked.name === version.tracked.name);
  const steps = (namesakes.length > 0 ? namesakes : changes.slice(-3)).map((one) =>
    builder.write(one, one.tracked),
  );

  const intent = builder.setter(owner.version, ".spec");
  const hasSpecChanged = !intent || !earlier || intent.revision > (earlier.subject ?? 0);
  const template =
    isCreation && builder.write(builder.setter(owner.version, ".spec.template"), owner.tracked);

  return [
    template,
    (hasSpecChanged || steps.length === 0) && traceSpecChange(builder, owner),
    ...steps,
  ];
}

/** What had changed in the objects that a controller read, since its previous write of the same object. */
function traceChangedReads(
  builder: ExplanationBuilder,
  version: Version,
  request: Request,
): Causes {
  const earlier = version.tracked.versions.findLast(
    (one) =>
      one.revision < version.revision && builder.writer(one)?.controller === request.controller,
  );
  const earlierReads = (earlier && builder.writer(earlier)?.task?.reads) ?? [];
  const reads = relevantReads(builder, request, version).filter(
    (one) => one.tracked !== version.tracked && one.version.revision !== request.task?.subject,
  );
  const changed = reads.filter((one) => !earlierReads.includes(one.version.revision));
  const gone = earlierReads
    .flatMap((one) => builder.read(one)?.tracked ?? [])
    .filter((tracked) => {
      const last = latestOf(tracked);
      const wasNamed = previousOf(version)?.text?.includes(tracked.uid) === true;
      return wasNamed && last.text === undefined && last.revision <= request.revision;
    });
  const versions = [...changed.map((one) => one.version), ...gone.map(latestOf)];
  return versions.slice(-3).map((one) => builder.write(one, one.tracked));
}

/** Finds why the garbage collector deleted or changed an object. */
function causesOfCollection(
  builder: ExplanationBuilder,
  version: Version,
  { revision }: Request,
): Causes {
  const before = builder.item(previousOf(version));
  const deletionStep =
    before?.object.metadata?.deletionTimestamp && builder.deletion(version.tracked);
  if (deletionStep || !before) return [deletionStep || undefined];
  // The references explain something only if a person has set them after the object was created.
  const setter = builder.setter(before.version, ".metadata.ownerReferences");
  const isSetByPerson = setter?.follows && builder.writer(setter)?.origin;
  const owners = (before.object.metadata?.ownerReferences ?? []).map((reference) => {
    const owner = builder.ledger.withUid(reference.uid);
    const ownerAtRequest = builder.at(owner, revision)?.object;
    if (owner) {
      return (
        (!ownerAtRequest || !!ownerAtRequest.metadata?.deletionTimestamp) && builder.deletion(owner)
      );
    }
    const label = builder.label(version.tracked);
    const missing = builder.label(reference);
    const text = say(
      `${label} named ${missing} with uid ${reference.uid} as its owner, and no object had that uid.`,
      `${label} 声明的属主是 uid 为 ${reference.uid} 的 ${missing}，但没有任何对象具有这个 uid。`,
    );
    const because = [builder.field(before, ".metadata.ownerReferences")];
    return builder.action(version.time, undefined, text, {
      tracked: version.tracked,
      because,
      topic: "garbage",
    });
  });
  return [...owners, !!isSetByPerson && builder.field(before, ".metadata.ownerReferences")];
}

function findCausesOfNodeProblem(
  builder: ExplanationBuilder,
  version: Version,
  { time, revision, target }: Request,
): Causes {
  const name = String(builder.value(version, ".spec.nodeName") ?? version.tracked.name);
  if (version.tracked.kind === "Node" && target.subresource === "status") {
    const text = say(
      `The kubelet on ${name} had stopped renewing its lease.`,
      `${name} 上的 kubelet 不再续约。`,
    );
    const faults = faultsOn(builder, [name], time);
    const because = faults.length > 0 ? faults : [leaseRefusal(builder, name, time)];
    return [
      because.some(Boolean)
        ? builder.action(time, undefined, text, { because })
        : builder.unknown(text, time),
    ];
  }
  const node = builder.at(
    builder.ledger.find({ resource: "nodes", namespace: "", name }),
    revision,
  );
  return [node && builder.field(node, ".status.conditions[Ready].status")];
}

function causesOnNode(builder: ExplanationBuilder, version: Version, request: Request): Causes {
  const { tracked } = version;
  const seen = builder.read<Pod>(request.cached) ?? builder.item<Pod>(previousOf(version));
  if (tracked.kind !== "Pod" || !seen) return [];
  if (seen.object.metadata?.deletionTimestamp) return [builder.deletion(tracked)];
  const written = builder.item<Pod>(version);
  const shortage = written && memoryShortage(builder, written);
  if (shortage) return [shortage];
  return [builder.write(builder.setter(seen.version, ".spec.nodeName"), tracked)];
}

function causesInScheduler(
  builder: ExplanationBuilder,
  { tracked }: Version,
  { method }: Request,
): Causes {
  const uid = /^Preempted by pod (\S+)/.exec(
    tracked.notes?.find(({ reason }) => reason === "Preempted")?.message ?? "",
  )?.[1];
  const preemptor = builder.ledger.withUid(uid);
  if (method !== "DELETE") return [tracked.kind === "Pod" && builder.creation(tracked)];
  if (!preemptor) return [];
  const label = builder.label(preemptor);
  const victim = builder.label(tracked);
  const text = say(
    `${label} fitted on no node, and has a higher priority than ${victim}.`,
    `${label} 在任何节点上都放不下，而它的优先级高于 ${victim}。`,
  );
  const creation = builder.creation(preemptor);
  return [
    builder.action(creation.time, undefined, text, {
      tracked: preemptor,
      because: [creation],
      topic: "preemption",
    }),
  ];
}

function causesOfTask(
  builder: ExplanationBuilder,
  version: Version,
  request: Request,
  task: Task,
): Causes {
  const { tracked } = version;
  const subject = builder.read(task.subject);
  if (!subject) return [];
  if (task.controller === "GitOpsController" && request.method === "DELETE")
    return [explainPrune(builder, version, subject)];
  const reads = task.reads.flatMap((one) => builder.read(one) ?? []);
  if (task.controller === "TaintEvictionController") {
    return reads
      .filter((one) => one.tracked.kind === "Node")
      .map((node) => builder.field(node, ".spec.taints"));
  }
  if (task.controller === "HorizontalController" && tracked !== subject.tracked) {
    const isDown =
      Number(builder.value(version, ".spec.replicas")) <
      Number(builder.value(previousOf(version), ".spec.replicas"));
    const hasWindow = isDown && builder.value(subject.version, ".spec.behavior") !== undefined;
    const loadField = ".metadata.annotations[load.reconcile/cpu]";
    const target = reads.find(
      (one) => one.tracked === tracked && builder.value(one.version, loadField),
    );
    return [
      traceSpecChange(builder, subject),
      hasWindow && builder.field(subject, ".spec.behavior.scaleDown"),
      target && builder.field(target, loadField),
    ];
  }
  const isOwner =
    builder.value(subject.version, ".spec.template") !== undefined && tracked !== subject.tracked;
  const before = builder.item(previousOf(version));
  if (isOwner && request.method === "PATCH" && before && !marksDeletion(version))
    return [builder.field(before, ".metadata.labels"), builder.field(subject, ".spec.selector")];
  if (isOwner && tracked.kind === "Pod") return causesOfScaling(builder, version, task, subject);
  if (isOwner && version.follows === 0)
    return [builder.write(builder.setter(subject.version, ".spec.template"), subject.tracked)];
  const isStatusReport = request.target.subresource === "status" || /^Endpoint/.test(tracked.kind);
  return [
    traceSpecChange(builder, subject),
    ...(isStatusReport ? traceChangedReads(builder, version, request) : []),
  ];
}

export function causesOfWrite(
  builder: ExplanationBuilder,
  version: Version,
  request: Request,
): Causes {
  const { controller, task, process } = request;
  const home = homeOf(process);
  // These begin a chain: a node registers, a process takes a lease, the cluster sets itself up.
  if (home === "apiserver" || home === "user" || version.tracked.kind === "Lease") return [];
  if (home === "kubelet" || home === "hollow-nodes") return causesOnNode(builder, version, request);
  const found =
    home === "scheduler"
      ? causesInScheduler(builder, version, request)
      : controller === "GarbageCollectorController"
        ? causesOfCollection(builder, version, request)
        : controller === "NodeLifecycleController"
          ? findCausesOfNodeProblem(builder, version, request)
          : task
            ? causesOfTask(builder, version, request, task)
            : [];
  if (found.some(Boolean)) return found;
  const label = builder.label(version.tracked);
  const text = say(
    `What led to version ${version.revision} of ${label} was not recorded, or has been dropped to save memory.`,
    `导致 ${label} 的版本 ${version.revision} 的原因没有被记录，或者已为节省内存而丢弃。`,
  );
  return [builder.unknown(text, version.time)];
}
