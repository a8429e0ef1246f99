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
import { hiddenCases } from "./hidden-cases";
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

/** The hidden tests. Titles name behaviours, nothing computed. */
export default suite<Modules>((lab) => {
  lab.group(
    "addresses",
    { en: "Stage 4: the Service's addresses", zh: "阶段 4：Service 的各个地址" },
    () => {
      lab.test(
        "hidden.any-service",
        {
          en: "Packets are handled as in the reference solution for random Services and endpoints",
          zh: "对随机生成的 Service 和端点，包的处理与参考实现一致",
        },
        (t) =>
          t.seeds(12, (seed) => {
            const drawn = draw(t.sim({ seed }).random);
            const expected = fates(t, drawn, rulesByAddress);
            t.expect(fates(t, drawn, t.student.addresses.rulesByAddress), {
              en: "Your rules handle some packets differently from the reference solution's",
              zh: "你的规则对部分包的处理与参考实现不一致",
            }).toEqual(expected);
          }),
      );
    },
  );

  hiddenCases(lab);
});
