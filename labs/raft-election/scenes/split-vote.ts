import { scene } from "@/lib/contract/scene";
import { Raft } from "../solution/raft";
import { servers, triangle, Trio, withoutChance } from "./shared/trio";

export default scene({
  ...triangle,
  controls: {
    timeout: {
      label: { en: "Timeout", zh: "超时时间" },
      options: [
        { value: "fixed", label: { en: "always 1 s", zh: "固定 1 s" } },
        { value: "random", label: { en: "random, 1 to 2 s", zh: "随机 1 到 2 s" } },
      ],
    },
  },
  run({ show }, { timeout }) {
    const trio = new Trio({
      make: (capabilities, config) =>
        new Raft(timeout === "fixed" ? withoutChance(capabilities) : capabilities, config),
    });
    const places = () => trio.places({ terms: true, votes: true, timers: true });
    const now = () => ({ time: trio.sim.now });
    const candidates = () => servers.filter((name) => trio.server(name).role === "candidate");

    show(
      {
        en: "There is no leader, and all three timers start together.",
        zh: "现在没有 Leader，三个定时器同时开始计时。",
      },
      places(),
      now(),
    );

    trio.sim.advanceSync(900);
    show({ en: "The timers run down.", zh: "定时器在倒计时。" }, places(), now());

    trio.until(() => candidates().length > 0);
    const [first, ...rivals] = candidates();
    if (rivals.length === 0) {
      const send = trio.deliver();
      show(
        {
          en: `The timer of ${first} runs out first. The others still have their votes to give.`,
          zh: `${first} 的定时器最先到期，这时另外两台的票都还在。`,
        },
        places(),
        { send, ...now() },
      );
      const votes = trio.deliver();
      show(
        {
          en: `${trio.leaders[0]} has won before anyone else has started.`,
          zh: `别人还没开始竞选，${trio.leaders[0]} 已经当选。`,
        },
        places(),
        { send: votes, ...now() },
      );
      return;
    }

    show(
      {
        en: "All three run out at once, and each server votes for itself.",
        zh: "三个定时器同时到期，每台都把票投给了自己。",
      },
      places(),
      now(),
    );

    trio.deliver();
    const refusals = trio
      .deliver()
      .filter(
        ({ from, to }) =>
          to === servers[(servers.findIndex((name) => name === from) + 1) % servers.length],
      );
    show(
      {
        en: "Nobody has a vote left to give, so all three lose and become followers again.",
        zh: "谁都没有多余的票，三台全部落选，退回 Follower。",
      },
      places(),
      { send: refusals, ...now() },
    );

    trio.until(() => trio.term("n1") === 2);
    show(
      {
        en: "A second later they try again, all at the same moment.",
        zh: "一秒之后再选一次，三台又是同时开始。",
      },
      places(),
      now(),
    );
    // The scene ends during an election, because a candidate that has lost is a follower again.
    trio.until(() => trio.term("n1") === 10);
    show(
      {
        en: `Election ${trio.term("n1")} starts the same way. The cluster still has ${trio.leaders.length} leaders.`,
        zh: `第 ${trio.term("n1")} 次选举还是这样开场，Leader 仍是 ${trio.leaders.length} 个。`,
      },
      places(),
      now(),
    );
  },
});
