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
      en: "ADD returns an address and records its owner",
      zh: "ADD 返回一个地址，并记下它属于谁",
    },
    async (t) => {
      const scene = new Scene(t);
      const { ips } = await scene.call("ADD web", () => scene.ipam().add(argsOf("web"), small));
      t.expect(ips, {
        en: "The first container in 10.0.0.0/29 should get the address that follows the gateway address, in the ips of the result",
        zh: "子网 10.0.0.0/29 里的第一个容器应得到网关之后的地址，并写在结果的 ips 中",
      }).toEqual([{ address: "10.0.0.2/29", gateway: "10.0.0.1" }]);
      t.expect(scene.folder().files.get("10.0.0.2"), {
        en: 'After ADD for eth0 of the container "web", the file 10.0.0.2 should contain its owner. That file is how later runs know that the address is reserved',
        zh: "为容器 web 的 eth0 执行 ADD 之后，文件 10.0.0.2 里应写有它的所有者。插件之后运行时，只能靠这个文件知道地址已被占用",
      }).toBe("web\r\neth0");
    },
  );

  lab.test(
    "addresses.different",
    { en: "Each container gets a different address", zh: "每个容器得到不同的地址" },
    async (t) => {
      const scene = new Scene(t);
      const given = [await add(scene, "a"), await add(scene, "b"), await add(scene, "c")];
      t.expect(given, {
        en: "Three containers should get three different addresses. The plugin is restarted for each ADD, so it cannot keep state in variables",
        zh: "三个容器应得到三个不同的地址。每次 ADD 都会重新启动插件，所以状态不能保存在变量里",
      }).toEqual(["10.0.0.2/29", "10.0.0.3/29", "10.0.0.4/29"]);
    },
  );

  lab.test(
    "addresses.del",
    { en: "DEL releases only its own address", zh: "DEL 只释放自己的地址" },
    async (t) => {
      const scene = new Scene(t);
      await add(scene, "web");
      await scene.call("ADD web, second interface", () =>
        scene.ipam().add(argsOf("web", "eth1"), small),
      );
      await add(scene, "web-2");
      await scene.call("DEL web eth0", () => scene.ipam().del(argsOf("web"), small));
      t.expect(scene.reserved(), {
        en: 'DEL for eth0 of the container "web" should release only 10.0.0.2. The address 10.0.0.3 belongs to eth1 of the same container, and 10.0.0.4 to the container "web-2". Reserved addresses',
        zh: "对容器 web 的 eth0 执行 DEL，应只释放 10.0.0.2。10.0.0.3 属于 web 的 eth1，10.0.0.4 属于 web-2。仍被占用的地址",
      }).toEqual(["10.0.0.3", "10.0.0.4"]);
      t.expect(
        await scene.outcome("DEL web eth0, again", () => scene.ipam().del(argsOf("web"), small)),
        {
          en: "A second DEL for the same interface should succeed, because the runtime retries when it gets no response",
          zh: "对同一个接口再次执行 DEL 应当成功，因为运行时没有收到结果时会重试",
        },
      ).toBe("no error");
    },
  );

  lab.test(
    "addresses.rests",
    {
      en: "An address that was just released is not reused immediately",
      zh: "刚释放的地址不会马上再分出去",
    },
    async (t) => {
      const scene = new Scene(t);
      await add(scene, "old");
      await scene.call("DEL old", () => scene.ipam().del(argsOf("old"), small));
      t.expect(await add(scene, "new"), {
        en: "The only container had 10.0.0.2, and was deleted. A new container should get the next address, because packets may still be sent to the old one",
        zh: "唯一的容器（10.0.0.2）已被删除。新容器应得到下一个地址，因为可能还有数据包发往旧地址",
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
        en: "10.0.0.2 to 10.0.0.6 are all reserved, so ADD for a sixth container should fail",
        zh: "10.0.0.2 到 10.0.0.6 都已占用，为第六个容器执行 ADD 应报错",
      }).toBe("an error");
      await scene.call("DEL c", () => scene.ipam().del(argsOf("c"), small));
      t.expect(await add(scene, "f"), {
        en: "The container that had 10.0.0.4 was deleted, so the next ADD should get that address",
        zh: "占用 10.0.0.4 的容器已被删除，下一次 ADD 应得到这个地址",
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
        en: "Five ADD calls ran concurrently, and each should get a different address. If you check for a file and then write it, another run can write it in between",
        zh: "五次 ADD 并发执行，每次都应得到不同的地址。如果先检查文件是否存在再写入，另一个进程可能在这期间抢先写入",
      }).toEqual(["10.0.0.2/29", "10.0.0.3/29", "10.0.0.4/29", "10.0.0.5/29", "10.0.0.6/29"]);
    },
  );

  lab.test(
    "addresses.both-families",
    {
      en: "ADD reserves one address from each range set, or none at all",
      zh: "每组各分一个地址，否则一个也不分",
    },
    async (t) => {
      const scene = new Scene(t);
      const dual = configOf("n1", [[{ subnet: "10.0.0.0/29" }], [{ subnet: "fd00:10::/126" }]]);
      t.expect(
        {
          "first container": await add(scene, "a", dual),
          "second container": await add(scene, "b", dual),
        },
        {
          en: "There is one IPv4 and one IPv6 range set, so each container should get one address from each",
          zh: "配置了一组 IPv4 范围和一组 IPv6 范围，每个容器应从两组中各得到一个地址",
        },
      ).toEqual({
        "first container": "10.0.0.2/29 fd00:10::2/126",
        "second container": "10.0.0.3/29 fd00:10::3/126",
      });
      await scene.fails("ADD c", () => scene.ipam().add(argsOf("c"), dual));
      t.expect(scene.reserved(), {
        en: "An ADD failed because no IPv6 address was left, so it should have released its IPv4 address too. Reserved addresses",
        zh: "ADD 因 IPv6 地址用完而失败，它已分到的 IPv4 地址也应释放。仍被占用的地址",
      }).toEqual(["10.0.0.2", "10.0.0.3", "fd00:10::2", "fd00:10::3"]);
    },
  );

  lab.test(
    "addresses.killed",
    {
      en: "No address leaks when the plugin is killed during ADD",
      zh: "插件在 ADD 中途被杀，地址也不会泄漏",
    },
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
        for (const pod of ["d", "e"]) given.push(await add(scene, pod));

        const last = await scene.outcome("ADD f", async () =>
          given.push(ipOf(await scene.ipam().add(argsOf("f"), small))),
        );
        t.expect(last, {
          en: "The plugin was killed during ADD b, and the runtime then called DEL b. That should free the last address for ADD f. DEL can release only an address whose file has named its owner from the start. The outcome of ADD f",
          zh: "插件在 ADD b 中途被杀，运行时随后执行了 DEL b，最后一个地址应当因此空出来给 ADD f。地址文件必须在创建时就写明所有者，DEL 才能释放它。ADD f 的结果",
        }).toBe("no error");
        t.expect([...new Set([...given, "10.0.0.2/29"])].length, {
          en: "The plugin was killed during an ADD, and the runtime then called DEL. All five addresses in the range should still be usable. Number of different addresses allocated",
          zh: "插件在 ADD 中途被杀，运行时随后执行了 DEL。范围里的五个地址应当都还能分配。实际分出的不同地址数",
        }).toBe(5);
      });
    },
  );

  lab.test(
    "addresses.last-files",
    {
      en: "Each range set tracks its own last allocated address",
      zh: "每组范围各自记录上次分配的地址",
    },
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
        en: "ADD should continue after the last allocated address of each set, which is 10.0.0.6 in last_reserved_ip.0 and fd00:10::9 in last_reserved_ip.1. The first set has the ranges 10.0.0.0/29 and 10.0.1.0/29, and 10.0.1.2 is reserved",
        zh: "ADD 应从每组上次分配的地址之后继续找：last_reserved_ip.0 是 10.0.0.6，last_reserved_ip.1 是 fd00:10::9。第一组范围是 10.0.0.0/29 和 10.0.1.0/29，其中 10.0.1.2 已被占用",
      }).toBe("10.0.1.3/29 fd00:10::a/120");
      t.expect(
        {
          "last_reserved_ip.0": files.get("last_reserved_ip.0"),
          "last_reserved_ip.1": files.get("last_reserved_ip.1"),
        },
        {
          en: "When ADD returns, each last_reserved_ip file should contain the address that was just allocated from its set",
          zh: "ADD 返回时，每个 last_reserved_ip 文件里应是刚从对应的那组分出的地址",
        },
      ).toEqual({ "last_reserved_ip.0": "10.0.1.3", "last_reserved_ip.1": "fd00:10::a" });
    },
  );

  lab.test(
    "addresses.owners",
    {
      en: "DEL releases all the addresses of one interface, and no others",
      zh: "DEL 释放指定接口的全部地址，不影响其他地址",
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
        en: `DEL ran for the container interfaces web/eth1 (10.0.0.2 and fd00:10::2) and db/eth0 (10.0.0.7). Only the other owners' addresses should stay reserved: ${JSON.stringify(others)}`,
        zh: `对容器接口 web/eth1（10.0.0.2 和 fd00:10::2）和 db/eth0（10.0.0.7）执行了 DEL。应只有其他所有者的地址仍被占用，即 ${JSON.stringify(others)}`,
      }).toEqual(Object.keys(others));
    },
  );

  lab.test(
    "addresses.rollback",
    {
      en: "A failed ADD releases the addresses that it reserved, and no others",
      zh: "失败的 ADD 释放自己占用的地址，不影响其他地址",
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
          en: "ADD for the container interface web/eth0 should fail, because the last of its three range sets is full. Only 10.0.0.2 (web/eth1) and 10.0.1.2 (db/eth0) should stay reserved",
          zh: "三组范围中的最后一组已满，为容器接口 web/eth0 执行 ADD 应失败。之后应只有 10.0.0.2（web/eth1）和 10.0.1.2（db/eth0）仍被占用",
        },
      ).toEqual({ outcome: "an error", reserved: ["10.0.0.2", "10.0.1.2"] });
    },
  );
}
