/** Assertions on the connections that the student's compiled rules allow. */
import { metaNamespaceKeyFunc, type Pod } from "@reconcile/api";
import type { Text } from "@/lib/contract/text";
import { frozen } from "@/labs/world/testing/given";
import * as fixtures from "../play/fixtures";
import { droppedAt, nodeState, podsState } from "../play/network";
import { addressOf, type NetworkPolicy } from "../starter/objects";
import type { Context } from "./student";

const { namespaces, nodes, outside } = fixtures;

export const everyone = [...fixtures.pods.map(metaNamespaceKeyFunc), "outside"];
export const allBut = (...names: string[]): string[] =>
  everyone.filter((name) => !names.includes(name));

const shown = (policy: NetworkPolicy) =>
  `\`${metaNamespaceKeyFunc(policy)}: ${JSON.stringify(policy.spec).replaceAll('"', "").replace(/[:,]/g, "$& ")}\``;

/** Compiles the policies for both nodes. A port is written as in `TCP/80`. */
export function reach(t: Context, policies: NetworkPolicy[], pods: readonly Pod[] = fixtures.pods) {
  const cluster = frozen({ pods, namespaces, policies });
  const ruleSets = new Map(nodes.map((node) => [node, t.student.compile.compile(node, cluster)]));
  const addresses = new Map(pods.map((pod) => [metaNamespaceKeyFunc(pod), addressOf(pod)]));
  const names = [...addresses.keys(), "outside"];

  function connects(source: string, target: string, on: string): boolean {
    const [protocol = "", port] = on.split("/");
    const from = addresses.get(source) ?? outside;
    const to = addresses.get(target) ?? outside;
    return !droppedAt(ruleSets, { from, to, protocol, port: Number(port) });
  }

  function compare(actual: string[], expected: readonly string[], what: Text): void {
    const wanted = [...expected].sort();
    if (actual.sort().join() === wanted.join()) return;
    const sim = t.sim();
    for (const name of ["apiserver", ...nodes]) sim.spawn(name, () => ({}));
    sim.advanceSync(1);
    sim.state("apiserver", podsState(pods));
    for (const [node, ruleSet] of ruleSets) sim.state(node, nodeState(ruleSet));
    const list = policies.map(shown).join(", ");
    t.expect(actual, {
      en: `${what.en} ${list ? `The policies are ${list}.` : "There is no policy."}`,
      zh: `${what.zh}${list ? `策略是 ${list}。` : "此时没有任何策略。"}`,
    }).toEqual(wanted);
  }

  return {
    ruleSets,
    /** Exactly these others can connect to the pod. */
    expectClients(to: string, expected: readonly string[], on = "TCP/5432"): void {
      const actual = names.filter((from) => from !== to && connects(from, to, on));
      compare(actual, expected, {
        en: `The wrong clients can connect to ${to} on ${on}.`,
        zh: `能通过 ${on} 连接 ${to} 的客户端不对。`,
      });
    },
    /** The pod can connect to exactly these others. */
    expectServers(from: string, expected: readonly string[], on = "TCP/5432"): void {
      const actual = names.filter((to) => from !== to && connects(from, to, on));
      compare(actual, expected, {
        en: `${from} can connect to the wrong servers on ${on}.`,
        zh: `${from} 能通过 ${on} 连接的服务端不对。`,
      });
    },
    /** The ports are separated by spaces. */
    expectPorts(from: string, to: string, open: string, closed: string): void {
      const listOf = (text: string) => text.split(" ").filter(Boolean);
      const tried = listOf(`${open} ${closed}`).sort();
      const actual = tried.filter((on) => connects(from, to, on));
      compare(actual, listOf(open), {
        en: `${from} tried ${tried.join(", ")} on ${to}, and the wrong ports were open.`,
        zh: `${from} 尝试连接 ${to} 的 ${tried.join("、")}，能连通的端口不对。`,
      });
    },
  };
}
