import { getControllerOf, isNotFound, type Event } from "@reconcile/api";
import { compareLastSeen, hasExactTime } from "@/cluster/basics/client/event-time";
import { ageOf, formatRepeats, pairsOf } from "@/cluster/basics/printers/format";
import type { Commands, Invocation } from "../command";
import { warnNothingFound } from "../output";
import { fetchAll, readReferences, type Reference, type Target } from "../targets";
import { describeAnyKind } from "./any-kind";
import { configurationDescribers } from "./configuration";
import { dateText, formatFields, table, unlessBrief, type Describers } from "./fields";
import { networkingDescribers } from "./networking";
import { nodeDescribers } from "./nodes";
import { podDescribers } from "./pods";
import { storageDescribers } from "./storage";
import { workloadDescribers } from "./workloads";

const describers: Describers = {
  ...podDescribers,
  ...nodeDescribers,
  ...workloadDescribers,
  ...networkingDescribers,
  ...storageDescribers,
  ...configurationDescribers,
};

/** The kinds for which kubectl shows a `CreationTimestamp`. */
const datedKinds = ["Deployment", "StatefulSet", "HorizontalPodAutoscaler", "Node"];

function formatEventAge(event: Event, now: number): string {
  const first = event.eventTime ?? event.firstTimestamp;
  const last = event.series?.lastObservedTime ?? event.lastTimestamp ?? first;
  return ageOf(last, now) + formatRepeats(event, now);
}

async function describe(
  call: Invocation,
  { resource, object, name, namespace }: Target,
): Promise<string> {
  const { uid, labels, annotations, creationTimestamp } = object.metadata ?? {};
  const events = await call.api.list<Event>(`/api/v1/namespaces/${namespace || "default"}/events`, {
    fieldSelector: `involvedObject.uid=${uid}`,
  });
  // The legacy recorder's events have no exact times, and keep the server's order.
  if (events.some(hasExactTime)) events.sort(compareLastSeen);
  // A custom resource may have the same kind as a built-in one.
  const isBuiltIn = /^[^.]*$|\.k8s\.io$/.test(resource.group);
  const describer = (isBuiltIn && describers[resource.kind]) || describeAnyKind;
  const owner = getControllerOf(object);
  return formatFields(call, {
    Name: name,
    Namespace: namespace || undefined,
    CreationTimestamp: datedKinds.includes(resource.kind)
      ? unlessBrief(call, dateText(creationTimestamp))
      : undefined,
    Labels: pairsOf(labels),
    Annotations: pairsOf(annotations).filter(
      (pair) => !pair.includes("/last-applied-configuration="),
    ),
    "Controlled By": owner && `${owner.kind}/${owner.name}`,
    ...(await describer(object as never, call)),
    Events: table(
      ["Type", "Reason", "Age", "From", "Message"],
      events.map((event) => [
        event.type,
        event.reason,
        formatEventAge(event, call.now()),
        event.source?.component ?? event.reportingComponent,
        event.message,
      ]),
    ),
  });
}

/** Fetches the object. If none has the name, it returns those whose names start with it. */
async function findByNameOrPrefix(call: Invocation, reference: Reference): Promise<Target[]> {
  try {
    return await fetchAll(call, [reference]);
  } catch (error) {
    const { name: prefix, ...type } = reference;
    if (!prefix || !isNotFound(error)) throw error;
    const found = (await fetchAll(call, [type])).filter(({ name }) => name.startsWith(prefix));
    if (found.length === 0) throw error;
    return found;
  }
}

export const describeCommands: Commands = {
  describe: {
    summary: { en: "Show an object's details and events", zh: "显示对象的详情和相关事件" },
    usage: "TYPE [NAME]",
    flags: "selector|l= filename|f= all-namespaces|A",
    async run(call) {
      const wanted = await readReferences(call);
      const found = (await Promise.all(wanted.map((one) => findByNameOrPrefix(call, one)))).flat();
      for (const [i, target] of found.entries()) {
        const text = await describe(call, target);
        call.onPrinted?.({ object: target.object, text });
        call.print((i > 0 ? "\n\n" : "") + text);
      }
      if (found.length === 0) warnNothingFound(call, wanted[0]?.resource.namespaced);
    },
  },
};
