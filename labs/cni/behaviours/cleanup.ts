import type { CNIPlugin, CNIPluginConfig } from "@reconcile/api";
import { killedAnywhere } from "./life";
import { Scene, argsOf, configOf, dualStack } from "./scene";
import type { Builder } from "./student";

/** What a pod has on its node: its interface, and the address that is reserved. */
function left(scene: Scene, pod: string): string[] {
  const links = scene.network().links(argsOf(pod).netns);
  const ports = scene
    .network()
    .links()
    .filter(({ kind }) => kind === "veth");
  return [
    ...links.map(({ name }) => `interface ${name}`),
    ...ports.map(({ name }) => `port ${name}`),
    ...scene.reserved().map((ip) => `address ${ip}`),
  ];
}

const del = (scene: Scene, pod: string) => () => scene.bridge().del(argsOf(pod), configOf());

const gc = (valid?: readonly string[]): CNIPluginConfig => ({
  ...configOf(),
  ...(valid && {
    "cni.dev/valid-attachments": valid.map((containerID) => ({ containerID, ifname: "eth0" })),
  }),
});

export function cleanupTests(lab: Builder): void {
  lab.test(
    "cleanup.del",
    { en: "DEL takes the interface and the address back", zh: "DEL 收回接口和地址" },
    async (t) => {
      const scene = new Scene(t);
      await scene.pod("web");
      await scene.call("DEL web", del(scene, "web"));
      t.expect(left(scene, "web"), {
        en: "What is left of the container web on the node after DEL",
        zh: "DEL 之后，节点上还留着容器 web 的什么",
      }).toEqual([]);
    },
  );

  lab.test(
    "cleanup.order",
    {
      en: "The address is freed only when nobody uses it any more",
      zh: "没有人使用之后，地址才能释放",
    },
    async (t) => {
      const scene = new Scene(t);
      await scene.pod("web");
      const seen: string[] = [];
      const ipam = {
        del: async () => {
          seen.push(...left(scene, "web").filter((each) => !each.startsWith("address")));
        },
      } as Partial<CNIPlugin> as CNIPlugin;
      const plugin = new (t.afresh().bridge.Bridge)(scene.network(), ipam);
      await scene.call("DEL web", () => plugin.del(argsOf("web"), configOf()));
      t.expect(seen, {
        en: "What the container still had when DEL gave its address back to the IPAM plugin. From then on another container can get the address, and two would answer to it",
        zh: "DEL 把地址还给 IPAM 插件时，容器还有什么。从这时起，地址就可能分给别的容器，于是会有两个容器同时应答",
      }).toEqual([]);
    },
  );

  lab.test(
    "cleanup.gone",
    {
      en: "DEL works when the container is gone, and when it is repeated",
      zh: "容器已经不在，或者重复执行时，DEL 也能成功",
    },
    async (t) => {
      const scene = new Scene(t);
      await scene.pod("web");
      scene.network().deleteNamespace(argsOf("web").netns);
      const outcomes = [
        await scene.outcome("DEL web, whose namespace is gone", del(scene, "web")),
        await scene.outcome("DEL web, again", del(scene, "web")),
      ];
      t.expect(outcomes, {
        en: "DEL twice for a container whose network namespace is gone. If DEL fails, the runtime repeats it again and again, and the pod stays in Terminating",
        zh: "容器的网络命名空间已经不在，执行两次 DEL。如果 DEL 报错，运行时会一直重试，Pod 就停在 Terminating",
      }).toEqual(["no error", "no error"]);
      t.expect(left(scene, "web"), {
        en: "What is left of the container afterwards",
        zh: "之后还留着容器的什么",
      }).toEqual([]);
    },
  );

  lab.test(
    "cleanup.network-card",
    {
      en: "DEL without a namespace leaves the node's own eth0 alone",
      zh: "没有命名空间时，DEL 不碰节点自己的 eth0",
    },
    async (t) => {
      const scene = new Scene(t);
      await scene.pod("web");
      scene.network().deleteNamespace(argsOf("web").netns);
      const { containerID, ifName } = argsOf("web");
      await scene.call("DEL web, without netns", () =>
        scene.bridge().del({ containerID, ifName }, configOf()),
      );
      t.expect(
        scene
          .network()
          .links()
          .map(({ name }) => name),
        {
          en: "The node's interfaces after a DEL without `netns`. Without it, `links()` shows those of the node, and there eth0 is the network card",
          zh: "执行不带 `netns` 的 DEL 之后，节点的接口。不带它时，`links()` 列出的是节点自己的接口，其中的 eth0 是网卡",
        },
      ).toEqual(["eth0", "cni0"]);
      t.expect(scene.reserved(), {
        en: "Addresses still taken",
        zh: "仍被占用的地址",
      }).toEqual([]);
    },
  );

  lab.test(
    "cleanup.failed",
    { en: "A failed ADD leaves nothing behind", zh: "ADD 失败时不留下任何东西" },
    async (t) => {
      const scene = new Scene(t);
      scene.network().addBridge("cni0");
      scene.network().addAddress("cni0", "10.85.0.1/16");
      scene.network().addNamespace(argsOf("web").netns);
      t.expect(await scene.fails("ADD web", () => scene.bridge().add(argsOf("web"), configOf())), {
        en: "ADD on a node whose cni0 still has the address 10.85.0.1/16 of an earlier network. With two networks on one bridge, some containers would be cut off",
        zh: "节点的 cni0 还带着旧网络的地址 10.85.0.1/16 时执行 ADD。一个网桥上有两个网络，就会有容器无法通信",
      }).toBe("an error");
      t.expect(left(scene, "web"), {
        en: "What is left of the container after the ADD that failed",
        zh: "ADD 失败之后，还留着容器的什么",
      }).toEqual([]);
    },
  );

  lab.test(
    "cleanup.twice",
    {
      en: "A second ADD for the same interface changes nothing",
      zh: "对同一个接口再次 ADD，什么也不改变",
    },
    async (t) => {
      const scene = new Scene(t);
      await scene.pod("web");
      const db = await scene.pod("db");
      t.expect(
        await scene.fails("ADD web, again", () => scene.bridge().add(argsOf("web"), configOf())),
        {
          en: "ADD for a container that has its eth0 already. The specification asks for an error",
          zh: "容器已经有 eth0，再执行 ADD。规范要求报错",
        },
      ).toBe("an error");
      t.expect([scene.ping("web", db), ...scene.reserved()], {
        en: "Whether web still reaches db, and the addresses taken. What belongs to the first ADD must not be cleaned up with the second",
        zh: "web 是否还能访问 db，以及被占用的地址。清理第二次 ADD 时，不能动第一次 ADD 的东西",
      }).toEqual(["reached", "10.244.1.2", "10.244.1.3"]);
    },
  );

  lab.test(
    "cleanup.killed",
    { en: "Killed in the middle of ADD: DEL repairs it", zh: "ADD 中途被杀死，DEL 能收拾干净" },
    (t) =>
      killedAnywhere(t, async (life, call) => {
        const scene = new Scene(t);
        scene.network().addNamespace(argsOf("web").netns);
        await scene.outcome(`ADD web, killed at its call ${call}`, () =>
          scene.bridge({ life }).add(argsOf("web"), configOf()),
        );
        await scene.call("DEL web", del(scene, "web"));
        t.expect(left(scene, "web"), {
          en: "The plugin was killed in the middle of ADD, and the runtime called DEL. What is left of the container",
          zh: "插件在 ADD 中途被杀死，运行时随后执行了 DEL。还留着容器的什么",
        }).toEqual([]);
      }),
  );

  lab.test(
    "cleanup.gc",
    { en: "GC frees what belongs to no valid attachment", zh: "GC 释放不属于任何有效连接的地址" },
    async (t) => {
      const scene = new Scene(t);
      for (const pod of ["a", "b", "c"]) await scene.pod(pod);
      // The runtime has lost its records of a and c, and will never call DEL for them.
      for (const pod of ["a", "c"]) scene.network().deleteNamespace(argsOf(pod).netns);
      await scene.call("GC, valid: b", () => scene.bridge().gc(gc(["b"])));
      t.expect(scene.reserved(), {
        en: "Addresses taken after GC with b as the only valid attachment. a had 10.244.1.2, b 10.244.1.3, c 10.244.1.4",
        zh: "只有 b 是有效连接时，GC 之后仍被占用的地址。a 是 10.244.1.2，b 是 10.244.1.3，c 是 10.244.1.4",
      }).toEqual(["10.244.1.3"]);
      await scene.pod("d");
      t.expect(scene.reserved(), {
        en: "Addresses taken after one more ADD. GC must not delete the file last_reserved_ip.0, which says which address was given last",
        zh: "再执行一次 ADD 之后被占用的地址。文件 last_reserved_ip.0 记着上次分到哪里，GC 不能删掉它",
      }).toEqual(["10.244.1.3", "10.244.1.5"]);
    },
  );

  lab.test(
    "cleanup.gc-without-list",
    {
      en: "GC without a list of valid attachments frees nothing",
      zh: "没有有效连接的列表时，GC 什么也不释放",
    },
    async (t) => {
      const scene = new Scene(t);
      await scene.pod("web");
      const outcome = await scene.fails("GC without cni.dev/valid-attachments", () =>
        scene.bridge().gc(gc()),
      );
      t.expect(scene.reserved(), {
        en: "Addresses taken after a GC whose configuration lacks cni.dev/valid-attachments. An empty list says that no container is left; a missing one says nothing",
        zh: "配置里缺少 cni.dev/valid-attachments 时，GC 之后仍被占用的地址。空列表表示没有容器了；缺少列表则什么也没有说明",
      }).toEqual(["10.244.1.2"]);
      t.expect(outcome, {
        en: "The outcome of GC without the list",
        zh: "缺少列表时 GC 的结果",
      }).toBe("an error");
      await scene.call("GC, valid: none", () => scene.bridge().gc(gc([])));
      t.expect(scene.reserved(), {
        en: "Addresses taken after a GC with an empty list",
        zh: "列表为空时，GC 之后仍被占用的地址",
      }).toEqual([]);
    },
  );

  lab.test(
    "cleanup.gc-owners",
    {
      en: "An attachment is valid only with both its container and its interface",
      zh: "容器和接口都对得上，连接才算有效",
    },
    async (t) => {
      const scene = new Scene(t);
      const owners = {
        "10.244.1.2": "web/net1",
        "10.244.1.20": "web/net10",
        "10.244.1.3": "web/eth0",
        "10.244.1.4": "db/eth0",
        "10.244.1.5": "db-2/eth0",
        "10.244.1.6": "b/eth0",
        "10.244.1.7": "web/net",
        "fd00:10:244:1::2": "web/net1",
        "fd00:10:244:1::3": "db/net1",
      };
      scene.reserve(owners);
      const { files } = scene.folder();
      files.set("last_reserved_ip.0", "10.244.1.20").set("last_reserved_ip.1", "fd00:10:244:1::3");
      const valid = [
        { containerID: "web", ifname: "net1" },
        { containerID: "db", ifname: "eth0" },
      ];
      await scene.call("GC", () =>
        scene.bridge().gc({ ...dualStack(), "cni.dev/valid-attachments": valid }),
      );
      t.expect([...files.keys()].sort(), {
        en: `The files after GC with web/net1 and db/eth0 as the valid attachments. The owners were ${JSON.stringify(owners)}`,
        zh: `有效连接是 web/net1 和 db/eth0，GC 之后剩下的文件。原来的所有者是 ${JSON.stringify(owners)}`,
      }).toEqual([
        "10.244.1.2",
        "10.244.1.4",
        "fd00:10:244:1::2",
        "last_reserved_ip.0",
        "last_reserved_ip.1",
      ]);
    },
  );

  lab.test(
    "cleanup.one-interface",
    { en: "DEL touches only the interface that it names", zh: "DEL 只处理指定的那个接口" },
    async (t) => {
      const scene = new Scene(t);
      await scene.pod("web");
      const before = left(scene, "web");
      const second = argsOf("web", "eth01");
      const config = { ...configOf("n1", [[{ subnet: "fd00:10::/120" }]]), bridge: "cni1" };
      await scene.call("ADD web eth01", () => scene.bridge().add(second, config));
      for (const what of ["DEL web eth01", "DEL web eth01, again"]) {
        await scene.call(what, () => scene.bridge().del(second, config));
        t.expect(left(scene, "web"), {
          en: `What web has after ${what}. Its eth0 is another attachment`,
          zh: `${what} 之后 web 还有什么。它的 eth0 是另一个连接`,
        }).toEqual(before);
      }
      scene.network().deleteLink("eth0", second.netns);
      await scene.call("DEL web eth0", del(scene, "web"));
      t.expect(left(scene, "web"), {
        en: "What is left after DEL of an interface that someone had deleted already",
        zh: "接口已经被人删掉，再执行 DEL 之后还留着什么",
      }).toEqual([]);
    },
  );

  lab.test(
    "cleanup.refused",
    {
      en: "ADD fails cleanly without a free address, or on a bridge with a similar one",
      zh: "没有空闲地址，或网桥的地址只是相近时，ADD 失败且不留痕迹",
    },
    async (t) => {
      const full = new Scene(t);
      full.reserve({ "10.0.0.2": "db/eth0" });
      const similar = new Scene(t);
      similar.network().addBridge("cni0");
      for (const address of ["fe80::1/64", "10.244.1.10/24"])
        similar.network().addAddress("cni0", address);
      const cases = [
        [
          full,
          configOf("n1", [[{ subnet: "10.0.0.0/30" }]]),
          ["address 10.0.0.2"],
          { en: "the only address belongs to db", zh: "唯一的地址属于 db" },
        ],
        [
          similar,
          configOf(),
          [],
          {
            en: "cni0 has 10.244.1.10/24, and the gateway is 10.244.1.1",
            zh: "cni0 的地址是 10.244.1.10/24，而网关是 10.244.1.1",
          },
        ],
      ] as const;
      for (const [scene, config, expected, when] of cases) {
        scene.network().addNamespace(argsOf("web").netns);
        const outcome = await scene.fails("ADD web", () =>
          scene.bridge().add(argsOf("web"), config),
        );
        t.expect(
          { outcome, left: left(scene, "web") },
          {
            en: `ADD web, and what is on the node afterwards, when ${when.en}`,
            zh: `${when.zh}时，ADD web 的结果，以及之后节点上的东西`,
          },
        ).toEqual({ outcome: "an error", left: [...expected] });
      }
    },
  );

  lab.test(
    "cleanup.any-failure",
    {
      en: "Whichever call fails, ADD does all or nothing, and DEL doesn't claim success",
      zh: "无论哪个调用失败，ADD 要么全做，要么不做，DEL 也不谎报成功",
    },
    (t) =>
      t.failEachCall(
        async (calls) => {
          const scene = new Scene(t);
          scene.network().addNamespace(argsOf("web").netns);
          const plugin = scene.failingBridge(calls);
          if (
            (await scene.fails("ADD web", () => plugin.add(argsOf("web"), configOf()))) ===
            "an error"
          )
            return t
              .expect(left(scene, "web"), {
                en: "What is left after ADD has failed",
                zh: "ADD 失败之后留下的东西",
              })
              .toEqual([]);
          t.expect(
            { ping: scene.ping("web", "192.168.0.1"), reserved: scene.reserved().length },
            {
              en: "ADD reported success. A packet from web to the node, and the number of addresses taken",
              zh: "ADD 报告成功。从 web 发往节点的数据包，以及被占用的地址个数",
            },
          ).toEqual({ ping: "reached", reserved: 1 });
          if (
            (await scene.fails("DEL web", () => plugin.del(argsOf("web"), configOf()))) ===
            "no error"
          )
            t.expect(left(scene, "web"), {
              en: "What is left after DEL reported success. The runtime repeats only a DEL that fails",
              zh: "DEL 报告成功之后留下的东西。只有报错的 DEL，运行时才会重试",
            }).toEqual([]);
        },
        { perName: 2 },
      ),
  );

  lab.test(
    "cleanup.gc-failure",
    {
      en: "GC frees nothing that is valid, and doesn't hide an error",
      zh: "GC 不释放有效的地址，也不隐瞒错误",
    },
    (t) =>
      t.failEachCall(async (calls) => {
        const scene = new Scene(t);
        scene.reserve({ "10.244.1.2": "a/eth0", "10.244.1.3": "b/eth0" });
        const outcome = await scene.fails("GC, valid: b", () =>
          scene.failingBridge(calls).gc(gc(["b"])),
        );
        const reserved = t.expect(scene.reserved(), {
          en: `Addresses taken after a GC that ended with ${outcome}. Only 10.244.1.3 has a valid owner`,
          zh: `GC 结束（${outcome}）之后被占用的地址。只有 10.244.1.3 的所有者是有效的`,
        });
        if (outcome === "no error") reserved.toEqual(["10.244.1.3"]);
        else reserved.toContain("10.244.1.3");
      }),
  );
}
