import { Scene } from "./scene";
import type { Builder } from "./student";

export function ballotTests(lab: Builder): void {
  lab.test(
    "vote.granted",
    {
      en: "A server gives its vote to the first candidate that asks",
      zh: "服务器把票投给第一个来拉票的 Candidate",
    },
    async (t) => {
      const scene = new Scene(t);
      t.expect(await scene.requestVote("n2", 1), {
        en: "n1 has not voted yet, so it should grant n2's request in term 1. n1's response",
        zh: "n1 还没有投过票，应同意 n2 在任期 1 的请求。n1 的回复",
      }).toEqual({ term: 1, voteGranted: true });
      t.expect(scene.status.votedFor, {
        en: "After the vote, status().votedFor should be n2",
        zh: "投票之后，status().votedFor 应是 n2",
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
        en: "n1 voted for n2 in term 1, so it should reject n3 in the same term. n1's response",
        zh: "n1 在任期 1 已投给 n2，应拒绝同一任期的 n3。n1 的回复",
      }).toEqual({ term: 1, voteGranted: false });
      t.expect(scene.status.votedFor, {
        en: "Rejecting n3 should not change status().votedFor",
        zh: "拒绝 n3 不应改变 status().votedFor",
      }).toBe("n2");

      const candidate = new Scene(t);
      await candidate.requestVote("n2", 1);
      if (!candidate.pretend("candidate", null)) return;
      await candidate.requestVote("n3", 1);
      candidate.expectRole("candidate", {
        en: `The test set n1's role to "candidate" in term 1. n3's request is from the same term, not a later one, so n1 should keep that role`,
        zh: `测试把 n1 在任期 1 的 role 设为 "candidate"。n3 的请求来自同一任期，而不是更高的任期，所以 n1 应保持这个角色`,
      });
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
        en: "n1 voted for n2, but the response was lost and n2 asked again. n1 should grant the vote again. n1's response",
        zh: "n1 投给了 n2，但回复丢失，n2 再次请求。n1 应再次同意。n1 的回复",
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
        en: "n1 is in term 5, and n3 requested a vote in term 4. n1 should reject it and report its own term. n1's response",
        zh: "n1 在任期 5，n3 却请求任期 4 的选票。n1 应当拒绝，并告知自己的任期。n1 的回复",
      }).toEqual({ term: 5, voteGranted: false });
      t.expect(scene.status.currentTerm, {
        en: "A stale request should not lower n1's term",
        zh: "过时的请求不应降低 n1 的任期",
      }).toBe(5);
      t.expect(await scene.requestVote("n2", 4), {
        en: "n1 voted for n2 in term 5, but should still reject n2's stale request from term 4. n1's response",
        zh: "n1 在任期 5 投给了 n2，但仍应拒绝 n2 在任期 4 的旧请求。n1 的回复",
      }).toEqual({ term: 5, voteGranted: false });
    },
  );

  lab.test(
    "vote.later-term",
    { en: "A server can vote again in a later term", zh: "进入更高的任期后，服务器可以再次投票" },
    async (t) => {
      const scene = new Scene(t);
      await scene.requestVote("n2", 1);
      t.expect(await scene.requestVote("n3", 2), {
        en: "n1 voted for n2 in term 1. Term 2 is new, so it should grant n3's request. n1's response",
        zh: "n1 在任期 1 投给了 n2。任期 2 是新任期，它应同意 n3 的请求。n1 的回复",
      }).toEqual({ term: 2, voteGranted: true });
    },
  );

  lab.test(
    "vote.any-message",
    {
      en: "A later term in any kind of message clears the vote, the role and the leader",
      zh: "任何消息带来更高的任期，都会重置选票、角色和 Leader",
    },
    async (t) => {
      const scene = new Scene(t);
      await scene.requestVote("n2", 1);
      await scene.say("n3", { type: "AppendEntriesResponse", term: 4, success: false });
      const { currentTerm, votedFor } = scene.status;
      t.expect(
        { currentTerm, votedFor },
        {
          en: "n1 voted for n2 in term 1, and then got a message from term 4 that was not a vote request. It should move to term 4, with no vote. Result of status()",
          zh: "n1 在任期 1 投给了 n2，随后收到一条任期 4 的消息，但不是投票请求。它应进入任期 4，且没有投票记录。status() 的结果",
        },
      ).toEqual({ currentTerm: 4, votedFor: null });
      t.expect(await scene.requestVote("n3", 3), {
        en: "n1 is in term 4 and has not voted in it. It should still reject n3's request from term 3. n1's response",
        zh: "n1 处于任期 4，还没有投过票。它仍应拒绝 n3 来自任期 3 的请求。n1 的回复",
      }).toEqual({ term: 4, voteGranted: false });

      for (const [role, leaderId] of [
        ["candidate", null],
        ["follower", "n2"],
      ] as const) {
        const other = new Scene(t);
        if (!other.pretend(role, leaderId)) return;
        await other.say("n3", { type: "AppendEntriesResponse", term: 4, success: false });
        t.expect(
          { role: other.status.role, leaderId: other.status.leaderId },
          {
            en: `The test set n1's role to "${role}" and its leaderId to ${leaderId}. A message from a later term should make it a follower with no known leader. Result of status()`,
            zh: `测试把 n1 的 role 设为 "${role}"，leaderId 设为 ${leaderId}。任期更高的消息应让它成为 Follower，且不知道 Leader 是谁。status() 的结果`,
          },
        ).toEqual({ role: "follower", leaderId: null });
      }
    },
  );
}

export function persistenceTests(lab: Builder): void {
  lab.test(
    "vote.survives-crash",
    { en: "Term and vote survive a crash", zh: "任期和投票记录在崩溃之后仍然保留" },
    async (t) => {
      const scene = new Scene(t);
      const { currentTerm, votedFor } = scene.status;
      t.expect(
        { currentTerm, votedFor },
        {
          en: "n1's disk is empty, so it should start in term 0, with no vote. Result of status()",
          zh: "n1 的磁盘是空的，它应从任期 0 开始，且没有投过票。status() 的结果",
        },
      ).toEqual({ currentTerm: 0, votedFor: null });

      await scene.requestVote("n2", 5);
      await scene.restart();
      t.expect(
        { currentTerm: scene.status.currentTerm, votedFor: scene.status.votedFor },
        {
          en: "n1 voted for n2 in term 5, crashed, and restarted. It should remember both the term and the vote",
          zh: "n1 在任期 5 投给 n2，随后崩溃并重启。任期和投票记录都应还在",
        },
      ).toEqual({ currentTerm: 5, votedFor: "n2" });
      t.expect(await scene.requestVote("n3", 5), {
        en: "n1 voted in term 5 before the crash, so it should reject n3 in that term. n1's response",
        zh: "n1 崩溃前已在任期 5 投过票，应拒绝该任期的 n3。n1 的回复",
      }).toEqual({ term: 5, voteGranted: false });

      await scene.say("n3", { type: "AppendEntriesResponse", term: 7, success: false });
      await scene.requestVote("n3", 6);
      await scene.restart();
      t.expect(
        { currentTerm: scene.status.currentTerm, votedFor: scene.status.votedFor },
        {
          en: "n1 then moved to term 7 without voting, reported that term to n3, and restarted again. It should be in term 7, with no vote",
          zh: "随后 n1 进入任期 7，没有投票，把这个任期告诉了 n3，然后再次重启。它应处于任期 7，且没有投过票",
        },
      ).toEqual({ currentTerm: 7, votedFor: null });

      await scene.requestVote("n3", 7);
      await scene.restart();
      t.expect(scene.status.votedFor, {
        en: "n1 then voted for n3 in term 7, and restarted once more. It should remember that vote",
        zh: "接着 n1 在任期 7 投票给 n3，又重启了一次。它应记得这一票",
      }).toBe("n3");
    },
  );

  lab.test(
    "vote.sync-first",
    { en: "A vote is on disk before the response is sent", zh: "投票记录先落盘，再回复" },
    async (t) => {
      const scene = new Scene(t);
      scene.crashAfterSending("RequestVoteResponse");
      t.expect(await scene.requestVote("n2", 5), {
        en: "n1 should grant n2's request in term 5. It crashes while sending the response, but the response still arrives. Response",
        zh: "n1 应同意 n2 在任期 5 的请求（它在发出回复时崩溃，但回复仍会送达）。n1 的回复",
      }).toEqual({ term: 5, voteGranted: true });
      await scene.restart();
      t.expect(await scene.requestVote("n3", 5), {
        en: "n1 crashed just as it sent n2 its vote. After restarting it should reject n3 in the same term, or two leaders could be elected. Write and sync before you send. n1's response",
        zh: "n1 刚把选票发给 n2 就崩溃了。重启后它应拒绝同一任期的 n3，否则可能选出两个 Leader。要先写入并 sync，再发送。n1 的回复",
      }).toEqual({ term: 5, voteGranted: false });
    },
  );
}

export function upToDateTests(lab: Builder): void {
  lab.test(
    "vote.log-term",
    {
      en: "If the last entries' terms differ, they decide, whichever log is longer",
      zh: "末尾任期不同时，只看任期，不看日志长短",
    },
    async (t) => {
      const scene = new Scene(t, { log: [1, 1, 2] });
      t.expect(await scene.requestVote("n2", 3, { index: 9, term: 1 }), {
        en: "n1's last entry has index 3 and term 2, and n2's has index 9 and term 1. n2's log is less up to date, so n1 should reject it. n1's response",
        zh: "n1 的日志末尾是索引 3、任期 2，n2 的是索引 9、任期 1。n2 的日志较旧，n1 应当拒绝。n1 的回复",
      }).toEqual({ term: 3, voteGranted: false });
      t.expect(await scene.requestVote("n3", 3, { index: 2, term: 3 }), {
        en: "n3's log is shorter than n1's, but its last entry has a later term, so n1 should vote for it. n1's response",
        zh: "n3 的日志比 n1 短，但最后一个条目的任期更高，n1 应投票给它。n1 的回复",
      }).toEqual({ term: 3, voteGranted: true });
    },
  );

  lab.test(
    "vote.log-length",
    {
      en: "With the same last term, the logs' lengths decide",
      zh: "末尾任期相同时，由日志的长短决定",
    },
    async (t) => {
      const scene = new Scene(t, { log: [1, 1, 2] });
      t.expect(await scene.requestVote("n2", 3, { index: 2, term: 2 }), {
        en: "Both logs end in term 2, but n1's has three entries and n2's has two. n1 should reject n2. n1's response",
        zh: "两份日志末尾的任期都是 2，但 n1 有三个条目，n2 只有两个。n1 应当拒绝。n1 的回复",
      }).toEqual({ term: 3, voteGranted: false });
      t.expect(await scene.requestVote("n3", 3, { index: 3, term: 2 }), {
        en: "n3's log is exactly as up to date as n1's, so n1 should vote for it. n1's response",
        zh: "n3 的日志与 n1 一样新，n1 应投票给它。n1 的回复",
      }).toEqual({ term: 3, voteGranted: true });
      t.expect(await scene.requestVote("n2", 4, { index: 10, term: 2 }), {
        en: "n2's log now ends at index 10 in term 2, which is ahead of n1's. n1 should vote for it in term 4. n1's response",
        zh: "n2 的日志现在到索引 10、任期 2，比 n1 的新。n1 应在任期 4 投票给它。n1 的回复",
      }).toEqual({ term: 4, voteGranted: true });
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
        en: "n1 learned of term 7 from a candidate that it rejected, then restarted. It should remember the term and reject n3's request in term 6. n1's response",
        zh: "n1 从一个被它拒绝的 Candidate 那里得知了任期 7，随后重启。它应记得这个任期，拒绝 n3 在任期 6 的请求。n1 的回复",
      }).toEqual({ term: 7, voteGranted: false });
    },
  );

  lab.test(
    "vote.after-refusal",
    {
      en: "A refused request from a later term still clears the vote, and a new vote is saved",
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
        en: "n1 voted for n2 in term 2, rejected a request from term 3, and crashed while responding. It should restart in term 3 with no vote",
        zh: "n1 在任期 2 投给了 n2，又拒绝了任期 3 的请求，并在回复时崩溃。重启后它应处于任期 3，且没有投票记录",
      }).toEqual({ currentTerm: 3, votedFor: null });
      await scene.requestVote("n3", 3, good);
      await scene.restart();
      t.expect(state(), {
        en: "n1 then voted for n3 in term 3 and restarted again. It should remember that vote",
        zh: "随后 n1 在任期 3 投给 n3，再次重启。它应记得这一票",
      }).toEqual({ currentTerm: 3, votedFor: "n3" });
    },
  );
}
