import { labelSelectorAsSelector, parseCIDR, subnetContains } from "@reconcile/api";
import type {
  IPBlock,
  NetworkPolicy,
  NetworkPolicyPeer,
  NetworkPolicyPort,
  NetworkPolicyRule,
} from "@/labs/network-policy/solution/objects";
import { age, computed, name } from "@/cluster/basics/printers/columns";
import { none } from "@/cluster/basics/printers/format";
import { defineKind } from "../kind";
import { checkLabelSelector } from "../validation/common";
import { validator, type Field } from "../validation/field";
import { checkPortNumber, checkPortNumberOrName } from "../validation/formats";
import { isCIDR } from "../validation/network";

export type { NetworkPolicy };

/** network/firewalls.ts enforces them. */
export const networkPolicies = defineKind<NetworkPolicy>({
  group: "networking.k8s.io",
  kind: "NetworkPolicy",
  resource: "networkpolicies",
  shortNames: ["netpol"],
  watchCache: false,
  applyDefaults(policy) {
    const spec = (policy.spec ??= {});
    const { ingress = [], egress = [] } = spec;
    spec.podSelector ??= {};
    if (!spec.policyTypes?.length)
      spec.policyTypes = egress.length > 0 ? ["Ingress", "Egress"] : ["Ingress"];
    for (const { ports = [] } of [...ingress, ...egress])
      for (const port of ports) port.protocol ??= "TCP";
  },
  validate: validator<NetworkPolicy>((policy) => {
    const spec = policy.at("spec");
    checkLabelSelector(spec.at("podSelector"));
    for (const rule of spec.at("ingress").items()) checkRule(rule, "from");
    for (const rule of spec.at("egress").items()) checkRule(rule, "to");
    const types = spec.at("policyTypes");
    if (types.items().length > 2) types.invalid("may not specify more than two policyTypes");
    else for (const type of types.items()) type.oneOf(["Ingress", "Egress"]);
  }),

  columns: [
    name,
    computed<NetworkPolicy>(
      "Pod-Selector",
      ({ spec }) => labelSelectorAsSelector(spec?.podSelector).toString() || none,
    ),
    age,
  ],
});

function checkRule(rule: Field<NetworkPolicyRule>, peers: "from" | "to"): void {
  rule.at("ports").items().forEach(checkPort);
  rule.at(peers).items().forEach(checkPeer);
}

function checkPort(field: Field<NetworkPolicyPort>): void {
  const { port, endPort } = field.value ?? {};
  const end = field.at("endPort");
  field.at("protocol").oneOf(["TCP", "UDP", "SCTP"]);
  field.at("port").ifSet(checkPortNumberOrName);
  if (endPort === undefined) return;
  if (typeof port !== "number") {
    return end.invalid(
      `may not be specified when \`port\` is ${port ? "non-numeric" : "not specified"}`,
    );
  }
  if (endPort < port) end.invalid("must be greater than or equal to `port`", port);
  checkPortNumber(end);
}

function checkPeer(peer: Field<NetworkPolicyPeer>): void {
  const { podSelector, namespaceSelector, ipBlock } = peer.value ?? {};
  const selector = podSelector ?? namespaceSelector;
  checkLabelSelector(peer.at("podSelector"));
  checkLabelSelector(peer.at("namespaceSelector"));
  peer.at("ipBlock").ifSet(checkIPBlock);
  if (!selector && !ipBlock) peer.required("must specify a peer");
  if (selector && ipBlock) peer.forbidden("may not specify both ipBlock and another peer");
}

function checkIPBlock(block: Field<IPBlock>): void {
  const isValid = (range: Field<string>) => range.passes(() => range.check(isCIDR));
  if (!block.at("cidr").require() || !isValid(block.at("cidr"))) return;
  const { cidr } = block.value!;
  for (const range of block.at("except").items()) {
    if (!isValid(range)) continue;
    const { first, prefixLength } = parseCIDR(range.value!);
    if (!subnetContains(cidr, first) || prefixLength <= parseCIDR(cidr).prefixLength)
      range.invalid("must be a strict subset of `cidr`");
  }
}
