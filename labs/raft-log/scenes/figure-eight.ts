import { scene } from "@/lib/contract/scene";
import { figureEight, moments } from "../figure-eight";
import { logPlaces, Logs } from "./shared/logs";

const names = ["n1", "n2", "n3", "n4", "n5"];

export default scene({
  layout: ["n1 n2 n3", "n4 n5 ."],
  phone: ["n1 n2", "n3 n4", "n5 ."],
  places: logPlaces(names, 3),
  controls: {
    copied: {
      label: { en: "In term 4, n1 copies", zh: "n1 在任期 4 复制了" },
      options: [
        { value: "old", label: { en: "only t2", zh: "只有 t2" } },
        { value: "own", label: { en: "t2 and t4", zh: "t2 和 t4" } },
      ],
    },
  },
  run({ show }, { copied }) {
    const logs = new Logs({
      logs: Object.fromEntries(names.map((name) => [name, [1]])),
      maxEntries: 1,
    });
    figureEight(logs.sim, (name) => logs.server(name), 1, copied === "own");

    const at = (time: number) => {
      logs.sim.runSync({ until: time });
      return logs.terms(2);
    };

    const holders = () =>
      names.filter((name) => logs.sim.process(name).running && logs.termsOf(name).includes(2));

    show(
      {
        en: "Five servers have one entry, from term 1.",
        zh: "五台服务器都只有一个条目，属于任期 1。",
      },
      at(0),
    );

    show(
      {
        en: "n1 leads in term 2. Its entry t2 reaches only n2.",
        zh: "n1 是任期 2 的 Leader，它的条目 t2 只复制到了 n2。",
      },
      at(moments.first + 50),
      {
        send: [{ from: "n1", to: "n2", label: "t2" }],
      },
    );

    show(
      {
        en: "n1 crashes. n3 and n4 elect n5, whose entry t3 reaches nobody.",
        zh: "n1 宕机。n3 和 n4 选出 n5，它的条目 t3 没能复制给任何人。",
      },
      at(moments.second + 50),
    );

    const third = at(moments.third + 50);
    const before = holders();
    show(
      copied === "own"
        ? {
            en: `n5 crashes, and n1 leads again. ${before.length} servers now have t2, and t4 after it.`,
            zh: `n5 宕机，n1 再次当选。现在 ${before.length} 台都有 t2，后面还跟着 t4。`,
          }
        : {
            en: `n5 crashes, and n1 leads again. It copies t2 to n3, so ${before.length} of the five have it.`,
            zh: `n5 宕机，n1 再次当选，把 t2 复制给 n3。五台里已有 ${before.length} 台保存了它。`,
          },
      third,
    );

    const election = at(moments.fourth + 2.5);
    const won = logs.server("n5").role === "leader";
    show(
      won
        ? {
            en: "n1 crashes, and n5 returns. Its t3 is later than t2, so it gets the votes.",
            zh: "n1 宕机，n5 回来了。它的 t3 比 t2 新，所以拿到了选票。",
          }
        : {
            en: "n1 crashes, and n5 returns. Its t3 is older than t4, so n2 and n3 refuse to vote for it.",
            zh: "n1 宕机，n5 回来了。它的 t3 比 t4 旧，n2 和 n3 不会投给它。",
          },
      election,
    );

    show(
      won
        ? {
            en: "n5 replaces t2 with its own entries. A majority of copies did not save it.",
            zh: "n5 用自己的条目覆盖了 t2。副本过半也没能保住它。",
          }
        : {
            en: "Only a server that has t4 can win now, and every such server has t2.",
            zh: "现在只有持有 t4 的服务器才能当选，而它们都有 t2。",
          },
      at(moments.end),
    );

    return {
      before,
      after: holders(),
      winner: names.find(
        (name) => logs.sim.process(name).running && logs.server(name).role === "leader",
      ),
    };
  },
});
