import type { RequestVote } from "@reconcile/api";
import { Logs } from "@/labs/raft-log/public/generators";
import { generator, listed, offerCombinations, shuffled } from "@/lib/contract/generator";

const candidates = ["n2", "n3", "n4", "n5", "n6", "n7"];

interface Story {
  /** The terms of the entries in n1's log. */
  readonly log: readonly number[];
  readonly requests: readonly RequestVote[];
  /** n1 restarts before the request with this index. */
  readonly restart: number;
}

/**
 * Returns whether the reference grants each request.
 * @param forgets says whether n1 loses its vote before the request with this index
 */
function findVotes(
  { log, requests, restart }: Story,
  forgets: (index: number) => boolean = () => false,
): boolean[] {
  const logs = new Logs({
    logs: { n1: log, ...Object.fromEntries(candidates.map((name) => [name, []])) },
  });
  for (const [index, request] of requests.entries()) {
    if (index === restart) {
      logs.sim.process("n1").crash();
      logs.sim.process("n1").restart();
      logs.hop();
    }
    const voter = logs.server("n1");
    if (forgets(index)) voter.hardState.save(voter.hardState.currentTerm, null);
    voter.onMessage(request.candidateId, request);
  }
  return logs.sent.flatMap(({ message }) =>
    message.type === "RequestVoteResponse" ? message.voteGranted : [],
  );
}

export default generator({
  title: { en: "Which candidates get a server's vote", zh: "哪些 Candidate 能得到选票" },
  section: "up-to-date",
  draw(random) {
    const lastTerm = random.int(2, 4);
    const log = Array<number>(random.int(4, 7)).fill(lastTerm);
    const requests = shuffled(random, candidates).map((candidateId, index): RequestVote => ({
      type: "RequestVote",
      term: lastTerm + 2 + Math.floor(index / 2) + random.int(0, 1),
      candidateId,
      lastLogTerm: lastTerm + random.int(-1, 1),
      lastLogIndex: log.length + random.int(-2, 2),
    }));
    const restart = random.int(1, 5);
    const story = { log, requests, restart };
    const right = findVotes(story);
    if (!right.includes(true)) return undefined;

    const misreading = (change: Partial<RequestVote>) =>
      findVotes({ ...story, requests: requests.map((request) => ({ ...request, ...change })) });
    const choices = offerCombinations(
      random,
      (votes) => {
        const names = requests.filter((_, index) => votes[index]).map((each) => each.candidateId);
        return names.length > 0 ? listed(names) : { en: "None", zh: "都得不到" };
      },
      [
        right,
        {
          en: "n1 adopts every later term, even from a candidate that it refuses, and refuses earlier terms. In each term, it votes for the first candidate whose log is not behind its own. The restart changes nothing.",
          zh: "n1 见到更大的任期就采用，哪怕它拒绝了对方；更小的任期一律拒绝。每个任期里，它把票投给第一个日志不比自己旧的 Candidate。重启对此没有影响。",
        },
      ],
      [
        [
          findVotes(story, (index) => index === restart),
          {
            en: "That loses the vote in the restart. The vote is on disk before the response is sent.",
            zh: "这是认为重启会丢掉投票记录。投票在回复之前就已写入磁盘。",
          },
        ],
        [
          findVotes(story, () => true),
          {
            en: "That votes twice in one term, which could give the term two leaders.",
            zh: "这是在同一个任期里投了两次票，可能选出两个 Leader。",
          },
        ],
        [
          misreading({ lastLogTerm: lastTerm }),
          {
            en: "That compares the logs only by length. The term of the last entry comes first.",
            zh: "这是只比较日志的长度。应当先比最后一个条目的任期。",
          },
        ],
        [
          misreading({ lastLogIndex: log.length }),
          {
            en: "That compares only the last entries' terms. If they are equal, a shorter log is behind.",
            zh: "这是只比较最后一个条目的任期。任期相同时，较短的日志更旧。",
          },
        ],
        [
          misreading({ lastLogTerm: lastTerm + 1 }),
          {
            en: "That votes for the first candidate that asks. A server refuses a log that is behind its own.",
            zh: "这是谁先请求就投给谁。服务器不会投给日志比自己旧的 Candidate。",
          },
        ],
        [
          right.map((_, index) => index === right.indexOf(true)),
          {
            en: "That keeps the first vote forever. A server has a new vote in each later term.",
            zh: "这是认为投过一次就不能再投。每进入一个新任期，服务器就又有一票。",
          },
        ],
      ],
    );
    if (!choices) return undefined;

    const next = requests[restart]!.candidateId;

    return {
      given: [
        {
          en: `n1 is a follower in term ${lastTerm}, in plain Raft. Its log ends at index ${log.length}, with an entry from term ${lastTerm}. Its election timer does not go off. Just before the request from ${next}, it crashes and restarts.`,
          zh: `集群运行基础版 Raft，n1 是任期 ${lastTerm} 的 Follower，日志最后一个条目的索引是 ${log.length}、任期是 ${lastTerm}。它的选举定时器一直没有到期。就在 ${next} 的请求到达之前，它崩溃并重启了一次。`,
        },
        {
          caption: {
            en: "n1 gets only these vote requests, in this order",
            zh: "n1 只收到这些投票请求，顺序如下",
          },
          columns: [
            "Candidate",
            { en: "Its term", zh: "它的任期" },
            { en: "Last entry's term", zh: "最后条目的任期" },
            { en: "Last entry's index", zh: "最后条目的索引" },
          ],
          rows: requests.map((each) =>
            [each.candidateId, each.term, each.lastLogTerm, each.lastLogIndex].map(String),
          ),
        },
      ],
      prompt: { en: "Which candidates get n1's vote?", zh: "哪些 Candidate 能得到 n1 的选票？" },
      ...choices,
    };
  },
});
