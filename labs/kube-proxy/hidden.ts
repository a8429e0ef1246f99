import { suite } from "@/lib/grader/harness/api";
import type { Random } from "@reconcile/api";
import {
  node,
  Scene,
  servicePort,
  backend,
  type Backend,
  type Condition,
} from "./behaviours/scene";
import type { Context, Modules } from "./behaviours/student";
import { rulesByAddress } from "./solution/addresses";
import type { NodeInfo, ServicePortInfo } from "./starter/service_info";

const conditions: readonly Condition[] = ["ready", "ready", "not ready", "ending", "ended"];
const loadBalancer = "198.51.100.5";
const packets = ["shop", "client", "node-1"].flatMap((from) => [
  { from, to: "10.96.0.25", port: 80 },
  { from, to: loadBalancer, port: 80 },
  { from, to: "192.168.0.1", port: 30080 },
  { from, to: "127.0.0.1", port: 30080 },
]);

/** Any Service on any node, with endpoints in any condition. */
function draw(random: Random): { port: ServicePortInfo; backends: Backend[]; on: NodeInfo } {
  const maybe = () => random.next() < 0.5;
  const hinted = random.next() < 0.7;
  const backends = Array.from({ length: random.int(0, 4) }, (_, i) =>
    backend(`web-${i + 1}`, `node-${random.int(1, 3)}`, random.pick(conditions), {
      zoneHints: hinted ? [random.pick(["zone-a", "zone-b"])] : [],
    }),
  );
  // Whether someone who is kept out is refused or dropped when no pod is there, no instruction says.
  const served = backends.some(({ endpoint }) => endpoint.ready);
  return {
    port: servicePort({
      nodePort: maybe() ? 30080 : 0,
      loadBalancerIPs: maybe() ? [loadBalancer] : [],
      loadBalancerSourceRanges: maybe() && served ? ["203.0.113.0/28"] : [],
      internalPolicyLocal: maybe(),
      externalPolicyLocal: maybe(),
    }),
    backends,
    on: {
      ...node,
      masqueradeAll: random.next() < 0.2,
      podCIDRs: random.next() < 0.8 ? node.podCIDRs : [],
      localhostNodePorts: maybe(),
    },
  };
}

/** What becomes of every kind of packet, by rules that a function makes. */
function fates(t: Context, drawn: ReturnType<typeof draw>, make: typeof rulesByAddress): string[] {
  const { port, backends, on } = drawn;
  const scene = new Scene(t, backends, { on });
  for (const [address, rules] of make(port, scene.endpoints, on)) scene.rules(address, rules, port);
  return packets.map(
    ({ from, to, port }) => `${from} → ${to}:${port}: ${scene.fate(from, to, port)}`,
  );
}

/** Run on the server only. Titles name behaviours, nothing computed. */
export default suite<Modules>((lab) => {
  lab.group(
    "addresses",
    { en: "Stage 4: what a packet meets", zh: "阶段 4：数据包的转发路径" },
    () => {
      lab.test(
        "hidden.any-service",
        {
          en: "Any Service, whatever its settings and endpoints, treats packets as kube-proxy does",
          zh: "无论 Service 的设置和端点如何，对包的处理都与 kube-proxy 一致",
        },
        (t) =>
          t.seeds(12, (seed) => {
            const drawn = draw(t.sim({ seed }).random);
            const expected = fates(t, drawn, rulesByAddress);
            t.expect(fates(t, drawn, t.student.addresses.rulesByAddress), {
              en: "What becomes of packets",
              zh: "各种包的结果",
            }).toEqual(expected);
          }),
      );
    },
  );
});
