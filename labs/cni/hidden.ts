import { suite } from "@/lib/grader/harness/api";
import { addressOf } from "@/labs/world/network/packet";
import { killedAnywhere } from "./behaviours/life";
import { Scene, argsOf, configOf } from "./behaviours/scene";
import type { Modules } from "./behaviours/student";
import { hiddenCases } from "./hidden-cases";

/** Eight addresses for pods that come and go: it is often full. */
const config = configOf("n1", [
  [{ subnet: "10.244.1.0/29" }, { subnet: "10.244.1.8/29", gateway: "10.244.1.9" }],
]);

/** The hidden tests. Titles name behaviours, nothing computed. */
export default suite<Modules>((lab) => {
  lab.group(
    "addresses",
    { en: "Stage 2: an address for each container", zh: "阶段 2：每个容器一个地址" },
    () => {
      lab.test(
        "hidden.any-order",
        {
          en: "Containers that come and go in any order never share an address",
          zh: "容器以任意顺序创建和删除，地址从不重复",
        },
        (t) =>
          t.seeds(3, async (seed) => {
            const scene = new Scene(t, { seed });
            const { random } = scene.sim;
            const held = new Map<string, string>();
            for (let round = 0; round < 12; round++) {
              const starting = Array.from(
                { length: 1 + random.int(0, 2) },
                (_, i) => `p${round}-${i}`,
              );
              const ending = [...held.keys()].filter(() => random.next() < 0.4);
              await scene.call("containers come and go", () =>
                Promise.all([
                  ...ending.map((pod) => scene.ipam().del(argsOf(pod), config)),
                  ...starting.map(async (pod) => {
                    const result = await scene
                      .ipam()
                      .add(argsOf(pod), config)
                      .catch(() => undefined);
                    const address = result?.ips?.[0]?.address;
                    if (address !== undefined) held.set(pod, address);
                  }),
                ]),
              );
              for (const pod of ending) held.delete(pod);
              // The range is still empty: none of the first containers may go without.
              if (round === 0) {
                t.expect(held.size, {
                  en: "The range is still empty, so each of the first containers should get an address. Number of containers that got one",
                  zh: "范围还空着，最初的几个容器都应分到地址。实际分到的个数",
                }).toBe(starting.length);
              }
              t.expect(new Set(held.values()).size, {
                en: "Every container should have a different address. Number of different addresses",
                zh: "每个容器的地址都应不同。不同地址的个数",
              }).toBe(held.size);
            }
          }),
      );
    },
  );

  lab.group("cleanup", { en: "Stage 4: cleaning up", zh: "阶段 4：清理" }, () => {
    lab.test(
      "hidden.killed-del",
      { en: "A DEL that was killed can be repeated", zh: "DEL 中途被杀死后可以重试" },
      (t) =>
        killedAnywhere(t, async (life) => {
          const scene = new Scene(t);
          await scene.pod("web");
          await scene.outcome("DEL web", () =>
            scene.bridge({ life }).del(argsOf("web"), configOf()),
          );
          const used = addressOf(scene.network(), argsOf("web").netns) !== undefined;
          t.expect(used && scene.reserved().length === 0, {
            en: "An address was released while an interface still had it",
            zh: "地址还配在接口上，就被释放了",
          }).toBe(false);
          await scene.call("DEL web, again", () => scene.bridge().del(argsOf("web"), configOf()));
          t.expect(scene.reserved(), {
            en: "After DEL is repeated, no address should be reserved",
            zh: "重试 DEL 之后，不应再有地址被占用",
          }).toEqual([]);
        }),
    );
  });

  hiddenCases(lab);
});
