import { hiddenCase } from "@/labs/world/testing/hidden-case";
import { heartbeatInterval, Scene } from "./behaviours/scene";
import type { Builder } from "./behaviours/student";

/** The visible rules of each stage, with other names and numbers. */
export function hiddenCases(lab: Builder): void {
  hiddenCase(
    lab,
    "ballot",
    {
      en: "A server gives other candidates one vote per term",
      zh: "换用其他 Candidate，每个任期同样只投一票",
    },
    async (t, same) => {
      const scene = new Scene(t, { servers: 6 });
      same(await scene.requestVote("n5", 12), { term: 12, voteGranted: true });
      same(await scene.requestVote("n4", 12), { term: 12, voteGranted: false });
      same(await scene.requestVote("n5", 12), { term: 12, voteGranted: true });
      same(await scene.requestVote("n5", 9), { term: 12, voteGranted: false });
      same(await scene.requestVote("n6", 100), { term: 100, voteGranted: true });
    },
  );

  hiddenCase(
    lab,
    "persistence",
    { en: "Other votes survive repeated crashes", zh: "换用其他选票，反复崩溃之后同样保留" },
    async (t, same) => {
      const scene = new Scene(t, { servers: 6 });
      for (const [name, term] of [
        ["n6", 14],
        ["n4", 27],
      ] as const) {
        scene.crashAfterSending("RequestVoteResponse");
        await scene.requestVote(name, term);
        await scene.restart();
        same([scene.status.currentTerm, scene.status.votedFor], [term, name]);
      }
    },
  );

  hiddenCase(
    lab,
    "vote",
    {
      en: "A server with another log votes once in each of other terms",
      zh: "换用其他日志和任期，每个任期同样只投一票",
    },
    async (t, same) => {
      const scene = new Scene(t, { servers: 6, log: [2, 5, 5, 8, 8] });
      const vote = async (
        name: string,
        term: number,
        last: [number, number],
        voteGranted: boolean,
        ownTerm = term,
      ) =>
        same(await scene.requestVote(name, term, { index: last[0], term: last[1] }), {
          term: ownTerm,
          voteGranted,
        });
      await vote("n4", 21, [14, 7], false);
      await vote("n5", 21, [4, 8], false);
      await vote("n6", 21, [5, 8], true);
      await scene.restart();
      await vote("n4", 21, [6, 9], false);
      await vote("n6", 20, [6, 9], false, 21);
      await vote("n4", 23, [3, 11], true);
    },
  );

  hiddenCase(
    lab,
    "timeout",
    {
      en: "A server with another timeout and log starts elections in a larger cluster",
      zh: "换用其他超时、日志和更大的集群，服务器同样会发起选举",
    },
    async (t, same) => {
      const timeout = 340;
      const scene = new Scene(t, { servers: 7, log: [3, 3, 6, 9], timeout });
      await scene.requestVote("n7", 30, { index: 4, term: 9 });
      const first = await scene.untilCampaign();
      const { at, term } = await scene.untilCampaign();
      same(
        [first.term, term, at - first.at >= timeout, at - first.at <= 2 * timeout],
        [31, 32, true, true],
      );
      const requests = scene.sent.flatMap(({ to, message }) =>
        message.type === "RequestVote" && message.term === term
          ? [`${to}: ${message.lastLogIndex}/${message.lastLogTerm}`]
          : [],
      );
      same(
        requests.sort(),
        scene.servers.slice(1).map((name) => `${name}: 4/9`),
      );
    },
  );

  hiddenCase(
    lab,
    "campaign",
    {
      en: "A candidate wins with a majority of a larger cluster",
      zh: "在更大的集群里，Candidate 同样要获得多数票才当选",
    },
    async (t, same) => {
      const scene = new Scene(t, { servers: 7 });
      await scene.requestVote("n7", 30);
      const first = await scene.untilCampaign();
      const { term } = await scene.untilCampaign();
      for (const name of ["n7", "n5", "n7"]) await scene.answerVote(name, term, true);
      await scene.answerVote("n6", term, false);
      await scene.answerVote("n2", first.term, true);
      same(scene.status.role, "candidate");
      await scene.answerVote("n4", term, true);
      same(scene.status.role, "leader");
    },
  );

  hiddenCase(
    lab,
    "heartbeat",
    {
      en: "The leader of another term sends heartbeats to a larger cluster",
      zh: "在其他任期和更大的集群里，Leader 同样发送心跳",
    },
    async (t, same) => {
      const scene = new Scene(t, { servers: 6 });
      await scene.requestVote("n4", 17);
      await scene.elect();
      await scene.advance(1.5 * heartbeatInterval);
      const heartbeats = scene.sent.flatMap(({ to, message }) =>
        message.type === "AppendEntries" ? [`${to}: ${message.term}`] : [],
      );
      same(
        heartbeats.sort(),
        scene.servers.slice(1).flatMap((name) => [`${name}: 18`, `${name}: 18`]),
      );
    },
  );

  hiddenCase(
    lab,
    "follow",
    {
      en: "A server follows other leaders, and refuses those of earlier terms",
      zh: "换用其他 Leader，服务器同样会跟随，并拒绝更早任期的 Leader",
    },
    async (t, same) => {
      const scene = new Scene(t, { servers: 6 });
      same(await scene.heartbeat("n5", 40), { term: 40, success: true });
      same(await scene.heartbeat("n4", 38), { term: 40, success: false });
      same(scene.status.leaderId, "n5");
    },
  );

  hiddenCase(
    lab,
    "lead",
    {
      en: "A server follows, leads and steps down in other terms",
      zh: "在其他任期里，服务器同样能跟随、领导和退位",
    },
    async (t, same) => {
      const scene = new Scene(t, { servers: 6 });
      await scene.heartbeat("n5", 40);
      await scene.elect();
      await scene.advance(2.5 * heartbeatInterval);
      const beats = () =>
        scene.sent.flatMap(({ to, message }) =>
          to === "n6" && message.type === "AppendEntries" ? [message.term] : [],
        );
      same(beats(), [41, 41, 41]);
      same(await scene.heartbeat("n6", 47), { term: 47, success: true });
      await scene.advance(2 * heartbeatInterval);
      same([scene.status.role, scene.status.leaderId, beats().length], ["follower", "n6", 3]);
    },
  );
}
