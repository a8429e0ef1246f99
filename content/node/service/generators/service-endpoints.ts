import { ruleFor } from "@/labs/kube-proxy/solution/netfilter";
import { externalRules } from "@/labs/kube-proxy/solution/policies";
import { servicePortsOf, type EndpointInfo } from "@/labs/kube-proxy/solution/service_info";
import { generator, listed, sentences, shuffled } from "@/lib/contract/generator";
import type { Text } from "@/lib/contract/text";

const states = {
  ready: { serving: true, terminating: false },
  starting: { serving: false, terminating: false },
  draining: { serving: true, terminating: true },
  stopping: { serving: false, terminating: true },
};
const likely = ["ready", "starting", "starting", "draining", "draining", "stopping"] as const;

/** An outside client's destinations under the reference's rules on a node: the pods' names, "reject" or "drop". */
function destination(endpoints: readonly EndpointInfo[], policy: "Cluster" | "Local"): string[] {
  const [port] = servicePortsOf({
    spec: { clusterIP: "10.96.0.25", externalTrafficPolicy: policy, ports: [{ port: 80 }] },
  });
  const rules = externalRules(port!, endpoints, {
    name: "node",
    zone: "",
    addresses: ["192.168.0.1"],
    podCIDRs: ["10.244.0.0/16"],
    masqueradeAll: false,
    nodePortAddresses: [],
    localhostNodePorts: false,
  });
  const { verdict, to } = rules[ruleFor(rules, { source: "203.0.113.9" })]!;
  return to ? to.map(({ ip }) => `web-${ip.split(".").at(-1)}`) : [verdict];
}

function label([first, ...others]: readonly string[]): Text {
  if (first === "reject") return { en: "None: it is refused", zh: "都不会：连接被拒绝" };
  if (first === "drop") return { en: "None: it times out", zh: "都不会：连接超时" };
  return others.length === 0
    ? { en: `Only \`${first}\``, zh: `只有 \`${first}\`` }
    : listed([first, ...others].map((name) => `\`${name}\``));
}

export default generator({
  title: { en: "Which pods get a Service's connections", zh: "哪些 Pod 会收到 Service 的连接" },
  section: "endpoints",
  variants: ["ready", "ready", "fallback", "fallback", "drop", "reject"],
  draw(random, variant) {
    const policy = random.pick(["Cluster", "Local"] as const);
    const entry = random.pick(["node-1", "node-2"]);
    const pods = [1, 2, 3, 4].map((number) => {
      const { serving, terminating } = states[random.pick(likely)];
      const node = number <= 2 ? "node-1" : "node-2";
      return {
        name: `web-${number}`,
        node,
        ip: `10.244.0.${number}`,
        port: 80,
        serving,
        terminating,
        ready: serving && !terminating,
        isLocal: node === entry,
        nodeHints: [],
        zoneHints: [],
      };
    });
    const right = destination(pods, policy);
    const chosen = pods.filter(({ name }) => right.includes(name));
    const isFallback = chosen.some(({ terminating }) => terminating);
    if ((chosen.length === 0 ? right[0] : isFallback ? "fallback" : "ready") !== variant)
      return undefined;
    // The lesson does not say whether `Local` falls back while another node has a ready pod.
    if (isFallback && pods.some(({ ready }) => ready)) return undefined;

    const scope: Text =
      policy === "Local"
        ? {
            en: `With \`Local\`, ${entry} uses only its own pods.`,
            zh: `策略是 \`Local\`，${entry} 只用本节点的 Pod。`,
          }
        : {
            en: "With `Cluster`, pods on all nodes count.",
            zh: "策略是 `Cluster`，所有节点上的 Pod 都算。",
          };
    const rule: Text = {
      ready: { en: "Only the ready ones get traffic.", zh: "其中只有就绪的 Pod 会收到流量。" },
      fallback: {
        en: "None is ready, so traffic goes to terminating pods that still pass their probe.",
        zh: "一个就绪的都没有，所以流量交给正在终止但仍通过探针的 Pod。",
      },
      drop: {
        en: "None of them can serve, but a pod on the other node can, so the packet is dropped.",
        zh: "它们都不能服务，而另一个节点上有能用的 Pod，所以包被丢弃。",
      },
      reject: {
        en: "No pod on any node can serve, so the connection is refused at once.",
        zh: "哪个节点上都没有能服务的 Pod，所以连接立刻被拒绝。",
      },
    }[variant];

    const mistakeIn = (outcome: readonly string[]): Text => {
      const extra = pods.find((one) => outcome.includes(one.name) && !chosen.includes(one));
      if (extra && !extra.serving) {
        return {
          en: `\`${extra.name}\` fails its readiness probe, so it gets no traffic.`,
          zh: `\`${extra.name}\` 没通过就绪探针，收不到流量。`,
        };
      }
      if (extra && policy === "Local" && !extra.isLocal) return scope;
      if (extra) {
        return {
          en: `\`${extra.name}\` is terminating, so it is used only if no pod is ready.`,
          zh: `\`${extra.name}\` 正在终止，没有任何就绪的 Pod 时才会用到它。`,
        };
      }

      const omitted = chosen.find(({ name }) => !outcome.includes(name));
      if (omitted && outcome[0]?.startsWith("web")) {
        return {
          en: `The connection can also go to \`${omitted.name}\` on ${omitted.node}.`,
          zh: `连接也可能转给 ${omitted.node} 上的 \`${omitted.name}\`。`,
        };
      }

      if (chosen[0]) {
        return isFallback
          ? {
              en: `\`${chosen[0].name}\` is terminating, but it can still serve.`,
              zh: `\`${chosen[0].name}\` 虽然正在终止，但仍能服务。`,
            }
          : {
              en: `\`${chosen[0].name}\` is ready, so the node has a pod to send the connection to.`,
              zh: `\`${chosen[0].name}\` 已经就绪，节点可以把连接转给它。`,
            };
      }
      return outcome[0] === "reject"
        ? {
            en: "A node refuses only if no node has a pod that can serve.",
            zh: "所有节点上都没有能服务的 Pod 时，才会拒绝连接。",
          }
        : {
            en: "A node drops the packet only if the policy is `Local`, and all pods that can serve are on other nodes.",
            zh: "只有策略是 `Local`、而能服务的 Pod 都在别的节点上时，节点才会丢包。",
          };
    };

    // The mistakes are to assume the other policy, to ignore deletions, and to ignore probes. Single pods keep the shortest option from being right.
    const mistakes = [
      destination(pods, policy === "Local" ? "Cluster" : "Local"),
      destination(
        pods.map((one) => ({ ...one, ready: one.serving })),
        policy,
      ),
      destination(
        pods.map((one) => ({ ...one, ready: !one.terminating })),
        policy,
      ),
      ...(["Cluster", "Local"] as const).map((assumed) =>
        destination(
          pods.map((one) => ({ ...one, ready: true })),
          assumed,
        ),
      ),
      ...shuffled(random, pods)
        .slice(0, 2)
        .map(({ name }) => [name]),
    ].filter((outcome) => outcome[0]?.startsWith("web") && String(outcome) !== String(right));
    const sets = [
      ...new Set([...(chosen[0] ? [right] : []), ...shuffled(random, mistakes)].map(String)),
    ];
    if (sets.length < 3) return undefined;

    return {
      given: [
        {
          en: `A Service has \`externalTrafficPolicy: ${policy}\`. A client outside the cluster connects to its node port on ${entry}.`,
          zh: `一个 Service 设置了 \`externalTrafficPolicy: ${policy}\`。集群外的客户端连接它在 ${entry} 上的节点端口。`,
        },
        {
          caption: { en: "The Service's pods", zh: "Service 的 Pod" },
          columns: [
            "Pod",
            { en: "Node", zh: "节点" },
            { en: "Readiness probe", zh: "就绪探针" },
            { en: "Terminating", zh: "正在终止" },
          ],
          rows: pods.map(({ name, node, serving, terminating }) => [
            `\`${name}\``,
            node,
            serving ? { en: "passes", zh: "通过" } : { en: "fails", zh: "失败" },
            terminating ? { en: "yes", zh: "是" } : { en: "no", zh: "否" },
          ]),
        },
      ],
      prompt: { en: "Which pods may get the connection?", zh: "哪些 Pod 可能收到这个连接？" },
      answer: String(right),
      options: [...sets.slice(0, 3), "reject", "drop"].map((value) => ({
        value,
        text: label(value.split(",")),
        reason: value === String(right) ? sentences(scope, rule) : mistakeIn(value.split(",")),
      })),
    };
  },
});
