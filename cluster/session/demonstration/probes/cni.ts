import type * as Bridge from "@/labs/cni/solution/bridge";
import type * as HostLocal from "@/labs/cni/solution/host_local";
import type * as NodeRoutes from "@/labs/cni/solution/node_routes";
import type * as Ranges from "@/labs/cni/solution/ranges";
import { at } from "@/cluster/basics/printers/columns";
import { listNodes, podAddresses } from "../objects";
import { code, codeName, type Probes } from "../probe";
import {
  createForwarder,
  watchCalls,
  watchFirstItem,
  watchInstances,
  watchResults,
} from "../watch";

const nodeRanges = listNodes(at("Range", ".spec.podCIDR"));

export const cni: Probes = {
  "cni/ranges.ts": {
    objects: [podAddresses, nodeRanges],
    attach(file: typeof Ranges, { report }) {
      watchResults(file, "candidates", (candidates) =>
        watchFirstItem(candidates, ({ address, gateway }) =>
          report({
            call: "candidates",
            en: `Proposed ${code(address)}, with the gateway ${code(gateway)}.`,
            zh: `选出了候选地址 ${code(address)}，网关是 ${code(gateway)}。`,
          }),
        ),
      );
    },
  },
  "cni/bridge.ts": {
    objects: [podAddresses],
    attach(file: typeof Bridge, { report }) {
      watchInstances(
        file,
        "Bridge",
        () => {},
        (args) => {
          const network = createForwarder(args[0]);
          args[0] = network;
          watchResults(network, "setMaster", (_, [port, bridge]) =>
            report({
              call: "add",
              en: `Plugged ${code(port)} into the bridge ${code(bridge)}.`,
              zh: `把 ${code(port)} 接到了网桥 ${code(bridge)} 上。`,
            }),
          );
          watchResults(network, "addAddress", (_, [link, address]) =>
            report({
              call: "add",
              en: `Gave ${code(link)} the address ${code(address)}.`,
              zh: `给 ${code(link)} 配置了地址 ${code(address)}。`,
            }),
          );
          watchResults(network, "deleteLink", (_, [link]) =>
            report({
              call: "del",
              en: `Deleted the interface ${code(link)}.`,
              zh: `删除了接口 ${code(link)}。`,
            }),
          );
        },
      );
    },
  },
  "cni/host_local.ts": {
    objects: [podAddresses, nodeRanges],
    attach(file: typeof HostLocal, { report }) {
      watchInstances(
        file,
        "HostLocal",
        () => {},
        (args) => {
          const folder = createForwarder(args[0]);
          args[0] = folder;
          watchResults(folder, "create", (isYes, [name]) =>
            report({
              call: "add",
              isYes,
              en: isYes ? `Reserved ${code(name)}.` : `Found ${code(name)} taken.`,
              zh: isYes ? `占用了 ${code(name)}。` : `发现 ${code(name)} 已被占用。`,
            }),
          );
          watchResults(folder, "remove", (_, [name]) =>
            report({ call: "del", en: `Released ${code(name)}.`, zh: `释放了 ${code(name)}。` }),
          );
        },
      );
    },
  },
  "cni/node_routes.ts": {
    objects: [nodeRanges],
    attach(file: typeof NodeRoutes, { report }) {
      watchCalls(file, "syncRoutes", (args) => {
        const network = createForwarder(args[0]);
        args[0] = network;
        const [, , self, nodes] = args;
        // The cloud controller manager passes no node's name.
        const owner = self
          ? { en: code(self), zh: ` ${code(self)} ` }
          : { en: "the cloud's router", zh: "云路由器" };
        watchResults(network, "addRoute", (_, [range, gateway]) => {
          const node = nodes.find(({ status }) =>
            status?.addresses?.some(({ address }) => address === gateway),
          );
          const target = node ? codeName(node) : code(gateway);
          report({
            call: "syncRoutes",
            en: `On ${owner.en}, routed ${code(range)} to ${target}.`,
            zh: `在${owner.zh}上把 ${code(range)} 路由到了 ${target}。`,
          });
        });
        watchResults(network, "deleteRoute", (_, [range]) =>
          report({
            call: "syncRoutes",
            en: `On ${owner.en}, deleted the route to ${code(range)}.`,
            zh: `在${owner.zh}上删除了通向 ${code(range)} 的路由。`,
          }),
        );
      });
    },
  },
};
