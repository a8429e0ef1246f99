import type { CNIResult } from "@reconcile/api";
import type { Text } from "@/lib/contract/text";
import { Scene, argsOf, configOf, dualStack } from "./scene";
import type { Builder } from "./student";

/** What can happen to a container's network while it runs. */
const damages: readonly {
  readonly id: string;
  readonly title: Text;
  readonly what: Text;
  readonly done: (scene: Scene, result: CNIResult) => void;
}[] = [
  {
    id: "checks.address",
    title: { en: "CHECK detects a changed address", zh: "CHECK 发现地址变了" },
    what: {
      en: "The address of the container's eth0 was changed from 10.244.1.2 to 10.244.1.99, so CHECK should fail",
      zh: "容器 eth0 的地址从 10.244.1.2 被改成了 10.244.1.99，CHECK 应报错",
    },
    done: (scene) => {
      const { netns } = argsOf("web");
      scene.network().deleteAddress("eth0", "10.244.1.2/24", netns);
      scene.network().addAddress("eth0", "10.244.1.99/24", netns);
    },
  },
  {
    id: "checks.route",
    title: { en: "CHECK detects a missing route", zh: "CHECK 发现路由不见了" },
    what: {
      en: "The container's default route was deleted, so CHECK should fail",
      zh: "容器的默认路由被删除了，CHECK 应报错",
    },
    done: (scene) => scene.network().deleteRoute("0.0.0.0/0", argsOf("web").netns),
  },
  {
    id: "checks.bridge",
    title: {
      en: "CHECK detects a veth pair that is not attached to the bridge",
      zh: "CHECK 发现 veth 对没有接在网桥上",
    },
    what: {
      en: "The container's veth pair was moved from cni0 to the bridge br9, so CHECK should fail",
      zh: "容器的 veth 对从 cni0 被改接到了网桥 br9，CHECK 应报错",
    },
    done: (scene, { interfaces = [] }) => {
      scene.network().addBridge("br9");
      scene.network().setMaster(interfaces[1]?.name ?? "", "br9");
    },
  },
  {
    id: "checks.reservation",
    title: {
      en: "CHECK detects that the address is no longer reserved",
      zh: "CHECK 发现地址的占用记录已丢失",
    },
    what: {
      en: "The files of host-local were deleted, so CHECK should fail. The container still works, but its address could be given to another container",
      zh: "host-local 的文件被删除了，CHECK 应报错。容器虽然还能用，但它的地址可能被分给别的容器",
    },
    done: (scene) => scene.folder().files.clear(),
  },
];

export function checkTests(lab: Builder): void {
  const added = async (scene: Scene) => {
    scene.network().addNamespace(argsOf("web").netns);
    return scene.call("ADD web", () => scene.bridge().add(argsOf("web"), configOf()));
  };
  const check = (scene: Scene, prevResult: CNIResult) => () =>
    scene.bridge().check(argsOf("web"), { ...configOf(), prevResult });

  lab.test(
    "checks.fine",
    { en: "CHECK passes right after ADD", zh: "ADD 刚做好的网络能通过 CHECK" },
    async (t) => {
      const scene = new Scene(t);
      const result = await added(scene);
      t.expect(await scene.outcome("CHECK web", check(scene, result)), {
        en: "Nothing has changed since ADD, and prevResult is its result, so CHECK should succeed",
        zh: "ADD 之后没有任何改动，prevResult 就是它的结果，CHECK 应当成功",
      }).toBe("no error");
      scene.network().addRoute("10.96.0.0/12", "10.244.1.1", argsOf("web").netns);
      t.expect(await scene.outcome("CHECK web, with one more route", check(scene, result)), {
        en: "Another plugin added a route. That is not an error, so CHECK should succeed",
        zh: "别的插件多加了一条路由。这不算错误，CHECK 应当成功",
      }).toBe("no error");
    },
  );

  for (const { id, title, what, done } of damages) {
    lab.test(id, title, async (t) => {
      const scene = new Scene(t);
      const result = await added(scene);
      await scene.call("CHECK web", check(scene, result));
      done(scene, result);
      t.expect(await scene.fails("CHECK web, after the damage", check(scene, result)), what).toBe(
        "an error",
      );
    });
  }

  lab.test(
    "checks.status",
    {
      en: "STATUS reports whether an address is available for another container",
      zh: "STATUS 表明下一个容器是否还有地址可用",
    },
    async (t) => {
      const scene = new Scene(t);
      const config = configOf("n1", [[{ subnet: "10.0.0.0/30" }]]);
      t.expect(await scene.outcome("STATUS", () => scene.bridge().status(config)), {
        en: "10.0.0.2 is still free in 10.0.0.0/30, so STATUS should succeed",
        zh: "子网 10.0.0.0/30 中的 10.0.0.2 还空闲，STATUS 应当成功",
      }).toBe("no error");
      t.expect(scene.reserved(), {
        en: "STATUS should only look for a free address, and not reserve it. Reserved addresses",
        zh: "STATUS 只应查看有没有空闲地址，不应占用它。当前被占用的地址",
      }).toEqual([]);
      scene.network().addNamespace(argsOf("web").netns);
      await scene.call("ADD web", () => scene.bridge().add(argsOf("web"), config));
      const full = await scene.outcome("STATUS", () => scene.bridge().status(config));
      t.expect(full.split(":")[0], {
        en: "The only address, 10.0.0.2, is reserved. STATUS should fail with code 50, which means that the plugin cannot serve an ADD",
        zh: "唯一的地址 10.0.0.2 已被占用。STATUS 应以错误码 50 报错，表示现在无法执行 ADD",
      }).toBe("CNIError 50");
      t.expect(scene.reserved(), {
        en: "STATUS should not reserve or release any address. Reserved addresses",
        zh: "STATUS 不应占用或释放任何地址。当前被占用的地址",
      }).toEqual(["10.0.0.2"]);
    },
  );

  lab.test(
    "checks.exact",
    {
      en: "CHECK compares every address and route exactly",
      zh: "CHECK 逐一精确比较每个地址和每条路由",
    },
    async (t) => {
      const args = argsOf("web", "net1");
      const { netns } = args;
      const config = { ...dualStack(), bridge: "br0" };

      const replaceAddress = (address: string) => (scene: Scene) => {
        scene.network().deleteAddress("net1", "10.244.1.2/24", netns);
        scene.network().addAddress("net1", address, netns);
      };
      const replaceRoute = (dst: string, gw: string) => (scene: Scene) => {
        scene.network().deleteRoute("0.0.0.0/0", netns);
        scene.network().addRoute(dst, gw, netns);
      };

      const cases: [
        what: Text,
        change: (scene: Scene, port: string) => void,
        outcome: "an error" | "no error",
      ][] = [
        [
          { en: "another plugin added an address", zh: "别的插件多加了一个地址" },
          (scene) => scene.network().addAddress("net1", "10.9.0.2/24", netns),
          "no error",
        ],
        [
          { en: "10.244.1.2/24 became 10.244.1.20/24", zh: "10.244.1.2/24 变成了 10.244.1.20/24" },
          replaceAddress("10.244.1.20/24"),
          "an error",
        ],
        [
          { en: "10.244.1.2/24 became 10.244.1.2/16", zh: "10.244.1.2/24 变成了 10.244.1.2/16" },
          replaceAddress("10.244.1.2/16"),
          "an error",
        ],
        [
          { en: "the IPv6 address was deleted", zh: "IPv6 地址被删除" },
          (scene) => scene.network().deleteAddress("net1", "fd00:10:244:1::2/64", netns),
          "an error",
        ],
        [
          { en: "the IPv6 default route was deleted", zh: "IPv6 默认路由被删除" },
          (scene) => scene.network().deleteRoute("::/0", netns),
          "an error",
        ],
        [
          {
            en: "the default route's gateway became 10.244.1.10",
            zh: "默认路由的网关变成了 10.244.1.10",
          },
          replaceRoute("0.0.0.0/0", "10.244.1.10"),
          "an error",
        ],
        [
          {
            en: "the default route became a route to 10.0.0.0/8",
            zh: "默认路由变成了通向 10.0.0.0/8 的路由",
          },
          replaceRoute("10.0.0.0/8", "10.244.1.1"),
          "an error",
        ],
        [
          { en: "the veth pair was deleted", zh: "veth 对被删除" },
          (scene, port) => scene.network().deleteLink(port),
          "an error",
        ],
        [
          {
            en: "the bridge was recreated without the veth pair",
            zh: "网桥被删除又重建，veth 对没有接回去",
          },
          (scene) => {
            scene.network().deleteLink("br0");
            scene.network().addBridge("br0");
          },
          "an error",
        ],
        [
          {
            en: "the interface's addresses were reserved for web/net10 and db/net1 instead",
            zh: "它的地址被改为保留给 web/net10 和 db/net1",
          },
          (scene) => scene.reserve({ "10.244.1.2": "web/net10", "fd00:10:244:1::2": "db/net1" }),
          "an error",
        ],
      ];

      for (const [what, change, expected] of cases) {
        const scene = new Scene(t);
        scene.network().addNamespace(netns);
        const prevResult = await scene.call("ADD web", () => scene.bridge().add(args, config));
        change(scene, prevResult.interfaces?.[1]?.name ?? "");
        t.expect(
          await scene.fails("CHECK web", () =>
            scene.bridge().check(args, { ...config, prevResult }),
          ),
          {
            en: `The interface net1 of the container "web" has IPv4 and IPv6 addresses, on the bridge br0. CHECK gave the wrong result after ${what.en}`,
            zh: `容器 web 的接口 net1 有 IPv4 和 IPv6 地址，连在网桥 br0 上。${what.zh}之后，CHECK 的结果不正确`,
          },
        ).toBe(expected);
      }
    },
  );

  lab.test(
    "checks.status-sets",
    {
      en: "STATUS requires every range set to have a free address in at least one of its ranges",
      zh: "STATUS 要求每组范围中至少有一个空闲地址",
    },
    async (t) => {
      const config = configOf("n1", [
        [{ subnet: "10.0.0.0/30" }, { subnet: "10.0.1.0/30" }],
        [{ subnet: "fd00::/126" }],
      ]);
      for (const [taken, expected] of [
        [["10.0.0.2", "10.0.1.20", "fd00::3"], "no error"],
        [["10.0.1.2", "fd00::2"], "no error"],
        [["10.0.0.2", "10.0.1.2"], "CNIError 50"],
        [["fd00::2", "fd00::3"], "CNIError 50"],
      ] as const) {
        const scene = new Scene(t);
        scene.reserve(Object.fromEntries(taken.map((ip, i) => [ip, `pod-${i}/eth0`])));
        scene.folder().files.set("last_reserved_ip.0", "10.0.1.2");
        t.expect(
          (await scene.outcome("STATUS", () => scene.bridge().status(config))).split(":")[0],
          {
            en: `STATUS should succeed only if each range set has a free address. The sets are [10.0.0.0/30, 10.0.1.0/30] and [fd00::/126], and these addresses are reserved: ${taken.join(", ")}`,
            zh: `只有每组范围都有空闲地址时，STATUS 才应成功。两组范围是 [10.0.0.0/30, 10.0.1.0/30] 和 [fd00::/126]，已占用的地址是 ${taken.join("、")}`,
          },
        ).toBe(expected);
      }
    },
  );
}
