import { scene } from "@/lib/contract/scene";
import { Raft } from "../solution/raft";
import { triangle, Trio, withoutChance } from "./shared/trio";

/** The reference, except that a server does not wait for votes. */
class TakesOver extends Raft {
  override campaign(): void {
    this.hardState.save(this.hardState.currentTerm + 1, this.name);
    this.becomeLeader();
  }
}

export default scene({
  ...triangle,
  controls: {
    rule: {
      label: { en: "After a timeout", zh: "超时之后" },
      options: [
        { value: "take", label: { en: "take over", zh: "直接接任" } },
        { value: "vote", label: { en: "ask for votes", zh: "请求投票" } },
      ],
    },
    fault: {
      label: { en: "Fault", zh: "故障" },
      options: [
        { value: "cut", label: { en: "n3 is cut off", zh: "n3 断网" } },
        { value: "crash", label: { en: "n1 crashes", zh: "n1 宕机" } },
      ],
    },
  },
  run({ show }, { rule, fault }) {
    const Server = rule === "take" ? TakesOver : Raft;
    const trio = new Trio({
      // The timer of n3 always runs out first.
      make: (capabilities, config) =>
        new Server(capabilities.name === "n3" ? withoutChance(capabilities) : capabilities, config),
    });
    const isCut = fault === "cut";
    const cut = isCut ? ["n1 - n3", "n2 - n3"] : [];
    const isLost = (from: string, to: string) => (isCut ? [from, to].includes("n3") : to === "n1");
    const places = () =>
      trio.places({ timers: true, leaderTone: trio.leaders.length > 1 ? "fail" : "new" });

    trio.server("n1").campaign();
    trio.until(() => trio.leaders.length > 0);
    const heartbeats = trio.deliver();
    show(
      {
        en: "n1 leads. Each of its heartbeats restarts the others' timers.",
        zh: "n1 是 Leader。它的每次心跳都会重置另外两台的定时器。",
      },
      places(),
      { send: heartbeats },
    );

    if (isCut) trio.sim.partition(["n3"], ["n1", "n2"]);
    else trio.sim.process("n1").crash();
    trio.sim.advanceSync(800);
    show(
      isCut
        ? {
            en: "n3 loses its network. It hears nothing, and its timer runs down.",
            zh: "n3 断网了。它什么也收不到，定时器即将到期。",
          }
        : {
            en: "n1 crashes. n3 hears nothing, and its timer runs down.",
            zh: "n1 宕机了。n3 什么也收不到，定时器即将到期。",
          },
      places(),
      { cut },
    );

    trio.until(() => trio.server("n3").role !== "follower");
    const timedOut = places();
    const send = trio.deliver(isLost).filter(({ from }) => from === "n3");

    if (rule === "take") {
      show(
        trio.leaders.length > 1
          ? {
              en: "n3 concludes that n1 is dead, and takes over. Now two leaders accept writes.",
              zh: "n3 认定 n1 已经宕机，自己接任。现在有两个 Leader 在接受写入。",
            }
          : {
              en: "n3 concludes that n1 is dead, and takes over. This time it is right.",
              zh: "n3 认定 n1 已经宕机，自己接任。这一次它猜对了。",
            },
        places(),
        { send, cut },
      );
      return;
    }

    show(
      {
        en: "n3 votes for itself and asks the others. It needs two of the three votes.",
        zh: "n3 投自己一票，再向另外两台拉票。三票里它需要两票。",
      },
      timedOut,
      { send, cut },
    );

    const answers = trio.deliver(isLost).filter(({ to }) => to === "n3" && !isCut);
    show(
      trio.leaders.includes("n3")
        ? {
            en: "n2 agrees. That is a majority, so n3 leads.",
            zh: "n2 同意了。票数过半，n3 成为 Leader。",
          }
        : {
            en: "Nobody answers n3. One vote is no majority, so n1 remains the only leader.",
            zh: "没有人回复 n3。一票不够半数，Leader 仍然只有 n1。",
          },
      places(),
      { send: answers, cut },
    );
  },
});
