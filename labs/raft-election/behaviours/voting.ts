import { Scene } from "./scene";
import type { Builder } from "./student";

export function votingTests(lab: Builder): void {
  lab.test(
    "vote.granted",
    {
      en: "A server gives its vote to the first candidate that asks",
      zh: "服务器把票投给第一个来拉票的 Candidate",
    },
    async (t) => {
      const scene = new Scene(t);
      t.expect(await scene.requestVote("n2", 1), {
        en: "n1 is new and has not voted yet. n2 asks for its vote in term 1. n1's RequestVoteResponse",
        zh: "n1 刚启动，没给谁投过票。n2 在任期 1 向它拉票，n1 的 RequestVoteResponse",
      }).toEqual({ term: 1, voteGranted: true });
      t.expect(scene.status.votedFor, {
        en: "n1's status().votedFor after that",
        zh: "之后 n1 的 status().votedFor",
      }).toBe("n2");
    },
  );

  lab.test(
    "vote.one-a-term",
    {
      en: "A server has one vote per term, so it refuses the second candidate",
      zh: "一个任期只有一票：第二个 Candidate 被拒绝",
    },
    async (t) => {
      const scene = new Scene(t);
      await scene.requestVote("n2", 1);
      t.expect(await scene.requestVote("n3", 1), {
        en: "n1 voted for n2 in term 1; then n3 asks in the same term. n1's answer to n3",
        zh: "n1 在任期 1 已经投给 n2，n3 又在同一任期来拉票。n1 给 n3 的回复",
      }).toEqual({ term: 1, voteGranted: false });
      t.expect(scene.status.votedFor, {
        en: "n1's status().votedFor after that refusal",
        zh: "拒绝之后，n1 的 status().votedFor",
      }).toBe("n2");
    },
  );

  lab.test(
    "vote.asked-again",
    {
      en: "A candidate that asks again gets the same vote again",
      zh: "已经拿到这一票的 Candidate 再次拉票，照样同意",
    },
    async (t) => {
      const scene = new Scene(t);
      await scene.requestVote("n2", 1);
      t.expect(await scene.requestVote("n2", 1), {
        en: "n1 voted for n2, but the answer was lost, so n2 asks again in the same term. n1's second answer",
        zh: "n1 投给了 n2，但回复在路上丢了，n2 在同一任期又来拉票。n1 的第二次回复",
      }).toEqual({ term: 1, voteGranted: true });
    },
  );

  lab.test(
    "vote.earlier-term",
    {
      en: "A candidate from an earlier term is refused, and learns the current term",
      zh: "更早任期的 Candidate 被拒绝，并得知当前任期",
    },
    async (t) => {
      const scene = new Scene(t);
      await scene.requestVote("n2", 5);
      t.expect(await scene.requestVote("n3", 4), {
        en: "n1 is in term 5; n3 asks in term 4. n1's answer must contain its own term, so that n3 learns of it",
        zh: "n1 已在任期 5，n3 在任期 4 来拉票。n1 的回复里应是自己的任期，好让 n3 知道",
      }).toEqual({ term: 5, voteGranted: false });
      t.expect(scene.status.currentTerm, {
        en: "n1's term afterwards. A term never goes down",
        zh: "之后 n1 的任期：任期只升不降",
      }).toBe(5);
      t.expect(await scene.requestVote("n2", 4), {
        en: "An old request of n2, for which n1 has voted in term 5, arrives from term 4. n1's answer",
        zh: "n1 在任期 5 投给了 n2，现在收到 n2 在任期 4 的旧请求。n1 的回复",
      }).toEqual({ term: 5, voteGranted: false });
    },
  );

  lab.test(
    "vote.later-term",
    { en: "In a later term the server has a new vote", zh: "到了新的任期，就有新的一票" },
    async (t) => {
      const scene = new Scene(t);
      await scene.requestVote("n2", 1);
      t.expect(await scene.requestVote("n3", 2), {
        en: "n1 voted for n2 in term 1; n3 asks in term 2. n1's answer",
        zh: "n1 在任期 1 投给了 n2，n3 在任期 2 来拉票。n1 的回复",
      }).toEqual({ term: 2, voteGranted: true });
    },
  );

  lab.test(
    "vote.log-term",
    {
      en: "A candidate whose log ends in an earlier term is refused, however long it is",
      zh: "日志末尾任期较小的 Candidate，日志再长也被拒绝",
    },
    async (t) => {
      const scene = new Scene(t, { log: [1, 1, 2] });
      t.expect(await scene.requestVote("n2", 3, { index: 9, term: 1 }), {
        en: "n1's log ends with index 3, term 2; n2's with index 9, term 1. n1's answer in term 3",
        zh: "n1 的日志末尾是索引 3、任期 2，n2 的是索引 9、任期 1。n1 在任期 3 的回复",
      }).toEqual({ term: 3, voteGranted: false });
      t.expect(await scene.requestVote("n3", 3, { index: 2, term: 3 }), {
        en: "In the same term n3 asks. Its log ends with index 2, term 3, and the later last term decides, however short the log is. n1's answer",
        zh: "同一任期里 n3 来拉票，它的日志末尾是索引 2、任期 3：末尾任期较大者更新，日志再短也一样。n1 的回复",
      }).toEqual({ term: 3, voteGranted: true });
    },
  );

  lab.test(
    "vote.log-length",
    {
      en: "With the same last term, the shorter log is refused",
      zh: "末尾任期相同时，较短的日志被拒绝",
    },
    async (t) => {
      const scene = new Scene(t, { log: [1, 1, 2] });
      t.expect(await scene.requestVote("n2", 3, { index: 2, term: 2 }), {
        en: "n1's log ends with index 3, term 2; n2's with index 2, term 2. n1's answer in term 3",
        zh: "n1 的日志末尾是索引 3、任期 2，n2 的是索引 2、任期 2。n1 在任期 3 的回复",
      }).toEqual({ term: 3, voteGranted: false });
      t.expect(await scene.requestVote("n3", 3, { index: 3, term: 2 }), {
        en: "n3's log ends exactly like n1's. Equally up to date is enough. n1's answer in term 3",
        zh: "n3 的日志末尾与 n1 完全相同：“至少一样新”就够了。n1 在任期 3 的回复",
      }).toEqual({ term: 3, voteGranted: true });
      t.expect(await scene.requestVote("n2", 4, { index: 10, term: 2 }), {
        en: "n2's log has grown, and ends with index 10, term 2. n1's answer in term 4",
        zh: "n2 的日志变长了，最后一条是索引 10、任期 2。n1 在任期 4 的回复",
      }).toEqual({ term: 4, voteGranted: true });
    },
  );

  lab.test(
    "vote.survives-crash",
    { en: "Term and vote survive a crash", zh: "任期和投票记录在崩溃之后仍然保留" },
    async (t) => {
      const scene = new Scene(t);
      await scene.requestVote("n2", 5);
      await scene.restart();
      t.expect(
        { currentTerm: scene.status.currentTerm, votedFor: scene.status.votedFor },
        {
          en: "n1 voted for n2 in term 5, crashed, and started again. Its status() after that",
          zh: "n1 在任期 5 投给 n2，随后崩溃并重启。重启后的 status()",
        },
      ).toEqual({ currentTerm: 5, votedFor: "n2" });
      t.expect(await scene.requestVote("n3", 5), {
        en: "Then n3 asks in term 5, in which n1 has already voted. n1's answer",
        zh: "这时 n3 在任期 5 来拉票，而 n1 在这个任期已经投过了。n1 的回复",
      }).toEqual({ term: 5, voteGranted: false });
    },
  );

  lab.test(
    "vote.term-survives-crash",
    {
      en: "The term survives a crash even without a vote",
      zh: "即使没有投票，任期在崩溃之后也要保留",
    },
    async (t) => {
      const scene = new Scene(t, { log: [1, 1, 2] });
      await scene.requestVote("n2", 7);
      await scene.restart();
      t.expect(await scene.requestVote("n3", 6, { index: 3, term: 2 }), {
        en: "n1 learned of term 7 from a candidate that it refused because of its older log. Then n1 crashed and started again. Now n3 asks in term 6, with a log as good as n1's. n1's answer",
        zh: "n1 拒绝了一个日志较旧的 Candidate，但由此得知了任期 7；随后崩溃并重启。现在 n3 在任期 6 来拉票，日志和 n1 一样新。n1 的回复",
      }).toEqual({ term: 7, voteGranted: false });
    },
  );

  lab.test(
    "vote.after-refusal",
    {
      en: "A refused request from a later term frees the vote, and the new vote is saved",
      zh: "更高任期的请求即使被拒绝，也会清空旧的投票；新投出的票同样要落盘",
    },
    async (t) => {
      const scene = new Scene(t, { log: [1] });
      const good = { index: 1, term: 1 };
      await scene.requestVote("n2", 2, good);
      scene.crashAfterSending("RequestVoteResponse");
      await scene.requestVote("n2", 3);
      await scene.restart();
      const state = () => ({
        currentTerm: scene.status.currentTerm,
        votedFor: scene.status.votedFor,
      });
      t.expect(state(), {
        en: "n1 voted for n2 in term 2. It refused a request from term 3 because of its log, and crashed as the answer left. Its state after the restart",
        zh: "n1 在任期 2 投给了 n2。它因为日志而拒绝了任期 3 的请求，并在回复发出的瞬间崩溃。重启之后它的状态",
      }).toEqual({ currentTerm: 3, votedFor: null });
      await scene.requestVote("n3", 3, good);
      await scene.restart();
      t.expect(state(), {
        en: "Then n3 asks in term 3 with a good log, and n1 restarts again. Its state",
        zh: "随后日志足够新的 n3 在任期 3 请求投票，n1 再次重启。它的状态",
      }).toEqual({ currentTerm: 3, votedFor: "n3" });
    },
  );

  lab.test(
    "vote.sync-first",
    { en: "A vote is on disk before the answer is sent", zh: "先落盘，再回复" },
    async (t) => {
      const scene = new Scene(t);
      scene.crashAfterSending("RequestVoteResponse");
      t.expect(await scene.requestVote("n2", 5), {
        en: "n2 asks in term 5, and n1 crashes just as it sends its answer. The answer, which arrives all the same",
        zh: "n2 在任期 5 来拉票，n1 在回复发出的那一刻崩溃。回复仍会送达",
      }).toEqual({ term: 5, voteGranted: true });
      await scene.restart();
      t.expect(await scene.requestVote("n3", 5), {
        en: "n2 counts on that vote. n1 starts again, and n3 asks in the same term. If n1 grants this vote too, two leaders may be elected, so write and sync before you send. n1's answer",
        zh: "n2 已经把这一票算进去了。n1 重启后，n3 在同一任期来拉票；如果 n1 同意，就可能选出两个 Leader。要先写入并 sync，再发送。n1 的回复",
      }).toEqual({ term: 5, voteGranted: false });
    },
  );
}
