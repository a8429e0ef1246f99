import type { CNIPluginConfig } from "@reconcile/api";
import { wrapped } from "@/labs/world/wrapped";
import { frozen } from "@/labs/world/testing/given";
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
    { en: "DEL deletes the interface and releases the address", zh: "DEL 删除接口并释放地址" },
    async (t) => {
      const scene = new Scene(t);
      await scene.pod("web");
      await scene.call("DEL web", del(scene, "web"));
      t.expect(left(scene, "web"), {
        en: 'After DEL, the container "web" should have no interface or reserved address. Resources left on the node',
        zh: "DEL 之后，容器 web 的接口和地址都应清理干净。节点上的残留",
      }).toEqual([]);
    },
  );

  lab.test(
    "cleanup.order",
    {
      en: "The address is released only after the interface is deleted",
      zh: "先删除接口，再释放地址",
    },
    async (t) => {
      const scene = new Scene(t);
      await scene.pod("web");
      const seen: string[] = [];
      const ipam = wrapped(scene.ipam(), (call, _args, run) => {
        if (call === "del")
          seen.push(...left(scene, "web").filter((each) => !each.startsWith("address")));
        return run();
      });
      const plugin = new (t.afresh().bridge.Bridge)(scene.network(), ipam);
      await scene.call("DEL web", () => plugin.del(argsOf("web"), configOf()));
      t.expect(seen, {
        en: "DEL released the address while the container still had its interface. Another container could then get the same address. Resources still present at that moment",
        zh: "DEL 释放地址时，容器的接口还在，别的容器可能因此分到同一个地址。当时仍存在的资源",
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
        en: "The container's network namespace is gone, and DEL is called twice. Both calls should succeed, or the runtime retries forever and the pod stays in Terminating",
        zh: "容器的网络命名空间已不存在，此时执行两次 DEL。两次都应成功，否则运行时会一直重试，Pod 将卡在 Terminating",
      }).toEqual(["no error", "no error"]);
      t.expect(left(scene, "web"), {
        en: "DEL should release the address even if the namespace is gone. Resources left on the node",
        zh: "即使命名空间已不存在，DEL 也应释放地址。节点上的残留",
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
          en: "DEL without `netns` should not delete any of the node's interfaces. Without a namespace, `links()` lists the node's own interfaces, and its eth0 is the network card",
          zh: "不带 `netns` 的 DEL 不应删除节点的任何接口。不指定命名空间时，`links()` 列出的是节点自己的接口，其中的 eth0 是网卡",
        },
      ).toEqual(["eth0", "cni0"]);
      t.expect(scene.reserved(), {
        en: "DEL without `netns` should still release the address. Reserved addresses",
        zh: "不带 `netns` 的 DEL 也应释放地址。仍被占用的地址",
      }).toEqual([]);
    },
  );

  lab.test(
    "cleanup.failed",
    { en: "A failed ADD leaves nothing behind", zh: "ADD 失败时不留残余" },
    async (t) => {
      const scene = new Scene(t);
      scene.network().addBridge("cni0");
      scene.network().addAddress("cni0", "10.85.0.1/16");
      scene.network().addNamespace(argsOf("web").netns);
      t.expect(await scene.fails("ADD web", () => scene.bridge().add(argsOf("web"), configOf())), {
        en: "The bridge cni0 still has the address 10.85.0.1/16 from an earlier network, so ADD should fail. Two subnets on one bridge would cut some containers off",
        zh: "cni0 还带着旧网络的地址 10.85.0.1/16，ADD 应报错。一个网桥上有两个子网，会导致部分容器无法通信",
      }).toBe("an error");
      t.expect(left(scene, "web"), {
        en: "The failed ADD should have deleted its interface and released its address. Resources left on the node",
        zh: "失败的 ADD 应删除它创建的接口，并释放地址。节点上的残留",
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
          en: "The container already has an eth0, so ADD should fail, as the specification requires",
          zh: "容器已经有 eth0，按照规范，ADD 应报错",
        },
      ).toBe("an error");
      t.expect(
        { ping: scene.ping("web", db), reserved: scene.reserved() },
        {
          en: 'The second ADD failed, but it must not undo the first. The container "web" should still reach "db", and both addresses should stay reserved',
          zh: "第二次 ADD 失败时，不能撤销第一次 ADD 所做的配置。web 应仍能访问 db，两个地址也应仍被占用",
        },
      ).toEqual({ ping: "reached", reserved: ["10.244.1.2", "10.244.1.3"] });
    },
  );

  lab.test(
    "cleanup.killed",
    { en: "DEL cleans up after an ADD that was killed", zh: "ADD 中途被杀后，DEL 能清理干净" },
    (t) =>
      killedAnywhere(t, async (life, call) => {
        const scene = new Scene(t);
        scene.network().addNamespace(argsOf("web").netns);
        await scene.outcome(`ADD web, killed at its call ${call}`, () =>
          scene.bridge({ life }).add(argsOf("web"), configOf()),
        );
        await scene.call("DEL web", del(scene, "web"));
        t.expect(left(scene, "web"), {
          en: "The plugin was killed during ADD, and the runtime then called DEL, which should clean up everything. Resources left on the node",
          zh: "插件在 ADD 中途被杀，运行时随后执行了 DEL，它应当清理干净。节点上的残留",
        }).toEqual([]);
      }),
  );

  lab.test(
    "cleanup.gc",
    {
      en: "GC releases the addresses that belong to no valid attachment",
      zh: "GC 释放不属于任何有效 attachment 的地址",
    },
    async (t) => {
      const scene = new Scene(t);
      for (const pod of ["a", "b", "c"]) await scene.pod(pod);
      // The runtime has lost its records of a and c, and will never call DEL for them.
      for (const pod of ["a", "c"]) scene.network().deleteNamespace(argsOf(pod).netns);
      await scene.call("GC, valid: b", () => scene.bridge().gc(frozen(gc(["b"]))));
      t.expect(scene.reserved(), {
        en: 'Only the container "b" (10.244.1.3) has a valid attachment, so GC should release 10.244.1.2 and 10.244.1.4. Reserved addresses',
        zh: "只有容器 b（10.244.1.3）的 attachment 有效，GC 应释放 10.244.1.2 和 10.244.1.4。仍被占用的地址",
      }).toEqual(["10.244.1.3"]);
      await scene.pod("d");
      t.expect(scene.reserved(), {
        en: "The next ADD after GC should get 10.244.1.5. GC must not delete last_reserved_ip.0, which records the last allocated address. Reserved addresses",
        zh: "GC 之后的下一次 ADD 应得到 10.244.1.5。last_reserved_ip.0 记录着上次分配的地址，GC 不能删除它。当前被占用的地址",
      }).toEqual(["10.244.1.3", "10.244.1.5"]);
    },
  );

  lab.test(
    "cleanup.gc-without-list",
    {
      en: "GC releases nothing if the list of valid attachments is missing",
      zh: "没有有效 attachment 的列表时，GC 什么也不释放",
    },
    async (t) => {
      const scene = new Scene(t);
      await scene.pod("web");
      const outcome = await scene.fails("GC without cni.dev/valid-attachments", () =>
        scene.bridge().gc(gc()),
      );
      t.expect(scene.reserved(), {
        en: "The configuration has no cni.dev/valid-attachments, so GC should release nothing. A missing list is not the same as an empty one. Reserved addresses",
        zh: "配置里没有 cni.dev/valid-attachments，GC 不应释放任何地址。缺少列表不等于列表为空。仍被占用的地址",
      }).toEqual(["10.244.1.2"]);
      t.expect(outcome, {
        en: "GC should fail when the list of valid attachments is missing",
        zh: "缺少有效 attachment 的列表时，GC 应报错",
      }).toBe("an error");
      await scene.call("GC, valid: none", () => scene.bridge().gc(gc([])));
      t.expect(scene.reserved(), {
        en: "The list of valid attachments is empty, so GC should release every address. Reserved addresses",
        zh: "有效 attachment 的列表为空，GC 应释放所有地址。仍被占用的地址",
      }).toEqual([]);
    },
  );

  lab.test(
    "cleanup.gc-owners",
    {
      en: "An attachment is valid only if both its container and its interface match",
      zh: "容器和接口都对得上，attachment 才算有效",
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
        en: `Only the attachments web/net1 and db/eth0 are valid, so GC should delete the address files of all other owners. The owners were ${JSON.stringify(owners)}. Remaining files`,
        zh: `只有 web/net1 和 db/eth0 有效，GC 应删除其他所有者的地址文件。原来的所有者是 ${JSON.stringify(owners)}。剩余的文件`,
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
    { en: "DEL affects only the interface that it names", zh: "DEL 只处理指定的那个接口" },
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
          en: `The interface eth0 of the container "web" is a separate attachment, so it should be unchanged after ${what}`,
          zh: `web 的 eth0 是另一个 attachment，${what} 之后它应保持不变`,
        }).toEqual(before);
      }
      scene.network().deleteLink("eth0", second.netns);
      await scene.call("DEL web eth0", del(scene, "web"));
      t.expect(left(scene, "web"), {
        en: "The interface had already been deleted, but DEL should still release its address. Resources left on the node",
        zh: "接口此前已被删除，但 DEL 仍应释放它的地址。节点上的残留",
      }).toEqual([]);
    },
  );

  lab.test(
    "cleanup.refused",
    {
      en: "ADD fails cleanly if no address is free, or if the bridge has a different address",
      zh: "没有空闲地址，或网桥的地址不是网关时，ADD 失败且不留残余",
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
          { en: 'the only address belongs to the container "db"', zh: "唯一的地址属于容器 db" },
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
            en: `When ${when.en}, ADD for the container "web" should fail and leave nothing of its own on the node`,
            zh: `${when.zh}时，为 web 执行 ADD 应报错，且不在节点上留下残余`,
          },
        ).toEqual({ outcome: "an error", left: [...expected] });
      }
    },
  );

  lab.test(
    "cleanup.any-failure",
    {
      en: "If any call fails, ADD undoes all its work, and DEL does not falsely report success",
      zh: "无论哪个调用失败，ADD 都不留残余，DEL 也不会误报成功",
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
          ) {
            return t
              .expect(left(scene, "web"), {
                en: "ADD failed, so it should have undone all its work. Resources left on the node",
                zh: "ADD 失败了，它应撤销已做的全部操作。节点上的残留",
              })
              .toEqual([]);
          }
          t.expect(
            { ping: scene.ping("web", "192.168.0.1"), reserved: scene.reserved().length },
            {
              en: "ADD reported success, so the container should reach the node, and exactly one address should be reserved",
              zh: "ADD 已报告成功，web 应能访问节点，且恰好有一个地址被占用",
            },
          ).toEqual({ ping: "reached", reserved: 1 });
          if (
            (await scene.fails("DEL web", () => plugin.del(argsOf("web"), configOf()))) ===
            "no error"
          ) {
            t.expect(left(scene, "web"), {
              en: "DEL reported success, so the runtime will not retry it, and nothing should remain. Resources left on the node",
              zh: "DEL 已报告成功，运行时不会再重试，所以不应有任何残留。节点上的残留",
            }).toEqual([]);
          }
        },
        { perName: 2 },
      ),
  );

  lab.test(
    "cleanup.gc-failure",
    {
      en: "GC never releases a valid address, and does not hide errors",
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
          en: `Only 10.244.1.3 has a valid owner. GC must keep it, and may report success only if it released all the others. GC ended with ${outcome}. Reserved addresses`,
          zh: `只有 10.244.1.3 的所有者有效。GC 必须保留它，且只有释放了其余所有地址才能报告成功。GC 的结果是 ${outcome}。仍被占用的地址`,
        });
        if (outcome === "no error") reserved.toEqual(["10.244.1.3"]);
        else reserved.toContain("10.244.1.3");
      }),
  );
}
