import { hiddenCase } from "@/labs/world/testing/hidden-case";
import { ChainScene, dbnet } from "./behaviours/plugins";
import { nodeOf, through } from "./behaviours/routes";
import { Scene, argsOf, configOf } from "./behaviours/scene";
import type { Builder } from "./behaviours/student";

/** A network that no visible test uses, with room for two containers. */
const lan = {
  ...configOf("n1", [
    [
      {
        subnet: "172.20.8.64/27",
        rangeStart: "172.20.8.70",
        rangeEnd: "172.20.8.71",
        gateway: "172.20.8.94",
      },
    ],
  ]),
  bridge: "lan5",
};

function addToLan(scene: Scene, pod: string) {
  const args = argsOf(pod, "net3");
  scene.network().addNamespace(args.netns);
  return scene.call(`ADD ${pod}`, () => scene.bridge().add(args, lan));
}

/** The visible rules of each stage, with other names and numbers. */
export function hiddenCases(lab: Builder): void {
  hiddenCase(
    lab,
    "ranges",
    {
      en: "Ranges in other subnets get the right defaults and candidates",
      zh: "其他子网的地址范围同样得到正确的默认值和候选地址",
    },
    (t, same) => {
      const { completeRange, candidates } = t.student.ranges;
      const range = completeRange({
        subnet: "172.20.8.64/27",
        rangeStart: "172.20.8.91",
        gateway: "172.20.8.93",
      });
      same(
        [range, completeRange({ subnet: "fd42:7::/125" })],
        [
          {
            subnet: "172.20.8.64/27",
            rangeStart: "172.20.8.91",
            rangeEnd: "172.20.8.94",
            gateway: "172.20.8.93",
          },
          {
            subnet: "fd42:7::/125",
            rangeStart: "fd42:7::1",
            rangeEnd: "fd42:7::7",
            gateway: "fd42:7::1",
          },
        ],
      );

      const [first, second, third, fourth] = candidates([range], "172.20.8.92");
      same(
        [first?.address, second?.address, third?.address, fourth?.address],
        ["172.20.8.94/27", "172.20.8.91/27", "172.20.8.92/27", undefined],
      );
    },
  );

  hiddenCase(
    lab,
    "bridge",
    { en: "add connects containers to another network", zh: "add 能把容器接入另一个网络" },
    async (t, same) => {
      const scene = new Scene(t);
      await addToLan(scene, "cart");
      const { interfaces = [], ips, routes } = await addToLan(scene, "mail");
      same(
        { bridge: interfaces[0]?.name, ifName: interfaces[2]?.name, ips, routes },
        {
          bridge: "lan5",
          ifName: "net3",
          ips: [{ address: "172.20.8.71/27", gateway: "172.20.8.94", interface: 2 }],
          routes: [{ dst: "0.0.0.0/0", gw: "172.20.8.94" }],
        },
      );
      same(scene.ping("mail", "172.20.8.70"), "reached");
    },
  );

  hiddenCase(
    lab,
    "cleanup",
    {
      en: "del and gc release the addresses of other containers",
      zh: "del 和 gc 能释放其他容器的地址",
    },
    async (t, same) => {
      const scene = new Scene(t);
      await addToLan(scene, "cart");
      await addToLan(scene, "mail");
      await scene.call("DEL cart", () => scene.bridge().del(argsOf("cart", "net3"), lan));
      same(
        { reserved: scene.reserved(), links: scene.network().links(argsOf("cart").netns) },
        { reserved: ["172.20.8.71"], links: [] },
      );
      scene.reserve({ "172.20.8.70": "wiki/net3" });
      const valid = [{ containerID: "wiki", ifname: "net3" }];
      await scene.call("GC", () =>
        scene.bridge().gc({ ...lan, "cni.dev/valid-attachments": valid }),
      );
      same(scene.reserved(), ["172.20.8.70"]);
    },
  );

  hiddenCase(
    lab,
    "checks",
    {
      en: "check and status are right on another network",
      zh: "在另一个网络上，check 和 status 依然正确",
    },
    async (t, same) => {
      const scene = new Scene(t);
      const args = argsOf("cart", "net3");
      const prevResult = await addToLan(scene, "cart");
      const ask = async () => ({
        check: await scene.fails("CHECK cart", () =>
          scene.bridge().check(args, { ...lan, prevResult }),
        ),
        status: await scene.fails("STATUS", () => scene.bridge().status(lan)),
      });
      const before = await ask();
      await addToLan(scene, "mail");
      scene.network().deleteRoute("0.0.0.0/0", args.netns);
      same(
        [before, await ask()],
        [
          { check: "no error", status: "no error" },
          { check: "an error", status: "an error" },
        ],
      );
    },
  );

  hiddenCase(
    lab,
    "chain",
    { en: "The runtime runs another chain of plugins", zh: "运行时能执行另一条插件链" },
    async (t, same) => {
      const scene = new ChainScene(t);
      const network = {
        ...dbnet,
        name: "edge",
        plugins: [
          { type: "macvlan", mtu: 1400 },
          { type: "bandwidth", capabilities: { bandwidth: true } },
        ],
      };
      const attachment = {
        ...argsOf("cart", "net3"),
        capabilityArgs: { bandwidth: { egressRate: 800 }, mac: "02:00:00:00:00:07" },
      };

      await scene.call("add cart", () => scene.runtime().add(network, attachment));
      same(
        scene.runs.map(({ config: { prevResult: _, ...request } }) => request),
        [
          { type: "macvlan", mtu: 1400, name: "edge", cniVersion: "1.1.0" },
          {
            type: "bandwidth",
            name: "edge",
            cniVersion: "1.1.0",
            runtimeConfig: { bandwidth: { egressRate: 800 } },
          },
        ],
      );

      await scene.call("check cart", () => scene.runtime().check(network, attachment));
      await scene.call("gc", () => scene.runtime().gc(network, []));
      same(scene.takeResults(), [
        "ADD macvlan ← nothing",
        "ADD bandwidth ← macvlan",
        "CHECK macvlan ← macvlan bandwidth",
        "CHECK bandwidth ← macvlan bandwidth",
        "DEL bandwidth ← macvlan bandwidth",
        "DEL macvlan ← macvlan bandwidth",
        "GC macvlan ← nothing",
        "GC bandwidth ← nothing",
      ]);
    },
  );

  hiddenCase(
    lab,
    "routes",
    {
      en: "syncRoutes follows other nodes in another address range",
      zh: "syncRoutes 能跟随另一个地址范围内的其他节点",
    },
    (t, same) => {
      const scene = new Scene(t);
      const node = (number: number, range: string) =>
        nodeOf(number, { spec: { podCIDR: range, podCIDRs: [range] } });
      scene.network().addRoute("172.20.9.0/25", "192.168.0.40");
      scene.network().addRoute("10.244.2.0/24", "192.168.0.41");
      t.student.node_routes.syncRoutes(scene.network(), ["172.20.0.0/14"], "n1", [
        node(1, "172.20.1.0/25"),
        node(17, "172.22.4.128/25"),
      ]);
      same(through(scene).sort(), [
        "10.244.2.0/24 via 192.168.0.41",
        "172.22.4.128/25 via 192.168.0.17",
      ]);
    },
  );
}
