import type { LabelSelector, Random } from "@reconcile/api";
import { comparedCases } from "@/labs/world/testing/hidden-case";
import { suite } from "@/lib/grader/harness/api";
import { frozen } from "@/labs/world/testing/given";
import { survivesChurn } from "./behaviours/simulated";
import { stages } from "./behaviours/stages";
import type { Context, Modules } from "./behaviours/student";
import { app, named, newNamespace, newPod, newPolicy, nodes } from "./play/fixtures";
import { droppedAt } from "./play/network";
import * as reference from "./solution";
import { addressOf, type NetworkPolicyPeer, type NetworkPolicyPort } from "./starter/objects";

const namespaces = frozen([newNamespace("ci", { env: "test" }), newNamespace("ci-2")]);
const pods = frozen([
  newPod("ci/runner", "10.9.1.4", { app: "runner" }, [{ name: "rpc", containerPort: 700 }]),
  newPod("ci/cache", "10.9.2.4", { app: "cache" }, [{ name: "rpc", containerPort: 701 }]),
  newPod("ci-2/runner", "10.9.2.41", { app: "runner" }),
  newPod("ci-2/cache", "10.9.1.41", { app: "cache" }, [
    { name: "rpc", containerPort: 700, protocol: "UDP" },
  ]),
]);
const addresses = [...pods.map(addressOf), "198.51.100.9"];
const selectors: LabelSelector[] = [{}, app("runner"), app("cache")];
const peers: NetworkPolicyPeer[] = [
  ...selectors.map((podSelector) => ({ podSelector })),
  { namespaceSelector: { matchLabels: { env: "test" } } },
  { namespaceSelector: named("ci-2"), podSelector: app("cache") },
  { namespaceSelector: {}, podSelector: app("runner") },
  { namespaceSelector: named("none") },
  { ipBlock: { cidr: "0.0.0.0/0", except: ["10.9.1.0/24"] } },
];
const ports: NetworkPolicyPort[] = [
  { port: 700 },
  { port: 699, endPort: 701 },
  { port: "rpc" },
  { port: "rpc", protocol: "UDP" },
  { protocol: "UDP" },
];

/** @param depth 0 for rules without peers and ports, 1 for peers, and 2 for both */
function randomPolicy(random: Random, name: string, depth: number) {
  const some = <T>(most: number, item: () => T) =>
    Array.from({ length: random.int(0, most) }, item);
  const rules = (field: "from" | "to") =>
    some(depth === 0 ? 1 : 2, () => ({
      [field]: some(depth > 0 ? 2 : 0, () => random.pick(peers)),
      ports: some(depth > 1 ? 2 : 0, () => random.pick(ports)),
    }));
  return newPolicy(`${random.pick(["ci", "ci-2"])}/${name}`, random.pick(selectors), {
    policyTypes: random.pick([["Ingress"], ["Egress"], ["Ingress", "Egress"]]),
    ingress: rules("from"),
    egress: rules("to"),
  });
}

/** The verdicts on all connections, under each of several random pairs of policies. */
const verdicts =
  (depth: number) =>
  ({ compile }: Modules, t: Context) => {
    const { random } = t.sim({ seed: t.seed });
    const tried = [
      { protocol: "TCP", port: 700 },
      { protocol: "TCP", port: 701 },
      { protocol: "UDP", port: 700 },
    ];
    const packets = addresses.flatMap((from) =>
      addresses.flatMap((to) =>
        tried.slice(0, depth > 1 ? 3 : 1).map((on) => ({ from, to, ...on })),
      ),
    );
    return Array.from({ length: 8 }, () => {
      const policies = ["a", "b"].map((name) => randomPolicy(random, name, depth));
      const cluster = frozen({ pods, namespaces, policies });
      const ruleSets = new Map(nodes.map((node) => [node, compile.compile(node, cluster)]));
      return packets.map((packet) => droppedAt(ruleSets, packet) ?? "open").join();
    });
  };

export default suite<Modules>((lab) => {
  const compare = comparedCases<Modules>(lab, reference);
  compare(
    "isolation",
    { en: "Isolation under other policies", zh: "其他策略下的隔离" },
    verdicts(0),
  );
  compare("peers", { en: "Other combinations of peers", zh: "对端的其他组合" }, verdicts(1));
  compare("ports", { en: "Other combinations of ports", zh: "端口的其他组合" }, verdicts(2));

  lab.group("addresses", stages.addresses, () => {
    lab.test(
      "hidden.addresses-random",
      { en: "Another history of reused addresses", zh: "地址重复使用的另一种经过" },
      (t) => survivesChurn(t, t.seed + 101, false),
    );
  });
  lab.group("updates", stages.updates, () => {
    lab.test(
      "hidden.updates-random",
      { en: "Other failed writes and crashes", zh: "其他的写入失败和崩溃" },
      (t) => survivesChurn(t, t.seed + 202, true),
    );
  });
});
