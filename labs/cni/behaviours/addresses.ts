import type { CNIAddress, CNIResult } from "@reconcile/api";
import { killedAnywhere } from "./life";
import { Scene, argsOf, configOf } from "./scene";
import type { Builder } from "./student";

/** Room for 10.0.0.2 to 10.0.0.6. */
const small = configOf("n1", [[{ subnet: "10.0.0.0/29" }]]);

const ipOf = ({ ips = [] }: CNIResult) => ips.map(({ address }: CNIAddress) => address).join(" ");

/** One ADD of host-local. */
const add = async (scene: Scene, pod: string, config = small) =>
  ipOf(await scene.call(`ADD ${pod}`, () => scene.ipam().add(argsOf(pod), config)));

export function addressTests(lab: Builder): void {
  lab.test(
    "addresses.add",
    {
      en: "ADD returns an address and writes down whose it is",
      zh: "ADD 返回一个地址，并记下它属于谁",
    },
    async (t) => {
      const scene = new Scene(t);
      const { ips } = await scene.call("ADD web", () => scene.ipam().add(argsOf("web"), small));
      t.expect(ips, {
        en: "ips in the result of ADD for the first container, in 10.0.0.0/29",
        zh: "子网 10.0.0.0/29 里第一个容器的 ADD 结果中的 ips",
      }).toEqual([{ address: "10.0.0.2/29", gateway: "10.0.0.1" }]);
      t.expect(scene.folder().files.get("10.0.0.2"), {
        en: "The text of the file 10.0.0.2 after ADD for the container web, eth0. It is the only way for the next run of the plugin to know that the address is taken",
        zh: "为容器 web 的 eth0 执行 ADD 之后，文件 10.0.0.2 的内容。插件下次运行时，只能靠它知道地址已被占用",
      }).toBe("web\r\neth0");
    },
  );

  lab.test(
    "addresses.different",
    { en: "Each container gets an address of its own", zh: "每个容器得到不同的地址" },
    async (t) => {
      const scene = new Scene(t);
      const given = [await add(scene, "a"), await add(scene, "b"), await add(scene, "c")];
      t.expect(given, {
        en: "The addresses of three containers. For each ADD the plugin starts fresh: what it kept in variables is gone",
        zh: "三个容器的地址。每次 ADD 插件都重新启动，保存在变量里的东西不复存在",
      }).toEqual(["10.0.0.2/29", "10.0.0.3/29", "10.0.0.4/29"]);
    },
  );

  lab.test(
    "addresses.del",
    { en: "DEL frees the address, and only that one", zh: "DEL 只释放自己的地址" },
    async (t) => {
      const scene = new Scene(t);
      await add(scene, "web");
      await scene.call("ADD web, second interface", () =>
        scene.ipam().add(argsOf("web", "eth1"), small),
      );
      await add(scene, "web-2");
      await scene.call("DEL web eth0", () => scene.ipam().del(argsOf("web"), small));
      t.expect(scene.reserved(), {
        en: "Addresses still taken after DEL of web's eth0 (10.0.0.2). 10.0.0.3 is web's eth1, 10.0.0.4 belongs to web-2: both are in use",
        zh: "对 web 的 eth0（10.0.0.2）执行 DEL 之后，仍被占用的地址。10.0.0.3 是 web 的 eth1，10.0.0.4 属于 web-2，都还在使用",
      }).toEqual(["10.0.0.3", "10.0.0.4"]);
      t.expect(
        await scene.outcome("DEL web eth0, again", () => scene.ipam().del(argsOf("web"), small)),
        {
          en: "DEL once more for the same interface. The runtime repeats a DEL whose answer it has not seen",
          zh: "对同一个接口再执行一次 DEL。运行时没有收到结果时会重试",
        },
      ).toBe("no error");
    },
  );

  lab.test(
    "addresses.rests",
    {
      en: "An address that has just been freed is not given out again right away",
      zh: "刚释放的地址不会马上再分出去",
    },
    async (t) => {
      const scene = new Scene(t);
      await add(scene, "old");
      await scene.call("DEL old", () => scene.ipam().del(argsOf("old"), small));
      t.expect(await add(scene, "new"), {
        en: "The address of a new container after the only other one, with 10.0.0.2, has gone. Others may still send to 10.0.0.2",
        zh: "唯一的容器（10.0.0.2）已经删除，新容器得到的地址。可能还有人在向 10.0.0.2 发数据",
      }).toBe("10.0.0.3/29");
    },
  );

  lab.test(
    "addresses.full",
    { en: "When no address is left, ADD fails", zh: "没有地址可分时，ADD 报错" },
    async (t) => {
      const scene = new Scene(t);
      for (const pod of ["a", "b", "c", "d", "e"]) await add(scene, pod);
      t.expect(await scene.fails("ADD f", () => scene.ipam().add(argsOf("f"), small)), {
        en: "ADD for a sixth container, when 10.0.0.2 to 10.0.0.6 are taken",
        zh: "10.0.0.2 到 10.0.0.6 都已占用，为第六个容器执行 ADD",
      }).toBe("an error");
      await scene.call("DEL c", () => scene.ipam().del(argsOf("c"), small));
      t.expect(await add(scene, "f"), {
        en: "The same ADD after DEL of the container that had 10.0.0.4",
        zh: "占用 10.0.0.4 的容器执行 DEL 之后，同样的 ADD",
      }).toBe("10.0.0.4/29");
    },
  );

  lab.test(
    "addresses.at-once",
    {
      en: "Containers that start at the same time get different addresses",
      zh: "同时启动的容器得到不同的地址",
    },
    async (t) => {
      const scene = new Scene(t);
      const pods = ["a", "b", "c", "d", "e"];
      const results = await scene.call("ADD a, b, c, d and e at once", () =>
        Promise.all(pods.map((pod) => scene.ipam().add(argsOf(pod), small))),
      );
      t.expect(results.map(ipOf).sort(), {
        en: "The addresses of five containers, for which five runs of the plugin worked at the same time. Between checking that a file does not exist and writing it, another run may write it",
        zh: "五个容器的地址，插件同时运行了五次。在查看文件是否存在与写入文件之间，另一次运行可能已经写入",
      }).toEqual(["10.0.0.2/29", "10.0.0.3/29", "10.0.0.4/29", "10.0.0.5/29", "10.0.0.6/29"]);
    },
  );

  lab.test(
    "addresses.both-families",
    { en: "One address from each set, or none at all", zh: "每组各分一个地址，否则一个也不分" },
    async (t) => {
      const scene = new Scene(t);
      const dual = configOf("n1", [[{ subnet: "10.0.0.0/29" }], [{ subnet: "fd00:10::/126" }]]);
      t.expect([await add(scene, "a", dual), await add(scene, "b", dual)], {
        en: "The addresses of two containers with an IPv4 and an IPv6 set of ranges",
        zh: "配置了一组 IPv4 和一组 IPv6 范围时，两个容器的地址",
      }).toEqual(["10.0.0.2/29 fd00:10::2/126", "10.0.0.3/29 fd00:10::3/126"]);
      await scene.fails("ADD c", () => scene.ipam().add(argsOf("c"), dual));
      t.expect(scene.reserved(), {
        en: "Addresses taken after an ADD that failed because there was no IPv6 address left. Its IPv4 address has to be free again",
        zh: "IPv6 地址用完，ADD 失败之后仍被占用的地址。这次 ADD 分到的 IPv4 地址必须释放",
      }).toEqual(["10.0.0.2", "10.0.0.3", "fd00:10::2", "fd00:10::3"]);
    },
  );

  lab.test(
    "addresses.killed",
    { en: "A plugin may be killed at any moment", zh: "插件随时可能被杀死" },
    async (t) => {
      await killedAnywhere(t, async (life, call) => {
        const scene = new Scene(t);
        await add(scene, "a");
        const outcome = await scene.outcome(`ADD b, killed at its call ${call}`, () =>
          scene.ipam({ life }).add(argsOf("b"), small),
        );
        if (outcome === "no error") return;
        const given = [await add(scene, "c")];
        await scene.call("DEL b", () => scene.ipam().del(argsOf("b"), small));
        for (const pod of ["d", "e", "f"]) given.push(await add(scene, pod));
        t.expect([...new Set([...given, "10.0.0.2/29"])].length, {
          en: "The plugin was killed in the middle of ADD b, and the runtime called DEL b. Then the range has room for a, c, d, e and f: so many different addresses they have",
          zh: "插件在 ADD b 的中途被杀死，运行时随后执行了 DEL b。这时范围里正好放得下 a、c、d、e、f，它们得到了几个不同的地址",
        }).toBe(5);
      });
    },
  );

  lab.test(
    "addresses.last-files",
    { en: "Each set of ranges has its own last address", zh: "每组范围各自记录上次的地址" },
    async (t) => {
      const scene = new Scene(t);
      const config = configOf("n1", [
        [{ subnet: "10.0.0.0/29" }, { subnet: "10.0.1.0/29" }],
        [{ subnet: "fd00:10::/120" }],
      ]);
      const { files } = scene.folder();
      files.set("last_reserved_ip.0", "10.0.0.6").set("last_reserved_ip.1", "fd00:10::9");
      scene.reserve({ "10.0.1.2": "db/eth0" });
      t.expect(await add(scene, "web", config), {
        en: "The addresses of ADD. The first set has the ranges 10.0.0.0/29 and 10.0.1.0/29, and 10.0.1.2 is taken. last_reserved_ip.0 is 10.0.0.6, and last_reserved_ip.1 is fd00:10::9",
        zh: "ADD 得到的地址。第一组范围是 10.0.0.0/29 和 10.0.1.0/29，其中 10.0.1.2 已被占用。last_reserved_ip.0 是 10.0.0.6，last_reserved_ip.1 是 fd00:10::9",
      }).toBe("10.0.1.3/29 fd00:10::a/120");
      t.expect([files.get("last_reserved_ip.0"), files.get("last_reserved_ip.1")], {
        en: "last_reserved_ip.0 and last_reserved_ip.1 when that ADD returns",
        zh: "这次 ADD 返回时，last_reserved_ip.0 和 last_reserved_ip.1 的内容",
      }).toEqual(["10.0.1.3", "fd00:10::a"]);
    },
  );

  lab.test(
    "addresses.owners",
    {
      en: "DEL frees all addresses of exactly this container and interface",
      zh: "DEL 释放这个容器的这个接口的全部地址，不多也不少",
    },
    async (t) => {
      const scene = new Scene(t);
      const others = {
        "10.0.0.20": "web/eth10",
        "10.0.0.3": "my-web/eth1",
        "10.0.0.4": "web/eth",
        "10.0.0.5": "eb/eth1",
        "10.0.0.6": "web2/eth1",
      };
      scene.reserve({
        ...others,
        "10.0.0.2": "web/eth1",
        "10.0.0.7": "db/eth0",
        "fd00:10::2": "web/eth1",
      });
      const config = configOf("n1", [[{ subnet: "10.0.0.0/24" }], [{ subnet: "fd00:10::/120" }]]);
      await scene.call("DEL web eth1 and DEL db eth0 at once", () =>
        Promise.all([
          scene.ipam().del(argsOf("web", "eth1"), config),
          scene.ipam().del(argsOf("db"), config),
        ]),
      );
      t.expect(scene.reserved(), {
        en: `Addresses still taken after DEL of web/eth1 (10.0.0.2 and fd00:10::2) and db/eth0 (10.0.0.7). The other owners are ${JSON.stringify(others)}`,
        zh: `对 web/eth1（10.0.0.2 和 fd00:10::2）和 db/eth0（10.0.0.7）执行 DEL 之后，仍被占用的地址。其他地址的所有者是 ${JSON.stringify(others)}`,
      }).toEqual(Object.keys(others));
    },
  );

  lab.test(
    "addresses.rollback",
    {
      en: "A failed ADD frees all that it took, and nothing else",
      zh: "失败的 ADD 释放自己占到的全部地址，别的不动",
    },
    async (t) => {
      const scene = new Scene(t);
      const config = configOf("n1", [
        [{ subnet: "10.0.0.0/29" }],
        [{ subnet: "fd00:10::/120" }],
        [{ subnet: "10.0.1.0/30" }],
      ]);
      scene.reserve({ "10.0.0.2": "web/eth1", "10.0.1.2": "db/eth0" });
      const outcome = await scene.fails("ADD web", () => scene.ipam().add(argsOf("web"), config));
      t.expect(
        { outcome, reserved: scene.reserved() },
        {
          en: "ADD for web/eth0 with three sets of ranges, of which the last is full. 10.0.0.2 belongs to web/eth1, and 10.0.1.2 to db/eth0",
          zh: "为 web/eth0 执行 ADD，三组范围中最后一组已满。10.0.0.2 属于 web/eth1，10.0.1.2 属于 db/eth0",
        },
      ).toEqual({ outcome: "an error", reserved: ["10.0.0.2", "10.0.1.2"] });
    },
  );
}
