import { scene } from "@/lib/contract/scene";
import type { Json, RaftMessage } from "@reconcile/api";
import { Server } from "../solution/server";
import { logPlaces, Logs } from "./shared/logs";

/** The reference, except that a follower accepts any entry at `prevLogIndex`, whatever its term. */
class ComparesIndex extends Server {
  override onMessage(from: string, json: Json): void {
    const message = json as RaftMessage;
    if (message.type !== "AppendEntries") return super.onMessage(from, json);
    const prevLogTerm = this.log.term(message.prevLogIndex) ?? message.prevLogTerm;
    super.onMessage(from, { ...message, prevLogTerm });
  }
}

export default scene({
  layout: ["n2", "n1"],
  places: logPlaces(["n1", "n2"], 5),
  links: ["n2 - n1"],
  controls: {
    check: {
      label: { en: "The follower compares", zh: "Follower 比较" },
      options: [
        { value: "index", label: { en: "the index", zh: "只比索引" } },
        { value: "term", label: { en: "index and term", zh: "索引和任期" } },
      ],
    },
  },
  run({ show }, { check }) {
    const logs = new Logs({
      logs: { n1: [1, 1, 2, 2], n2: [1, 1, 3, 3], n3: [1, 1, 3, 3] },
      server: check === "index" ? ComparesIndex : Server,
    });

    const places = () => {
      const { n1 = [], n2 = [] } = logs.terms(2);
      return { n1, n2 };
    };

    const lastAppend = () =>
      logs.sent
        .flatMap(({ to, message }) =>
          to === "n1" && message.type === "AppendEntries" ? [message] : [],
        )
        .at(-1)!;

    const isAccepted = () => {
      const reply = logs.sent.findLast(({ from }) => from === "n1")?.message;
      return reply?.type === "AppendEntriesResponse" && reply.success;
    };

    show(
      {
        en: "Each slot shows an entry's term. Entries 3 and 4 of n1 never reached anyone else.",
        zh: "每格写的是条目的任期。n1 的第 3、4 条从未复制给别人。",
      },
      places(),
    );

    logs.server("n2").campaign();
    while (logs.server("n2").role !== "leader") logs.hop();
    for (;;) {
      const { prevLogIndex: index, prevLogTerm: term } = lastAppend();
      show(
        index === 4
          ? {
              en: `n2 sends a new entry, which follows its entry ${index} from term ${term}.`,
              zh: `n2 发来一个新条目，并注明它前面是第 ${index} 条，任期 ${term}。`,
            }
          : {
              en: `n2 goes back, and sends everything after its entry ${index} from term ${term}.`,
              zh: `n2 往前退，把第 ${index} 条（任期 ${term}）之后的条目全部发来。`,
            },
        places(),
        {
          send: [
            {
              from: "n2",
              to: "n1",
              label: { en: `after ${index}, t${term}`, zh: `接第 ${index} 条 t${term}` },
            },
          ],
        },
      );

      logs.hop();
      if (isAccepted()) break;

      const own = logs.termsOf("n1")[index - 1];
      show(
        {
          en: `Entry ${index} of n1 is from term ${own}, so n1 refuses.`,
          zh: `n1 的第 ${index} 条属于任期 ${own}，对不上，于是拒绝。`,
        },
        places(),
        {
          send: [{ from: "n1", to: "n2", label: { en: "no", zh: "拒绝" }, tone: "fail" }],
        },
      );
      logs.hop();
    }

    show(
      logs.termsOf("n1").join() === logs.termsOf("n2").join()
        ? {
            en: "The logs match at entry 2. n1 replaces what follows it, and the logs are equal.",
            zh: "第 2 条对上了。n1 替换掉它后面的条目，两份日志恢复一致。",
          }
        : {
            en: "n1 has an entry 4, so it accepts. The logs still differ, and nobody knows.",
            zh: "n1 有第 4 条，于是接受了。两份日志仍然不同，却没有人发现。",
          },
      places(),
      { send: [{ from: "n1", to: "n2", label: "ok", tone: "ok" }] },
    );
  },
});
