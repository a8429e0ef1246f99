import type { Node } from "@reconcile/api";

/** The address of the machine with that number, and the range of its pods' addresses. */
export function addressesOf(number: number): { address: string; podCIDR: string } {
  const high = number >> 8;
  const low = number & 255;
  return { address: `192.168.${high}.${low}`, podCIDR: `10.${128 + high}.${low}.0/24` };
}

export function withAddresses(node: Node, number: number): Node {
  const { address, podCIDR } = addressesOf(number);
  const addresses = [
    { type: "InternalIP", address },
    { type: "Hostname", address: node.metadata?.name ?? "" },
  ];
  return {
    ...node,
    spec: { ...node.spec, podCIDR, podCIDRs: [podCIDR] },
    status: { ...node.status, addresses },
  };
}
