import { ChainScene, dbnet, web } from "./plugins";
import type { Builder } from "./student";

export function chainTests(lab: Builder): void {
  lab.test(
    "chain.add",
    { en: "ADD hands each plugin's result on to the next", zh: "ADD 把每个插件的结果交给下一个" },
    async (t) => {
      const scene = new ChainScene(t);
      const result = await scene.call("add web", () => scene.runtime().add(dbnet, web));
      t.expect(scene.takeResults(), {
        en: "The plugins that ran, and through which plugins the result went that each got as prevResult",
        zh: "运行过的插件，以及各自收到的 prevResult 经过了哪些插件",
      }).toEqual(["ADD bridge ← nothing", "ADD tuning ← bridge", "ADD portmap ← bridge tuning"]);
      t.expect(result.dns?.search, {
        en: "The plugins through which the result of add went. It is the last plugin's",
        zh: "add 的返回值经过了哪些插件。它是最后一个插件的结果",
      }).toEqual(["bridge", "tuning", "portmap"]);
    },
  );

  lab.test(
    "chain.request",
    {
      en: "A plugin gets its own configuration, and what it has asked for",
      zh: "插件收到自己的配置，以及声明过的参数",
    },
    async (t) => {
      const scene = new ChainScene(t);
      const capabilityArgs = { portMappings: [{ hostPort: 8080, containerPort: 80 }], dns: {} };
      await scene.call("add web", () => scene.runtime().add(dbnet, { ...web, capabilityArgs }));
      const configs = scene.runs.map(({ config: { prevResult: _, ...config } }) => config);
      t.expect(configs, {
        en: "The configurations of the three plugins, without prevResult. The runtime had portMappings and dns to offer; only portmap declares one of them, with `capabilities`",
        zh: "三个插件收到的配置（不含 prevResult）。运行时能提供 portMappings 和 dns，只有 portmap 用 `capabilities` 声明了其中一个",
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
    { en: "The first plugin that fails ends ADD", zh: "第一个出错的插件让 ADD 停下" },
    async (t) => {
      const scene = new ChainScene(t);
      scene.failing.set("ADD tuning", 7);
      const outcome = await scene.fails("add web", () => scene.runtime().add(dbnet, web));
      t.expect([outcome, ...scene.take()], {
        en: "The outcome of add, and the plugins that ran, when tuning fails",
        zh: "tuning 出错时，add 的结果以及运行过的插件",
      }).toEqual(["an error", "ADD bridge", "ADD tuning"]);
      await scene.call("del web", () => scene.runtime().del(dbnet, web));
      t.expect(scene.runs[0]?.config.prevResult, {
        en: "The prevResult of a del after that failed add. Only a complete add is remembered",
        zh: "add 失败之后再执行 del，插件收到的 prevResult。只有完整的 add 才会缓存结果",
      }).toBe(undefined);
    },
  );

  lab.test(
    "chain.del",
    {
      en: "DEL goes backwards, with what ADD returned in the end",
      zh: "DEL 反向执行，带着 ADD 的最终结果",
    },
    async (t) => {
      const scene = new ChainScene(t);
      await scene.call("add web", () => scene.runtime().add(dbnet, web));
      scene.take();
      await scene.call("the runtime restarts; del web", () => scene.runtime().del(dbnet, web));
      t.expect(scene.takeResults(), {
        en: "The plugins of del, and the result that each got. The runtime has restarted since add: only its cache remembers",
        zh: "del 运行的插件，以及各自收到的结果。add 之后运行时重启过，只有缓存还记得",
      }).toEqual([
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
        en: "The outcome of a del in which tuning fails",
        zh: "tuning 出错时，del 的结果",
      }).toBe("an error");
      t.expect(scene.take(), {
        en: "The plugins of a del in which tuning fails with code 11, try again later",
        zh: "tuning 以错误码 11（稍后重试）失败时，del 运行的插件",
      }).toEqual(["DEL portmap", "DEL tuning"]);
      scene.failing.clear();
      await scene.call("del web, again", () => scene.runtime().del(dbnet, web));
      t.expect(scene.takeResults()[2], {
        en: "The last plugin of the second del, and the result that it got: it is needed until all have succeeded",
        zh: "第二次 del 的最后一个插件，以及它收到的结果：在全部成功之前，这个结果都有用",
      }).toBe("DEL bridge ← bridge tuning portmap");
      await scene.call("del web, a third time", () => scene.runtime().del(dbnet, web));
      t.expect(scene.takeResults()[2], {
        en: "The last plugin of a third del, after one that has succeeded. Now nothing is remembered, and still every plugin is asked",
        zh: "已经成功之后第三次 del 的最后一个插件。这时什么都不记得了，但仍然要调用每个插件",
      }).toBe("DEL bridge ← nothing");
    },
  );

  lab.test(
    "chain.check",
    { en: "CHECK goes forwards, unless it is switched off", zh: "CHECK 正向执行，除非已关闭" },
    async (t) => {
      const scene = new ChainScene(t);
      await scene.call("add web", () => scene.runtime().add(dbnet, web));
      scene.take();
      await scene.call("check web", () => scene.runtime().check(dbnet, web));
      t.expect(scene.takeResults(), {
        en: "The plugins of check, and the result that each got",
        zh: "check 运行的插件，以及各自收到的结果",
      }).toEqual(
        ["bridge", "tuning", "portmap"].map((type) => `CHECK ${type} ← bridge tuning portmap`),
      );
      const off = { ...dbnet, disableCheck: true };
      await scene.call("check web, disableCheck", () => scene.runtime().check(off, web));
      t.expect(scene.take(), {
        en: "The plugins of check when the network has disableCheck: true",
        zh: "网络配置了 disableCheck: true 时，check 运行的插件",
      }).toEqual([]);
      scene.failing.set("CHECK tuning", 100);
      const outcome = await scene.fails("check web", () =>
        scene.runtime().check({ ...dbnet, disableGC: true }, web),
      );
      t.expect([outcome, ...scene.take()], {
        en: "The outcome of check, and the plugins that ran, when tuning fails",
        zh: "tuning 出错时，check 的结果以及运行过的插件",
      }).toEqual(["an error", "CHECK bridge", "CHECK tuning"]);
    },
  );

  lab.test(
    "chain.gc",
    {
      en: "gc deletes what is not valid any more, then lets the plugins clean up",
      zh: "gc 先删除已失效的连接，再让插件清理",
    },
    async (t) => {
      const scene = new ChainScene(t);
      for (const containerID of ["a", "b"])
        await scene.call(`add ${containerID}`, () =>
          scene.runtime().add(dbnet, { ...web, containerID }),
        );
      scene.take();
      scene.failing.set("GC bridge", 5);
      const valid = [{ containerID: "b", ifname: "eth0" }];
      const outcome = await scene.fails("gc, valid: b", () => scene.runtime().gc(dbnet, valid));
      const last = scene.runs.at(-1)?.config["cni.dev/valid-attachments"] ?? [];
      t.expect(
        scene.runs.map(({ what, args }) => `${what} ${args.containerID ?? ""}`.trim()),
        {
          en: "The plugins of gc, with b as the only valid attachment. The GC of bridge fails, and the others still have to run",
          zh: "只有 b 是有效连接时，gc 运行的插件。bridge 的 GC 出错，其余插件仍然要运行",
        },
      ).toEqual([
        "DEL portmap a",
        "DEL tuning a",
        "DEL bridge a",
        "GC bridge",
        "GC tuning",
        "GC portmap",
      ]);
      t.expect([outcome, ...last.map(({ containerID }) => containerID)], {
        en: "The outcome of gc, and the valid attachments that portmap was told of",
        zh: "gc 的结果，以及告诉 portmap 的有效连接",
      }).toEqual(["an error", "b"]);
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
      const network = { ...dbnet, plugins: [entry] };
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
            en: `What the plugin gets first in ${command}, without prevResult. The network is ${before}, and capabilityArgs is ${JSON.stringify(attachment.capabilityArgs)}`,
            zh: `${command} 中插件第一次收到的内容（不含 prevResult）。网络配置是 ${before}，capabilityArgs 是 ${JSON.stringify(attachment.capabilityArgs)}`,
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
          en: "The cniVersion in each plugin's prevResult and in the result of add. The network has 1.0.0, and the plugins leave the version out",
          zh: "各插件收到的 prevResult 以及 add 的返回值里的 cniVersion。网络的版本是 1.0.0，插件的输出里没有写版本",
        },
      ).toEqual(["no prevResult", "1.0.0", "1.0.0", "1.0.0"]);
    },
  );

  lab.test(
    "chain.gc-valid",
    {
      en: "gc deletes exactly the stale attachments of its own network",
      zh: "gc 只删除本网络中已失效的连接",
    },
    async (t) => {
      const scene = new ChainScene(t);
      const network = { ...dbnet, plugins: [{ type: "bridge" }, { type: "tuning" }] };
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
      const valid = [
        { containerID: "web", ifname: "net1" },
        { containerID: "db", ifname: "eth0" },
      ];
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
          en: "gc of dbnet with web/net1 and db/eth0 as the valid attachments, while every DEL fails. cache/eth0 is attached to another network, dbnet-2",
          zh: "对 dbnet 执行 gc，有效连接是 web/net1 和 db/eth0，每次 DEL 都失败。cache/eth0 连接的是另一个网络 dbnet-2",
        },
      ).toEqual({ outcome: "an error", deleted: stale, last: ["GC bridge", "GC tuning"] });
      scene.failing.clear();
      for (const [what, expected] of [
        ["gc, now that DEL works", stale],
        ["gc, once more", []],
      ] as const) {
        await scene.call(what, gc);
        t.expect(deleted(), {
          en: `The attachments deleted by ${what}. One is forgotten when its del has succeeded`,
          zh: `${expected.length > 0 ? "DEL 恢复正常后再执行 gc" : "之后又执行一次 gc"}，被删除的连接。del 成功之后，连接才从缓存里去掉`,
        }).toEqual([...expected]);
        t.expect(
          scene.runs
            .splice(0)
            .slice(-2)
            .map(({ config }) => config),
          {
            en: "The configurations that the two plugins get for GC",
            zh: "两个插件执行 GC 时收到的配置",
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
          en: `The plugins of gc with an empty list, for a network with ${JSON.stringify(settings)} and one attachment`,
          zh: `网络配置为 ${JSON.stringify(settings)}，有一个连接。有效连接的列表为空时，gc 运行的插件`,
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
              en: "The plugin and its prevResult in one of the calls add, del and del, which have all reported success so far",
              zh: "依次执行 add、del、del，到目前为止都报告成功。其中一次运行的插件和它收到的 prevResult",
            }).toEqual([expected]);
          }
        },
        { perName: 1 },
      ),
  );
}
