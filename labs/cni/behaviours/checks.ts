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
    title: { en: "CHECK notices a changed address", zh: "CHECK 发现地址变了" },
    what: {
      en: "CHECK after an administrator has given the container's eth0 the address 10.244.1.99 instead of 10.244.1.2",
      zh: "有人把容器 eth0 的地址从 10.244.1.2 改成了 10.244.1.99，之后的 CHECK",
    },
    done: (scene) => {
      const { netns } = argsOf("web");
      scene.network().deleteAddress("eth0", "10.244.1.2/24", netns);
      scene.network().addAddress("eth0", "10.244.1.99/24", netns);
    },
  },
  {
    id: "checks.route",
    title: { en: "CHECK notices a missing route", zh: "CHECK 发现路由不见了" },
    what: {
      en: "CHECK after an administrator has deleted the container's default route",
      zh: "有人删掉了容器的默认路由，之后的 CHECK",
    },
    done: (scene) => scene.network().deleteRoute("0.0.0.0/0", argsOf("web").netns),
  },
  {
    id: "checks.bridge",
    title: {
      en: "CHECK notices a cable that is not plugged in",
      zh: "CHECK 发现线缆没有插在网桥上",
    },
    what: {
      en: "CHECK after an administrator has plugged the container's cable into the bridge br9 instead of cni0",
      zh: "有人把容器的线缆从 cni0 拔下，插到了网桥 br9 上，之后的 CHECK",
    },
    done: (scene, { interfaces = [] }) => {
      scene.network().addBridge("br9");
      scene.network().setMaster(interfaces[1]?.name ?? "", "br9");
    },
  },
  {
    id: "checks.reservation",
    title: {
      en: "CHECK notices that the address is not reserved any more",
      zh: "CHECK 发现地址已不再保留",
    },
    what: {
      en: "CHECK after the files of host-local have been deleted. The container still works, but the next one can get its address",
      zh: "host-local 的文件被删除之后的 CHECK。容器还能用，但它的地址可能分给下一个容器",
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
    { en: "CHECK accepts what ADD has created", zh: "ADD 刚做好的网络能通过 CHECK" },
    async (t) => {
      const scene = new Scene(t);
      const result = await added(scene);
      t.expect(await scene.outcome("CHECK web", check(scene, result)), {
        en: "CHECK right after ADD, with the result of ADD as prevResult",
        zh: "ADD 之后马上执行 CHECK，prevResult 就是 ADD 的结果",
      }).toBe("no error");
      scene.network().addRoute("10.96.0.0/12", "10.244.1.1", argsOf("web").netns);
      t.expect(await scene.outcome("CHECK web, with one more route", check(scene, result)), {
        en: "CHECK after another plugin has added a route. Something extra is not an error",
        zh: "别的插件多加了一条路由之后的 CHECK。多出来的东西不算错误",
      }).toBe("no error");
    },
  );

  for (const { id, title, what, done } of damages)
    lab.test(id, title, async (t) => {
      const scene = new Scene(t);
      const result = await added(scene);
      await scene.call("CHECK web", check(scene, result));
      done(scene, result);
      t.expect(await scene.fails("CHECK web, after the damage", check(scene, result)), what).toBe(
        "an error",
      );
    });

  lab.test(
    "checks.status",
    {
      en: "STATUS says whether another container would get an address",
      zh: "STATUS 表明下一个容器是否还有地址可用",
    },
    async (t) => {
      const scene = new Scene(t);
      const config = configOf("n1", [[{ subnet: "10.0.0.0/30" }]]);
      t.expect(await scene.outcome("STATUS", () => scene.bridge().status(config)), {
        en: "STATUS in 10.0.0.0/30, where 10.0.0.2 is free",
        zh: "子网 10.0.0.0/30，10.0.0.2 空闲，这时的 STATUS",
      }).toBe("no error");
      scene.network().addNamespace(argsOf("web").netns);
      await scene.call("ADD web", () => scene.bridge().add(argsOf("web"), config));
      const full = await scene.outcome("STATUS", () => scene.bridge().status(config));
      t.expect(full.split(":")[0], {
        en: "The error of STATUS when 10.0.0.2, the only address, is taken. 50 means: no ADD can be served now",
        zh: "唯一的地址 10.0.0.2 已被占用时，STATUS 的错误。50 表示现在无法执行 ADD",
      }).toBe("CNIError 50");
      t.expect(scene.reserved(), {
        en: "Addresses taken afterwards. STATUS only looks",
        zh: "之后被占用的地址。STATUS 只查看，不改变",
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
          { en: "the cable was deleted", zh: "线缆被删除" },
          (scene, port) => scene.network().deleteLink(port),
          "an error",
        ],
        [
          {
            en: "the bridge was deleted and created again, without the cable",
            zh: "网桥被删除又重建，线缆没有插回去",
          },
          (scene) => {
            scene.network().deleteLink("br0");
            scene.network().addBridge("br0");
          },
          "an error",
        ],
        [
          {
            en: "its addresses were reserved for web/net10 and db/net1 instead",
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
            en: `CHECK of web's interface net1, with IPv4 and IPv6 on the bridge br0, after ${what.en}`,
            zh: `web 的接口 net1 有 IPv4 和 IPv6 地址，连在网桥 br0 上。${what.zh}之后的 CHECK`,
          },
        ).toBe(expected);
      }
    },
  );

  lab.test(
    "checks.status-sets",
    {
      en: "STATUS needs a free address in every set, in any of its ranges",
      zh: "STATUS 要求每一组都有空闲地址，在组内哪个范围都可以",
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
            en: `STATUS for the sets [10.0.0.0/30, 10.0.1.0/30] and [fd00::/126], when ${taken.join(", ")} are taken`,
            zh: `两组范围是 [10.0.0.0/30, 10.0.1.0/30] 和 [fd00::/126]，${taken.join("、")} 已被占用时的 STATUS`,
          },
        ).toBe(expected);
      }
    },
  );
}
