import { frozen } from "@/labs/world/testing/given";
import { ChainScene, dbnet, web } from "./plugins";
import type { Builder } from "./student";

export function chainTests(lab: Builder): void {
  lab.test(
    "chain.add",
    { en: "ADD passes each plugin's result to the next", zh: "ADD 把每个插件的结果交给下一个" },
    async (t) => {
      const scene = new ChainScene(t);
      const result = await scene.call("add web", () => scene.runtime().add(dbnet, web));
      t.expect(scene.takeResults(), {
        en: "The plugins should run in order, and each should get the previous one's result as prevResult. In each line, the names after the arrow are the plugins that contributed to prevResult",
        zh: "插件应按顺序运行，每个都收到前一个的结果作为 prevResult。每行箭头后面列出的是参与生成 prevResult 的插件",
      }).toEqual(["ADD bridge ← nothing", "ADD tuning ← bridge", "ADD portmap ← bridge tuning"]);
      t.expect(result.dns?.search, {
        en: "add should return the last plugin's result, which has passed through all three. Plugins that contributed to it",
        zh: "add 应返回最后一个插件的结果，它经过了全部三个插件。实际经过的插件",
      }).toEqual(["bridge", "tuning", "portmap"]);
    },
  );

  lab.test(
    "chain.request",
    {
      en: "A plugin gets its own configuration, and the runtime arguments that it declares",
      zh: "插件收到自己的配置，以及声明过的参数",
    },
    async (t) => {
      const scene = new ChainScene(t);
      const capabilityArgs = { portMappings: [{ hostPort: 8080, containerPort: 80 }], dns: {} };
      await scene.call("add web", () => scene.runtime().add(dbnet, { ...web, capabilityArgs }));
      const configs = scene.runs.map(({ config: { prevResult: _, ...config } }) => config);
      t.expect(configs, {
        en: 'A plugin got the wrong configuration (prevResult is not shown). The runtime offers portMappings and dns. Only the plugin "portmap" declares one of them in its capabilities, so only that plugin should get a runtimeConfig',
        zh: "插件收到的配置不正确（未显示 prevResult）。运行时能提供 portMappings 和 dns，但只有 portmap 在 capabilities 中声明了其中一个，所以只有它应收到 runtimeConfig",
      }).toEqual([
        { type: "bridge", bridge: "cni0", name: "dbnet", cniVersion: "1.1.0" },
        {
          type: "tuning",
          sysctl: { "net.core.somaxconn": "500" },
          name: "dbnet",
          cniVersion: "1.1.0",
        },
        {
          type: "portmap",
          name: "dbnet",
          cniVersion: "1.1.0",
          runtimeConfig: { portMappings: [{ hostPort: 8080, containerPort: 80 }] },
        },
      ]);
    },
  );

  lab.test(
    "chain.stops",
    { en: "ADD stops at the first plugin that fails", zh: "某个插件出错时，ADD 立即停止" },
    async (t) => {
      const scene = new ChainScene(t);
      scene.failing.set("ADD tuning", 7);
      const outcome = await scene.fails("add web", () => scene.runtime().add(dbnet, web));
      t.expect(
        { outcome, ran: scene.take() },
        {
          en: 'The plugin "tuning" fails, so add should fail without running the plugin after it',
          zh: "插件 tuning 出错，add 应报错，且不再运行后面的插件",
        },
      ).toEqual({ outcome: "an error", ran: ["ADD bridge", "ADD tuning"] });
      await scene.call("del web", () => scene.runtime().del(dbnet, web));
      t.expect(scene.runs[0]?.config.prevResult, {
        en: "A failed add should cache no result, so a later del should pass no prevResult",
        zh: "失败的 add 不应缓存结果，所以之后的 del 不应传入 prevResult",
      }).toBe(undefined);
    },
  );

  lab.test(
    "chain.del",
    {
      en: "DEL runs in reverse order, with the final result of ADD",
      zh: "DEL 按逆序执行，并传入 ADD 的最终结果",
    },
    async (t) => {
      const scene = new ChainScene(t);
      await scene.call("add web", () => scene.runtime().add(dbnet, web));
      scene.take();
      // A del that reverses the list in place has done so in the last test, and would now undo that.
      const what = {
        en: "del should run the plugins in reverse order, and give each the final result of add. The runtime restarted in between, so that result must come from the cache",
        zh: "del 应按逆序运行插件，并把 add 的最终结果交给每个插件。其间运行时重启过，所以结果必须从缓存读取",
      };
      await scene.call("the runtime restarts; del web", () => scene.runtime().del(dbnet, web));
      t.expect(scene.takeResults(), what).toEqual([
        "DEL portmap ← bridge tuning portmap",
        "DEL tuning ← bridge tuning portmap",
        "DEL bridge ← bridge tuning portmap",
      ]);
    },
  );

  lab.test(
    "chain.del-again",
    { en: "A DEL that failed can be repeated", zh: "失败的 DEL 可以重试" },
    async (t) => {
      const scene = new ChainScene(t);
      await scene.call("add web", () => scene.runtime().add(dbnet, web));
      scene.take();
      scene.failing.set("DEL tuning", 11);
      t.expect(await scene.fails("del web", () => scene.runtime().del(dbnet, web)), {
        en: 'The plugin "tuning" fails, so del should fail',
        zh: "插件 tuning 出错，del 应报错",
      }).toBe("an error");
      t.expect(scene.take(), {
        en: 'The plugin "tuning" fails with code 11 (try again later), so del should stop there. Plugins that ran',
        zh: "插件 tuning 以错误码 11（稍后重试）失败，del 应就此停止。实际运行的插件",
      }).toEqual(["DEL portmap", "DEL tuning"]);
      scene.failing.clear();
      await scene.call("del web, again", () => scene.runtime().del(dbnet, web));
      t.expect(scene.takeResults()[2], {
        en: 'The first del failed, so the result of add should still be cached. The second del should pass it to every plugin, including the plugin "bridge"',
        zh: "第一次 del 失败了，add 的结果应仍在缓存中。第二次 del 应把它交给包括 bridge 在内的每个插件",
      }).toBe("DEL bridge ← bridge tuning portmap");
      await scene.call("del web, a third time", () => scene.runtime().del(dbnet, web));
      t.expect(scene.takeResults()[2], {
        en: "After a successful del, nothing is cached. Another del should still run every plugin, with no prevResult",
        zh: "del 成功后缓存已清除。再次 del 时仍应运行每个插件，但不带 prevResult",
      }).toBe("DEL bridge ← nothing");
    },
  );

  lab.test(
    "chain.check",
    {
      en: "CHECK runs the plugins in order, unless it is disabled",
      zh: "CHECK 按正序执行，除非已被禁用",
    },
    async (t) => {
      const scene = new ChainScene(t);
      await scene.call("add web", () => scene.runtime().add(dbnet, web));
      scene.take();
      await scene.call("check web", () => scene.runtime().check(dbnet, web));
      t.expect(scene.takeResults(), {
        en: "check should run the plugins in order, and give each the final result of add",
        zh: "check 应按顺序运行插件，并把 add 的最终结果交给每个插件",
      }).toEqual(
        ["bridge", "tuning", "portmap"].map((type) => `CHECK ${type} ← bridge tuning portmap`),
      );
      const off = frozen({ ...dbnet, disableCheck: true });
      await scene.call("check web, disableCheck", () => scene.runtime().check(off, web));
      t.expect(scene.take(), {
        en: "The network has disableCheck: true, so check should run no plugins",
        zh: "网络配置了 disableCheck: true，check 不应运行任何插件",
      }).toEqual([]);
      scene.failing.set("CHECK tuning", 100);
      const outcome = await scene.fails("check web", () =>
        scene.runtime().check(frozen({ ...dbnet, disableGC: true }), web),
      );
      t.expect(
        { outcome, ran: scene.take() },
        {
          en: 'The plugin "tuning" fails, so check should fail without running the plugin after it',
          zh: "插件 tuning 出错，check 应报错，且不再运行后面的插件",
        },
      ).toEqual({ outcome: "an error", ran: ["CHECK bridge", "CHECK tuning"] });
    },
  );

  lab.test(
    "chain.gc",
    {
      en: "gc deletes stale attachments, and then runs GC on the plugins",
      zh: "gc 先删除已失效的 attachment，再让插件清理",
    },
    async (t) => {
      const scene = new ChainScene(t);
      for (const containerID of ["a", "b"]) {
        await scene.call(`add ${containerID}`, () =>
          scene.runtime().add(dbnet, { ...web, containerID }),
        );
      }
      scene.take();
      scene.failing.set("GC bridge", 5);
      const valid = frozen([{ containerID: "b", ifname: "eth0" }]);
      const outcome = await scene.fails("gc, valid: b", () => scene.runtime().gc(dbnet, valid));
      const last = scene.runs.at(-1)?.config["cni.dev/valid-attachments"] ?? [];
      t.expect(
        scene.runs.map(({ what, args }) => `${what} ${args.containerID ?? ""}`.trim()),
        {
          en: 'Only the container "b" has a valid attachment. gc should delete the others, and then run GC on every plugin, even though GC fails for the plugin "bridge"',
          zh: "只有容器 b 的 attachment 有效。gc 应删除其他 attachment，再执行每个插件的 GC，即使 bridge 的 GC 出错",
        },
      ).toEqual([
        "DEL portmap a",
        "DEL tuning a",
        "DEL bridge a",
        "GC bridge",
        "GC tuning",
        "GC portmap",
      ]);
      t.expect(
        { outcome, valid: last.map(({ containerID }) => containerID) },
        {
          en: 'One plugin\'s GC failed, so gc should fail at the end. The later plugin "portmap" should still get the list of valid attachments',
          zh: "有一个插件的 GC 出错，gc 应在最后报错。portmap 仍应收到有效 attachment 的列表",
        },
      ).toEqual({ outcome: "an error", valid: ["b"] });
    },
  );

  lab.test(
    "chain.every-request",
    {
      en: "Every command builds its requests by the same rules",
      zh: "每个命令都按同样的规则生成请求",
    },
    async (t) => {
      const scene = new ChainScene(t);
      const entry = {
        type: "tuning",
        name: "old",
        cniVersion: "0.3.1",
        capabilities: { mac: false, mtu: true, ips: true, bandwidth: true },
      };
      const network = frozen({ ...dbnet, plugins: [entry] });
      const attachment = {
        ...web,
        capabilityArgs: { mac: "02:00:00:00:00:01", mtu: 0, ips: ["10.0.0.9"], ipsec: true },
      };
      const before = JSON.stringify(network);
      const expected = {
        type: "tuning",
        name: "dbnet",
        cniVersion: "1.1.0",
        runtimeConfig: { mtu: 0, ips: ["10.0.0.9"] },
      };
      for (const command of ["add", "check", "del", "add", "gc"] as const) {
        const runtime = scene.runtime();
        await scene.call(
          command,
          async () =>
            void (await (command === "gc"
              ? runtime.gc(network, [])
              : runtime[command](network, attachment))),
        );
        const [run] = scene.runs.splice(0);
        const { prevResult: _, ...config } = run?.config ?? { type: "" };
        t.expect(
          { args: run?.args, config },
          {
            en: `The plugin got the wrong input for ${command} (prevResult is not shown). The network is ${before}, and capabilityArgs is ${JSON.stringify(attachment.capabilityArgs)}`,
            zh: `执行 ${command} 时，插件收到的输入不正确（未显示 prevResult）。网络配置是 ${before}，capabilityArgs 是 ${JSON.stringify(attachment.capabilityArgs)}`,
          },
        ).toEqual({ args: web, config: expected });
      }
    },
  );

  lab.test(
    "chain.reads-results",
    {
      en: "Every plugin's output goes through readResult",
      zh: "每个插件的输出都要经过 readResult",
    },
    async (t) => {
      const scene = new ChainScene(t);
      scene.omitsVersion = true;
      const result = await scene.call("add web", () =>
        scene.runtime().add({ ...dbnet, cniVersion: "1.0.0" }, web),
      );
      t.expect(
        [
          ...scene.runs.map(({ config }) =>
            config.prevResult ? config.prevResult.cniVersion : "no prevResult",
          ),
          result.cniVersion,
        ],
        {
          en: "The plugins leave cniVersion out of their output. readResult should fill in the network's 1.0.0, in each prevResult and in the result of add",
          zh: "插件的输出里没有 cniVersion。各个 prevResult 和 add 的返回值都应经过 readResult，补上网络的版本 1.0.0",
        },
      ).toEqual(["no prevResult", "1.0.0", "1.0.0", "1.0.0"]);
    },
  );

  lab.test(
    "chain.gc-valid",
    {
      en: "gc deletes exactly the stale attachments of its own network",
      zh: "gc 只删除本网络中已失效的 attachment",
    },
    async (t) => {
      const scene = new ChainScene(t);
      const network = frozen({ ...dbnet, plugins: [{ type: "bridge" }, { type: "tuning" }] });
      for (const owner of ["web/net1", "web/eth0", "web/net10", "db/eth0", "db-2/eth0", "d/eth0"]) {
        const [containerID = "", ifName = ""] = owner.split("/");
        await scene.call(`add ${owner}`, () =>
          scene.runtime().add(network, { ...web, containerID, ifName }),
        );
      }
      await scene.call("add cache/eth0 to dbnet-2", () =>
        scene.runtime().add({ ...network, name: "dbnet-2" }, { ...web, containerID: "cache" }),
      );
      scene.take();

      const valid = frozen([
        { containerID: "web", ifname: "net1" },
        { containerID: "db", ifname: "eth0" },
      ]);
      const gc = () => scene.runtime().gc(network, valid);
      const deleted = () =>
        scene.runs
          .filter(({ what }) => what === "DEL tuning")
          .map(({ args }) => `${args.containerID}/${args.ifName}`)
          .sort();
      const stale = ["d/eth0", "db-2/eth0", "web/eth0", "web/net10"];

      scene.failing.set("DEL tuning", 11);
      t.expect(
        { outcome: await scene.fails("gc", gc), deleted: deleted(), last: scene.take().slice(-2) },
        {
          en: 'gc runs for the network "dbnet", where only the attachments web/net1 and db/eth0 are valid, and every DEL fails. gc should try to delete each stale attachment, still run GC, and then fail. The attachment cache/eth0 is on another network, "dbnet-2", and must be left alone',
          zh: "对网络 dbnet 执行 gc，只有 web/net1 和 db/eth0 有效，且每次 DEL 都失败。gc 应逐个尝试删除失效的 attachment，照常执行 GC，最后报错。cache/eth0 属于另一个网络 dbnet-2，不能动它",
        },
      ).toEqual({ outcome: "an error", deleted: stale, last: ["GC bridge", "GC tuning"] });

      scene.failing.clear();
      for (const [what, expected] of [
        ["gc, now that DEL works", stale],
        ["gc, once more", []],
      ] as const) {
        await scene.call(what, gc);
        t.expect(deleted(), {
          en: `A stale attachment should stay cached until its del succeeds, and then be removed from the cache. Attachments deleted by "${what}"`,
          zh: `失效的 attachment 应留在缓存中，直到 del 成功才去掉。${expected.length > 0 ? "DEL 恢复正常后再执行 gc" : "之后又执行一次 gc"}，这次删除的 attachment`,
        }).toEqual([...expected]);
        t.expect(
          scene.runs
            .splice(0)
            .slice(-2)
            .map(({ config }) => config),
          {
            en: "For GC, each plugin should get its usual configuration, plus the list in cni.dev/valid-attachments",
            zh: "执行 GC 时，每个插件应收到常规的配置，外加 cni.dev/valid-attachments 列表",
          },
        ).toEqual(
          network.plugins.map((plugin) => ({
            ...plugin,
            name: "dbnet",
            cniVersion: "1.1.0",
            "cni.dev/valid-attachments": valid,
          })),
        );
      }
    },
  );

  lab.test(
    "chain.gc-settings",
    { en: "gc respects disableGC and the network's version", zh: "gc 遵守 disableGC 和网络的版本" },
    async (t) => {
      for (const [settings, expected] of [
        [{ disableGC: true }, []],
        [{ cniVersion: "1.0.0" }, ["DEL bridge"]],
        [{ disableCheck: true }, ["DEL bridge", "GC bridge"]],
      ] as const) {
        const scene = new ChainScene(t);
        const network = { ...dbnet, plugins: [{ type: "bridge" }], ...settings };
        await scene.call("add web", () => scene.runtime().add(network, web));
        scene.take();
        await scene.call("gc, valid: none", () => scene.runtime().gc(network, []));
        t.expect(scene.take(), {
          en: `gc ran the wrong plugins for a network with ${JSON.stringify(settings)}. The network has one attachment, and the list of valid attachments is empty`,
          zh: `网络配置为 ${JSON.stringify(settings)}，有一个 attachment，而有效 attachment 的列表为空。gc 运行的插件不正确`,
        }).toEqual([...expected]);
      }
    },
  );

  lab.test(
    "chain.cache-fails",
    {
      en: "add and del succeed only if the cache was updated",
      zh: "缓存更新成功，add 和 del 才算成功",
    },
    (t) =>
      t.failEachCall(
        async (calls) => {
          const scene = new ChainScene(t, { calls });
          const network = { ...dbnet, plugins: [{ type: "bridge" }] };
          for (const [command, expected] of [
            ["add", "ADD bridge ← nothing"],
            ["del", "DEL bridge ← bridge"],
            ["del", "DEL bridge ← nothing"],
          ] as const) {
            if (
              (await scene.fails(`${command} web`, () =>
                scene.runtime()[command](network, web),
              )) === "an error"
            )
              return;
            t.expect(scene.takeResults(), {
              en: "The test calls add once and del twice, and may make one cache operation fail. Every call so far reported success, but a plugin got the wrong prevResult. Await cache operations, and do not hide their errors",
              zh: "测试依次调用 add、del、del，其间缓存操作可能失败。目前每次调用都报告成功，但插件收到的 prevResult 不正确。请 await 缓存操作，且不要吞掉它的错误",
            }).toEqual([expected]);
          }
        },
        { perName: 1 },
      ),
  );
}
