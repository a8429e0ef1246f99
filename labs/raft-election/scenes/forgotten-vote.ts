import { scene } from "@/lib/contract/scene";
import type { Capabilities } from "@reconcile/api";
import { Raft } from "../solution/raft";
import { delay, triangle, Trio } from "./shared/trio";

/** The same capabilities, but nothing reaches the disk. */
function withoutDisk(capabilities: Capabilities): Capabilities {
  return { ...capabilities, disk: { ...capabilities.disk, write: () => {} } };
}

export default scene({
  ...triangle,
  controls: {
    vote: {
      label: { en: "The vote is kept", zh: "投票记录" },
      options: [
        { value: "memory", label: { en: "in memory", zh: "只在内存" } },
        { value: "disk", label: { en: "on disk", zh: "写入磁盘" } },
      ],
    },
  },
  run({ show }, { vote }) {
    const trio = new Trio({
      make: (capabilities, config) =>
        new Raft(vote === "memory" ? withoutDisk(capabilities) : capabilities, config),
    });
    const cut = ["n1 - n2"];
    const places = () =>
      trio.places({
        terms: true,
        votes: true,
        leaderTone: trio.leaders.length > 1 ? "fail" : "new",
      });
    const deliver = () => trio.deliver().filter(({ from, to }) => [from, to].includes("n3"));
    trio.sim.partition(["n1"], ["n2"]);

    trio.server("n1").campaign();
    const request = deliver();
    show(
      {
        en: "n1 and n2 cannot reach each other. n1 asks n3 for its vote in term 1.",
        zh: "n1 和 n2 互相连不上。n1 请 n3 在任期 1 投票给自己。",
      },
      places(),
      { send: request, cut },
    );

    const answer = deliver();
    show(
      { en: "n3 agrees, and n1 leads with two votes.", zh: "n3 同意了，n1 以两票当选。" },
      places(),
      { send: answer, cut },
    );

    trio.sim.process("n3").crash();
    trio.sim.advanceSync(2 * delay);
    show({ en: "n3 crashes.", zh: "n3 崩溃了。" }, places(), { cut });

    trio.sim.process("n3").restart();
    trio.sim.advanceSync(delay);
    show(
      trio.server("n3").hardState.votedFor === null
        ? {
            en: "n3 restarts, and knows nothing of its vote.",
            zh: "n3 重启了，完全不记得自己投过票。",
          }
        : {
            en: "n3 restarts, and reads its term and its vote from the disk.",
            zh: "n3 重启了，从磁盘读回任期和投票记录。",
          },
      places(),
      { cut },
    );

    trio.server("n2").campaign();
    const second = deliver();
    show(
      {
        en: "n2 has heard none of this, and asks for a vote in term 1 too.",
        zh: "n2 对这一切毫不知情，也来请求任期 1 的选票。",
      },
      places(),
      { send: second, cut },
    );

    const send = deliver();
    show(
      trio.leaders.length > 1
        ? {
            en: "n3 votes a second time. Term 1 now has two leaders.",
            zh: "n3 又投了一票。任期 1 有了两个 Leader。",
          }
        : {
            en: "n3 refuses n2, because its vote for term 1 is taken.",
            zh: "n3 拒绝了 n2，它在任期 1 的那一票已经投出。",
          },
      places(),
      { send, cut },
    );
  },
});
