import type { Json, Trace } from "@/lib/sim";
import type { LaneSpan, TraceLens } from "@/lib/ui/trace-viewer/lens";
import { fieldsOf } from "@/lib/ui/trace-viewer/read-json";

/** The result of the pod's latest lookup, and the address that the zone has. */
function spans({ events }: Trace): LaneSpan[] {
  const found: LaneSpan[] = [];
  const nextChange = new Map<string, number>();
  for (const { kind, process, time, detail } of events.toReversed()) {
    if (kind !== "state") continue;
    const { result, web } = fieldsOf(detail);
    const label = result ?? web;
    const to = nextChange.get(process) ?? Infinity;
    nextChange.set(process, time);
    if (typeof label === "string")
      found.unshift({ process, from: time, to, label, tone: /^\d/.test(label) ? "calm" : "warn" });
  }
  return found;
}

function message(sent: Json): string {
  const { question, response } = fieldsOf(sent);
  const { name, type } = fieldsOf(question);
  if (!response) return `${type} ${name}`;
  const { rcode, answers, ttl } = fieldsOf(response);
  const data = Array.isArray(answers) ? answers.map((one) => fieldsOf(one).data).join(" ") : "";
  return `${data || rcode}, TTL ${ttl}`;
}

const lens: TraceLens = {
  spans,
  spansLegend: {
    en: "The pod's lane shows the result of its latest lookup. The lane of coredns shows the real address after a change.",
    zh: "Pod 的泳道标出最近一次查询的结果，coredns 的泳道标出变更之后的真实地址。",
  },
  message,
  translations: { zh: { cache: "缓存", "cache-2": "缓存 2", name: "名字", result: "结果" } },
};
export default lens;
