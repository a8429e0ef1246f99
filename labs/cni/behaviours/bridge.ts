import { Scene, argsOf, configOf, dualStack } from "./scene";
import type { Builder } from "./student";

export function bridgeTests(lab: Builder): void {
  lab.test(
    "bridge.interface",
    {
      en: "ADD gives the container an interface with an address",
      zh: "ADD 给容器一个带地址的接口",
    },
    async (t) => {
      const scene = new Scene(t);
      await scene.pod("web");
      const links = scene.network().links(argsOf("web").netns);
      t.expect(
        links.map(({ name, addresses }) => `${name} ${addresses.join(" ")}`),
        {
          en: "`ip address` in the container's namespace after ADD",
          zh: "ADD 之后，在容器的网络命名空间里执行 `ip address`",
        },
      ).toEqual(["eth0 10.244.1.2/24"]);
    },
  );

  lab.test(
    "bridge.neighbours",
    { en: "Two containers on a node reach each other", zh: "同一节点上的两个容器互通" },
    async (t) => {
      const scene = new Scene(t);
      await scene.pod("web");
      const db = await scene.pod("db");
      t.expect(scene.ping("web", db), {
        en: "A packet from web to db. Both cables have to end in the same bridge",
        zh: "从 web 发往 db 的数据包。两条线都要插到同一个网桥上",
      }).toBe("reached");
    },
  );

  lab.test(
    "bridge.way-out",
    { en: "The way out of the container leads through the bridge", zh: "容器经过网桥通向外部" },
    async (t) => {
      const scene = new Scene(t);
      await scene.pod("web");
      t.expect(scene.ping("web", "10.244.1.1"), {
        en: "A packet from web to its gateway, 10.244.1.1. The bridge has to have this address",
        zh: "从 web 发往网关 10.244.1.1 的数据包。网桥必须拥有这个地址",
      }).toBe("reached");
      t.expect(scene.ping("web", "192.168.0.1"), {
        en: "A packet from web to the node's address, 192.168.0.1. For all that is not in 10.244.1.0/24, the container needs a default route",
        zh: "从 web 发往节点地址 192.168.0.1 的数据包。对于 10.244.1.0/24 以外的一切，容器都需要一条默认路由",
      }).toBe("reached");
    },
  );

  lab.test(
    "bridge.result",
    { en: "The result says what ADD has created", zh: "返回结果说明 ADD 创建了什么" },
    async (t) => {
      const scene = new Scene(t);
      const { netns } = argsOf("web");
      scene.network().addNamespace(netns);
      const { cniVersion, interfaces, ips, routes } = await scene.call("ADD web", () =>
        scene.bridge().add(argsOf("web"), configOf()),
      );
      const [, port] = interfaces ?? [];
      const mac = (name = "", where?: string) =>
        scene
          .network()
          .links(where)
          .find((link) => link.name === name)?.mac ?? "";
      t.expect(interfaces, {
        en: "interfaces of the result: the bridge, the node's end of the cable, the container's end. Only the last is in a sandbox",
        zh: "结果的 interfaces：网桥、线缆在节点上的一端、在容器里的一端。只有最后一个在沙箱里",
      }).toEqual([
        { name: "cni0", mac: mac("cni0") },
        { name: port?.name ?? "veth…", mac: mac(port?.name) },
        { name: "eth0", mac: mac("eth0", netns), sandbox: netns },
      ]);
      t.expect(
        { cniVersion, ips, routes },
        {
          en: "The rest of the result. `interface` is an index in `interfaces`",
          zh: "结果的其余部分。`interface` 是在 `interfaces` 里的位置，从 0 数起",
        },
      ).toEqual({
        cniVersion: "1.1.0",
        ips: [{ address: "10.244.1.2/24", gateway: "10.244.1.1", interface: 2 }],
        routes: [{ dst: "0.0.0.0/0", gw: "10.244.1.1" }],
      });
    },
  );

  lab.test(
    "bridge.both-families",
    {
      en: "A container can have an IPv4 and an IPv6 address",
      zh: "容器可以同时有 IPv4 和 IPv6 地址",
    },
    async (t) => {
      const scene = new Scene(t);
      const config = dualStack();
      scene.network().addNamespace(argsOf("web").netns);
      await scene.call("ADD web", () => scene.bridge().add(argsOf("web"), config));
      t.expect([scene.ping("web", "192.168.0.1"), scene.ping("web", "fd00::1")], {
        en: "Packets from web to the node's two addresses, 192.168.0.1 and fd00::1. IPv6's default route is ::/0",
        zh: "从 web 发往节点两个地址 192.168.0.1 和 fd00::1 的数据包。IPv6 的默认路由是 ::/0",
      }).toEqual(["reached", "reached"]);
      scene.network().addNamespace(argsOf("db").netns);
      const { ips, routes } = await scene.call("ADD db", () =>
        scene.bridge().add(argsOf("db"), config),
      );
      t.expect(
        { ips, routes },
        {
          en: "ips and routes of a second container with both families",
          zh: "第二个双栈容器的 ips 和 routes",
        },
      ).toEqual({
        ips: [
          { address: "10.244.1.3/24", gateway: "10.244.1.1", interface: 2 },
          { address: "fd00:10:244:1::3/64", gateway: "fd00:10:244:1::1", interface: 2 },
        ],
        routes: [
          { dst: "0.0.0.0/0", gw: "10.244.1.1" },
          { dst: "::/0", gw: "fd00:10:244:1::1" },
        ],
      });
    },
  );

  lab.test(
    "bridge.config",
    { en: "Names, version and gateway come from the request", zh: "名称、版本和网关都来自请求" },
    async (t) => {
      for (const [bridge, name] of [
        ["br-pods", "br-pods"],
        [undefined, "cni0"],
      ] as const) {
        const scene = new Scene(t);
        const network = scene.network();
        const args = argsOf("web", "net1");
        network.addBridge(`${name}1`);
        network.addNamespace(args.netns);
        const { bridge: _, ...base } = configOf("n1", [
          [{ subnet: "10.244.1.128/25", gateway: "10.244.1.254" }],
        ]);
        const config = { ...base, cniVersion: "1.0.0", ...(bridge && { bridge }) };
        const {
          cniVersion,
          interfaces = [],
          routes,
        } = await scene.call("ADD web", () => scene.bridge().add(args, config));
        const onNode = (link = "") => network.links().find((each) => each.name === link);
        t.expect(
          {
            cniVersion,
            bridge: `${interfaces[0]?.name} ${onNode(name)?.addresses.join()}`,
            pluggedInto: onNode(interfaces[1]?.name)?.master,
            container: `${interfaces[2]?.name} ${network
              .links(args.netns)
              .find((each) => each.name === "net1")
              ?.addresses.join()}`,
            routes,
          },
          {
            en: `ADD of the interface net1, with cniVersion 1.0.0, bridge ${bridge}, the subnet 10.244.1.128/25 and the gateway 10.244.1.254. The node already has an unrelated bridge ${name}1`,
            zh: `为接口 net1 执行 ADD：cniVersion 为 1.0.0，bridge 为 ${bridge}，子网是 10.244.1.128/25，网关是 10.244.1.254。节点上已有一个无关的网桥 ${name}1`,
          },
        ).toEqual({
          cniVersion: "1.0.0",
          bridge: `${name} 10.244.1.254/25`,
          pluggedInto: name,
          container: "net1 10.244.1.129/25",
          routes: [{ dst: "0.0.0.0/0", gw: "10.244.1.254" }],
        });
      }
    },
  );

  lab.test(
    "bridge.existing",
    {
      en: "An existing bridge gets the gateway's address if it lacks it",
      zh: "已有的网桥缺少网关地址时，给它加上",
    },
    async (t) => {
      const scene = new Scene(t);
      scene.network().addBridge("cni0");
      scene.network().addAddress("cni0", "fe80::1/64");
      await scene.pod("web");
      t.expect(scene.ping("web", "10.244.1.1"), {
        en: "A packet from web to its gateway. Before ADD, cni0 existed with only the IPv6 address fe80::1",
        zh: "从 web 发往网关的数据包。ADD 之前 cni0 已经存在，只有 IPv6 地址 fe80::1",
      }).toBe("reached");
    },
  );
}
