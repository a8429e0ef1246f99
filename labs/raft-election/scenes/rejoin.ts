import { scene } from "@/lib/contract/scene";
import { triangle, Trio } from "./shared/trio";

export default scene({
  ...triangle,
  run({ show }) {
    const trio = new Trio();
    const cut = ["n1 - n3", "n2 - n3"];
    const places = () => trio.places({ terms: true });
    const status = () =>
      (["n1", "n3"] as const).map((name) => ({ name, ...trio.server(name).status() }));

    trio.campaign("n1");
    const heal = trio.sim.partition(["n3"], ["n1", "n2"]);
    show(
      { en: "n1 leads in term 1. n3 is cut off.", zh: "n1 是任期 1 的 Leader。n3 被隔离了。" },
      places(),
      { cut },
    );

    const timeOut = (term: number) => {
      trio.until(() => trio.term("n3") === term);
      return trio.deliver(() => true).filter(({ from }) => from === "n3");
    };

    const first = timeOut(2);
    show(
      { en: "n3 starts an election, which nobody hears of.", zh: "n3 发起选举，但谁也收不到。" },
      places(),
      { send: first, cut },
    );

    const later = timeOut(7);
    show(
      {
        en: `It tries again and again, and reaches term ${trio.term("n3")}. The others work normally.`,
        zh: `它一次次重试，任期涨到了 ${trio.term("n3")}。另外两台一切正常。`,
      },
      places(),
      { send: later, cut },
    );

    const before = status();
    heal();
    show(
      {
        en: "The network is back, and n1's next heartbeat reaches n3.",
        zh: "网络恢复，n1 的下一次心跳到达了 n3。",
      },
      places(),
      {
        send: [{ from: "n1", to: "n3", label: { en: "heartbeat", zh: "心跳" } }],
      },
    );

    trio.until(() => trio.term("n1") === trio.term("n3"));
    const after = status();
    show(
      {
        en: `n3 replies with term ${trio.term("n3")}, so n1 steps down. Nobody can write now.`,
        zh: `n3 回复任期 ${trio.term("n3")}，n1 只好退位。现在谁也写不了。`,
      },
      places(),
      {
        send: [
          {
            from: "n3",
            to: "n1",
            label: { en: `term ${trio.term("n3")}`, zh: `任期 ${trio.term("n3")}` },
            tone: "warn",
          },
        ],
      },
    );

    const steppedDown = trio.sim.now;
    trio.until(() => trio.leaders.length > 0);
    const pause = ((trio.sim.now - steppedDown) / 1000).toFixed(1);
    show(
      {
        en: `n3's return has forced a new election. Nobody could write for ${pause} s, until ${trio.leaders[0]} won it.`,
        zh: `n3 一回来，集群就被迫重新选举。到 ${trio.leaders[0]} 当选为止，有 ${pause} s 无法写入。`,
      },
      places(),
    );
    return { before, after };
  },
});
