/** `ip route` and `calicoctl node status`, which show the routes of a machine and where it learned them. */
import { addressOf } from "@/cluster/live/machines/layout";
import { parseSelector } from "@/cluster/kubernetes/network/bgp/selector";
import { internalIpOf, sessionsOf } from "@/cluster/kubernetes/network/bgp/topology";
import { machineCIDR, routerAddress } from "@/cluster/kubernetes/network/cloud";
import { printLines, type MachineCommand, type Remote } from "./machine-command";

export function routeLines({ live, machine }: Remote): string[] {
  const node = live.cluster.machines.get(machine);
  if (node) live.network.bgp.syncRoutes(node);
  const learned = (node?.network.routes() ?? []).flatMap(({ dst, gw, dev }) => {
    if (dst === machineCIDR || dst === "0.0.0.0/0") return [];
    return gw
      ? `${dst} via ${gw} dev ${dev} proto bird`
      : `${dst} dev ${dev} proto kernel scope link`;
  });
  return [
    `default via ${routerAddress} dev eth0`,
    ...learned.sort(),
    `${machineCIDR} dev eth0 proto kernel scope link src ${addressOf(live.cluster, machine)}`,
  ];
}

function boxed(rows: readonly (readonly string[])[]): string[] {
  const widths = rows[0]!.map((_, i) => Math.max(...rows.map((row) => row[i]!.length)));
  const rule = `+${widths.map((width) => "-".repeat(width + 2)).join("+")}+`;
  const [head, ...body] = rows.map(
    (row) => `| ${row.map((cell, i) => cell.padEnd(widths[i]!)).join(" | ")} |`,
  );
  return [rule, head!, rule, ...body, rule];
}

export const calicoctl: MachineCommand = (call, { live, machine, sh }) => {
  if (call.args.join(" ") !== "node status") {
    throw new sh.NotSimulated(
      `calicoctl ${call.args.join(" ")} (use calicoctl node status, or kubectl for Calico's objects)`,
    );
  }
  const { bgp } = live.network;
  const objects = bgp.objects();
  const self = objects?.nodes.find(({ metadata }) => metadata?.name === machine);
  if (!objects || !self) {
    printLines(call, ["Calico process is not running."]);
    return 1;
  }
  for (const { metadata, spec } of objects.peers) {
    for (const text of [spec?.nodeSelector, spec?.peerSelector]) {
      if (text && !parseSelector(text))
        call.stderr(`Warning: BGPPeer ${metadata?.name} has an invalid selector: ${text}\n`);
    }
  }
  const rows = [...sessionsOf(objects).get(self)!].map(([peer, type]) => [
    internalIpOf(peer) ?? "",
    type,
    ...(bgp.isUp(peer) ? ["up", "Established"] : ["start", "Connect"]),
  ]);
  printLines(call, [
    "Calico process is running.",
    "",
    "IPv4 BGP status",
    ...(rows.length > 0
      ? boxed([["PEER ADDRESS", "PEER TYPE", "STATE", "INFO"], ...rows])
      : ["No IPv4 peers found."]),
  ]);
  return 0;
};
