import type { Json } from "@/lib/sim";
import { fieldsOf, type Fields } from "@/lib/ui/trace-viewer/read-json";

/** One rule, in the parts that the picture has words for. */
export interface ShownRule {
  /** Whom it is for: `pods`, `node`, `anybody`, or ranges. */
  readonly from: string;
  readonly except: boolean;
  readonly verdict: string;
  readonly to: readonly string[];
  readonly masquerade: boolean;
  readonly decides: boolean;
}

export interface ShownPod {
  readonly name: string;
  readonly ip: string;
  readonly condition: string;
  /** The packet could have gone there, too. */
  readonly possible: boolean;
  readonly chosen: boolean;
  /** Who seems to have sent the packet. */
  readonly sees: string;
}

/** A packet's way from its sender over a node's rules to a pod. */
export interface ShownWay {
  readonly sender: { readonly name: string; readonly ip: string };
  readonly node: string;
  /** `TCP 10.96.0.25:80`; empty before the first packet. */
  readonly address: string;
  readonly verdict: string;
  /** The packet belonged to a connection that had begun before. */
  readonly known: boolean;
  readonly rules: readonly ShownRule[];
  readonly ending: string;
  readonly pods: ReadonlyMap<string, readonly ShownPod[]>;
}

/** Reads a way from the states of a trace's processes; undefined if there is none. */
export function wayOf(states: ReadonlyMap<string, Json>): ShownWay | undefined {
  const all = [...states].map(([name, state]) => ({ name, state: fieldsOf(state) }));
  const node = all.find(({ state }) => Array.isArray(state.rules));
  if (node === undefined) return undefined;
  const { state } = node;
  const source = text(state.source);
  const sender = all.find(({ state }) => text(state.ip) === source && source !== "");
  const rules = list(state.rules).map(fieldsOf);
  const reachable = new Set(texts(rules[Number(state.rule)]?.to));
  const pods = new Map<string, ShownPod[]>();
  for (const { name, state: pod } of all) {
    const ip = text(pod.ip);
    if (text(pod.condition) === "") continue;
    const isTarget = (endpoint: string) => endpoint.replace(/:\d+$/, "") === ip;
    const chosen = isTarget(text(state.endpoint));
    const shown = {
      name,
      ip,
      condition: text(pod.condition),
      possible: [...reachable].some(isTarget),
      chosen,
      sees: chosen ? text(pod.sees) : "",
    };
    pods.set(text(pod.node), [...(pods.get(text(pod.node)) ?? []), shown]);
  }
  return {
    sender: { name: sender?.name ?? node.name, ip: source },
    node: node.name,
    address: text(state.address),
    verdict: text(state.verdict),
    known: state.known === true,
    rules: rules.map((rule, i) => ruleOf(rule, state, i === state.rule)),
    ending: text((sender?.state ?? state).ending),
    pods,
  };
}

function ruleOf(rule: Fields, node: Fields, decides: boolean): ShownRule {
  const ranges = texts(rule.from ?? rule.notFrom);
  const are = (others: Json | undefined) => ranges.join() === texts(others).join();
  const from = are(node.podCIDRs) ? "pods" : are(node.addresses) ? "node" : ranges.join(", ");
  return {
    from: rule.from === undefined && rule.notFrom === undefined ? "anybody" : from,
    except: rule.notFrom !== undefined,
    verdict: text(rule.verdict),
    to: texts(rule.to),
    masquerade: rule.masquerade === true,
    decides,
  };
}

function list(value: Json | undefined): readonly Json[] {
  return Array.isArray(value) ? (value as readonly Json[]) : [];
}

function texts(value: Json | undefined): string[] {
  return list(value).map(String);
}

function text(value: Json | undefined): string {
  return typeof value === "string" ? value : "";
}
