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
          en: "After ADD, the container's namespace should have an interface eth0 with the allocated address",
          zh: "ADD 之后，容器的网络命名空间里应有接口 eth0，并配有分到的地址",
        },
      ).toEqual(["eth0 10.244.1.2/24"]);
    },
  );

  lab.test(
    "bridge.neighbours",
    { en: "Two containers on a node can reach each other", zh: "同一节点上的两个容器互通" },
    async (t) => {
      const scene = new Scene(t);
      await scene.pod("web");
      const db = await scene.pod("db");
      t.expect(scene.ping("web", db), {
        en: 'A packet from the container "web" should reach the container "db". The node\'s end of each veth pair must be attached to the same bridge',
        zh: "从容器 web 发出的数据包应能到达 db。两个 veth 对在节点上的一端必须接到同一个网桥",
      }).toBe("reached");
    },
  );

  lab.test(
    "bridge.way-out",
    { en: "Traffic leaves the container through the bridge", zh: "容器经过网桥通向外部" },
    async (t) => {
      const scene = new Scene(t);
      await scene.pod("web");
      t.expect(scene.ping("web", "10.244.1.1"), {
        en: 'A packet from the container "web" should reach its gateway, 10.244.1.1. The bridge must have that address',
        zh: "从容器 web 发出的数据包应能到达网关 10.244.1.1。网桥上必须配有这个地址",
      }).toBe("reached");
      t.expect(scene.ping("web", "192.168.0.1"), {
        en: 'A packet from the container "web" should reach the node at 192.168.0.1. The container needs a default route for addresses outside 10.244.1.0/24',
        zh: "从容器 web 发出的数据包应能到达节点地址 192.168.0.1。访问 10.244.1.0/24 以外的地址时，容器需要默认路由",
      }).toBe("reached");
    },
  );

  lab.test(
    "bridge.result",
    { en: "The result describes what ADD created", zh: "返回结果说明 ADD 创建了什么" },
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
        en: "The result's interfaces should be the bridge, the node's end of the veth pair, and the container's end. Only the last one has a sandbox field",
        zh: "结果的 interfaces 应依次是网桥、veth 对在节点上的一端、在容器里的一端。只有最后一个带 sandbox",
      }).toEqual([
        { name: "cni0", mac: mac("cni0") },
        { name: port?.name ?? "veth…", mac: mac(port?.name) },
        { name: "eth0", mac: mac("eth0", netns), sandbox: netns },
      ]);
      t.expect(
        { cniVersion, ips, routes },
        {
          en: "The result has the wrong cniVersion, ips or routes. Note that `interface` is an index into `interfaces`",
          zh: "结果的 cniVersion、ips 或 routes 不正确。注意 `interface` 是 `interfaces` 中的下标，从 0 开始",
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
      t.expect(
        {
          "192.168.0.1": scene.ping("web", "192.168.0.1"),
          "fd00::1": scene.ping("web", "fd00::1"),
        },
        {
          en: 'Packets from the container "web" should reach both of the node\'s addresses. The IPv6 default route is ::/0',
          zh: "从容器 web 发出的数据包应能到达节点的两个地址。IPv6 的默认路由是 ::/0",
        },
      ).toEqual({ "192.168.0.1": "reached", "fd00::1": "reached" });
      scene.network().addNamespace(argsOf("db").netns);
      const { ips, routes } = await scene.call("ADD db", () =>
        scene.bridge().add(argsOf("db"), config),
      );
      t.expect(
        { ips, routes },
        {
          en: "The result for a second dual-stack container should list an address and a default route for each IP family",
          zh: "第二个双栈容器的结果中，每个地址族应各有一个地址和一条默认路由",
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
            en: `ADD should use the request's values: the interface net1, cniVersion 1.0.0, the bridge setting ${bridge}, the subnet 10.244.1.128/25 and the gateway 10.244.1.254. The node also has an unrelated bridge, ${name}1`,
            zh: `ADD 应使用请求中的值：接口 net1，cniVersion 1.0.0，bridge ${bridge}，子网 10.244.1.128/25，网关 10.244.1.254。节点上另有一个无关的网桥 ${name}1`,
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
      en: "ADD gives an existing bridge the gateway's address if the address is missing",
      zh: "已有的网桥缺少网关地址时，给它加上",
    },
    async (t) => {
      const scene = new Scene(t);
      scene.network().addBridge("cni0");
      scene.network().addAddress("cni0", "fe80::1/64");
      await scene.pod("web");
      t.expect(scene.ping("web", "10.244.1.1"), {
        en: "The bridge cni0 already existed, with only the IPv6 address fe80::1. ADD should give it the gateway's address, so that the container can reach its gateway",
        zh: "cni0 原本就存在，但只有 IPv6 地址 fe80::1。ADD 应给它加上网关地址，让 web 能访问网关",
      }).toBe("reached");
    },
  );
}
