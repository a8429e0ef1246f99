import { Logs } from "@/labs/raft-log/public/generators";
import {
  generator,
  numbered,
  offerOutcomes,
  shuffled,
  type Random,
} from "@/lib/contract/generator";
import type { Text } from "@/lib/contract/text";

interface Response {
  readonly from: string;
  readonly term: number;
  readonly voteGranted: boolean;
}

/** Each voter responds in this term. Two also did in the last one, and one message arrives twice. */
function drawResponses(random: Random, voters: readonly string[], term: number): Response[] {
  const current = voters.map((from): Response => {
    const voteGranted = random.int(0, 3) > 0;
    return { from, term: voteGranted ? term : term + random.int(0, 1), voteGranted };
  });
  const delayed = shuffled(random, voters)
    .slice(0, 2)
    .map((from) => ({ from, term: term - 1, voteGranted: true }));
  return shuffled(random, [...current, ...delayed, random.pick(current)]);
}

/** Returns the number of the response that makes the reference the leader, or 0 if none does. */
function findDecidingResponse(
  servers: readonly string[],
  term: number,
  responses: readonly Response[],
): number {
  const logs = new Logs({ logs: Object.fromEntries(servers.map((name) => [name, [term - 1]])) });
  const candidate = logs.server("n1");
  candidate.campaign();
  for (const [index, { from, ...response }] of responses.entries()) {
    candidate.onMessage(from, { type: "RequestVoteResponse", ...response });
    if (candidate.role === "leader") return index + 1;
  }
  return 0;
}

function describe(number: number): Text {
  return number > 0
    ? { en: `With response ${number}`, zh: `收到第 ${number} 条回复时` }
    : { en: "With none of them", zh: "这些回复都不能让它当选" };
}

export default generator({
  title: { en: "The response that decides an election", zh: "哪条回复决定了选举" },
  section: "roles",
  // The number of the deciding response, or 0 if there is none. All are equally likely.
  variants: ["0", "2", "3", "4", "5", "6", "7"],
  draw(random, variant) {
    const servers = Array.from({ length: random.int(5, 7) }, (_, index) => `n${index + 1}`);
    const term = random.int(3, 8);
    const responses = drawResponses(random, servers.slice(1), term);
    const run = (read: readonly Response[]) => findDecidingResponse(servers, term, read);
    const right = run(responses);
    if (right !== Number(variant)) return undefined;

    const quorum = Math.floor(servers.length / 2) + 1;
    const granted = responses.flatMap((each, index) =>
      each.voteGranted && each.term === term ? { from: each.from, number: index + 1 } : [],
    );
    const distinct = granted.filter(
      (each) => granted.find(({ from }) => from === each.from) === each,
    );
    const nth = (votes: typeof granted, count: number) => votes[count - 1]?.number ?? 0;

    const choices = offerOutcomes(
      random,
      describe,
      [
        right,
        {
          en: `Besides its own vote, n1 needs votes in term ${term} from ${quorum - 1} different servers. They must arrive before any message from a later term, which makes it a follower.`,
          zh: `除了自己的一票，n1 还需要 ${quorum - 1} 台不同的服务器在任期 ${term} 投给它。这些票必须先于任期更大的消息到达，否则它已经变回 Follower。`,
        },
      ],
      [
        [
          run(responses.map((each) => ({ ...each, term: Math.min(each.term, term) }))),
          {
            en: "That keeps counting after a message from a later term. Such a message makes the candidate a follower.",
            zh: "这是在收到更大的任期之后继续计票。那条消息已经让 Candidate 变回了 Follower。",
          },
        ],
        [
          run(responses.map((each) => ({ ...each, term: Math.max(each.term, term) }))),
          {
            en: "That counts a vote from an earlier term, which belongs to another election.",
            zh: "这算上了更早任期的选票，那属于另一次选举。",
          },
        ],
        [
          nth(granted, quorum - 1),
          {
            en: "That counts messages instead of servers. A response that arrives twice is one vote.",
            zh: "这数的是消息，而不是服务器。同一条回复到达两次，也只算一票。",
          },
        ],
        [
          nth(distinct, quorum),
          {
            en: "That waits for one vote too many. The candidate's vote for itself counts too.",
            zh: "这多等了一票。Candidate 投给自己的一票也算数。",
          },
        ],
        [
          nth(distinct, quorum - 2),
          {
            en: "That is one vote too few. A candidate needs more than half of all servers.",
            zh: "这还差一票。Candidate 需要全部服务器中超过半数的选票。",
          },
        ],
        [
          responses.length,
          {
            en: "That waits for every response. The election is decided by a majority or a later term, whichever comes first.",
            zh: "这是等到了所有回复。多数票和更大的任期，哪个先到，选举就由哪个决定。",
          },
        ],
        [
          0,
          {
            en: "That gives up too early. A majority is complete before any later term arrives, and a refusal in the same term does not end the election.",
            zh: "这放弃得太早了。凑齐多数票之前并没有出现更大的任期，同一任期里的拒绝也不会终止选举。",
          },
        ],
      ],
    );
    if (!choices) return undefined;

    return {
      given: [
        {
          en: `A cluster of ${servers.length} servers runs plain Raft. n1's election in term ${term - 1} has timed out, and it has just started one in term ${term}. Its timer does not go off again.`,
          zh: `一个有 ${servers.length} 台服务器的集群运行基础版 Raft。n1 在任期 ${term - 1} 的选举超时了，刚刚发起任期 ${term} 的选举。此后它的定时器没有再到期。`,
        },
        numbered({
          caption: { en: "The responses that now reach n1", zh: "随后到达 n1 的回复" },
          columns: [
            { en: "From", zh: "来自" },
            { en: "Term", zh: "任期" },
            { en: "Vote", zh: "投票" },
          ],
          rows: responses.map((each) => [
            each.from,
            `${each.term}`,
            each.voteGranted ? { en: "granted", zh: "同意" } : { en: "refused", zh: "拒绝" },
          ]),
        }),
      ],
      prompt: {
        en: "With which response does n1 become the leader?",
        zh: "n1 收到哪条回复时成为 Leader？",
      },
      ...choices,
    };
  },
});
