import { isUpToDate, type LastEntry } from "@/labs/raft-election/solution/up_to_date";
import { Votes } from "@/labs/raft-election/solution/votes";
import { generator, listed, sentences, shuffled, type Random } from "@/lib/contract/generator";
import type { Text } from "@/lib/contract/text";

const names = ["n1", "n2", "n3", "n4", "n5"];

interface Server extends LastEntry {
  readonly name: string;
  /** The terms of its entries. */
  readonly log: readonly number[];
}

/** Logs that a cluster can really have: at most two servers kept entries of the old leader that the new one lacked. */
function drawServers(random: Random): Server[] {
  const old = random.int(1, 2);
  const newer = old + random.int(1, 2);
  const shared = random.int(1, 2);
  const tails = [old, old, newer, newer, newer].map((term) =>
    Array<number>(random.int(0, term === old ? 4 : 2)).fill(term),
  );
  return shuffled(random, tails).map((tail, index) => {
    const log = [...Array<number>(shared).fill(old), ...tail];
    return { name: names[index]!, log, lastIndex: log.length, lastTerm: log.at(-1)! };
  });
}

/** The candidate asks every running server first, in a cluster of `members`. */
function campaign(candidate: Server, running: readonly Server[], members: readonly string[]) {
  const votes = new Votes(members);
  for (const voter of running) votes.record(voter.name, isUpToDate(candidate, voter));
  const voters = [...votes.votes].filter(([, granted]) => granted).map(([name]) => name);
  return { name: candidate.name, voters, wins: votes.result() === "won" };
}

function winners(running: readonly Server[], members: readonly string[]): string[] {
  return running.filter((one) => campaign(one, running, members).wins).map(({ name }) => name);
}

function label(servers: readonly string[]): Text {
  if (servers.length === 0) return { en: "None of them", zh: "都不能" };
  return servers.length === 1
    ? { en: `Only ${servers[0]}`, zh: `只有 ${servers[0]}` }
    : listed(servers);
}

export default generator({
  title: { en: "Who can win an election", zh: "谁能赢得选举" },
  section: "up-to-date",
  variants: ["0", "1", "1", "2", "2"],
  draw(random, variant) {
    const servers = drawServers(random);
    const down = shuffled(random, servers).slice(0, Number(variant));
    const running = servers.filter((server) => !down.includes(server));
    const results = running.map((candidate) => campaign(candidate, running, names));
    const right = winners(running, names);

    const tally = ({ name, voters }: (typeof results)[number]): Text => {
      const others = listed(voters.filter((voter) => voter !== name));
      return voters.length === 1
        ? { en: `${name} gets only its own vote.`, zh: `${name} 只有自己的一票。` }
        : {
            en: `${name} gets ${voters.length} votes, from itself and from ${others.en}.`,
            zh: `${name} 得到 ${voters.length} 票，来自它自己以及 ${others.zh}。`,
          };
    };

    const byLength = winners(
      running.map((server) => ({ ...server, lastTerm: 1 })),
      names,
    );
    if (String(byLength) === String(right)) return undefined;

    const mistakes: [servers: string[], why: Text][] = [
      [
        byLength,
        {
          en: "The term of the last entry counts before the log's length.",
          zh: "先比最后一个条目的任期，任期相同才比日志长度。",
        },
      ],
      [
        results.filter(({ voters }) => voters.length === running.length).map(({ name }) => name),
        {
          en: "A winner needs three votes, not the most up-to-date log of all.",
          zh: "当选只需要三票，日志不必是所有服务器中最新的。",
        },
      ],
      [
        results.filter(({ voters }) => voters.length >= 2).map(({ name }) => name),
        {
          en: "A winner needs a majority of all five servers, whether they are up or not.",
          zh: "当选需要全部五台服务器中的多数票，宕机的也要算进总数。",
        },
      ],
      [
        running.map(({ name }) => name),
        {
          en: "Asking first is not enough, because a server refuses a log that is behind its own.",
          zh: "光抢先还不够，服务器不会投给日志比自己旧的 Candidate。",
        },
      ],
      [
        [],
        {
          en: "Enough servers are running to form a majority.",
          zh: "还在运行的服务器足够构成多数派。",
        },
      ],
    ];

    const wrong = mistakes.flatMap(([chosen, why]) => {
      const counterexample = results.find(({ name, wins }) => wins !== chosen.includes(name));
      if (!counterexample) return [];
      const reason = sentences(why, tally(counterexample));
      return { value: String(chosen), text: label(chosen), reason };
    });
    const options = [
      {
        value: String(right),
        text: label(right),
        reason: sentences(
          {
            en: "A server refuses a log that is behind its own. It compares the last terms first, and then the lengths.",
            zh: "服务器不会投给日志比自己旧的 Candidate：先比最后一个条目的任期，再比长度。",
          },
          ...results.filter(({ wins }) => wins).map(tally),
        ),
      },
      ...wrong.filter(({ value }, i) => wrong.findIndex((one) => one.value === value) === i),
    ].slice(0, 4);
    if (options.length < 4) return undefined;

    return {
      given: [
        {
          caption: {
            en: "Five Raft servers without a leader",
            zh: "五台 Raft 服务器，没有 Leader",
          },
          columns: [
            { en: "Server", zh: "服务器" },
            { en: "Terms of its log's entries", zh: "日志中各条目的任期" },
            { en: "State", zh: "状态" },
          ],
          rows: servers.map((server) => [
            server.name,
            `\`${server.log.join(" ")}\``,
            down.includes(server) ? { en: "*down*", zh: "*宕机*" } : { en: "up", zh: "运行" },
          ]),
        },
      ],
      prompt: {
        en: "Which servers can win the next election, if they are the first to ask for votes?",
        zh: "哪些服务器只要率先拉票，就能赢得下一次选举？",
      },
      answer: String(right),
      options,
    };
  },
});
