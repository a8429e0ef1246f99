import { Scene } from "./scene";
import type { Builder, Context } from "./student";

export function tallyTests(lab: Builder): void {
  lab.test(
    "campaign.lost",
    {
      en: "An election is lost once a majority is impossible",
      zh: "不可能再获得多数票时，选举就已失败",
    },
    async (t) => {
      const scene = new Scene(t, { servers: 4 });
      const { term } = await scene.untilCampaign();
      await scene.answerVote("n2", term, false);
      await scene.answerVote("n3", term, false);
      await scene.answerVote("n4", term, true);
      t.expect(scene.status.role === "leader", {
        en: "Two of four servers refused their votes, so n1 cannot win. Whether n1 is the leader",
        zh: "四台服务器中有两台拒绝投票，n1 不可能当选。n1 是否成了 Leader",
      }).toBe(false);

      if (!usesVotesClass(t)) return;
      for (const [servers, refused, expected] of [
        [3, 1, "pending"],
        [3, 2, "lost"],
        [4, 1, "pending"],
        [4, 2, "lost"],
        [5, 2, "pending"],
        [6, 3, "lost"],
      ] as const) {
        t.expect(tallyVotes(t, servers, 1, refused), {
          en: `Of ${servers} servers, 1 granted its vote and ${refused} refused. Votes.result() should return "lost" only if the others cannot complete a majority, and otherwise "pending"`,
          zh: `${servers} 台服务器中，1 台同意，${refused} 台拒绝。即使其余的都同意也不能过半数时，Votes.result() 应返回 "lost"，否则返回 "pending"`,
        }).toBe(expected);
      }
    },
  );
}

/** A solution may count votes in its own way, and remove `Votes` or leave it unwritten. */
function usesVotesClass(t: Context): boolean {
  try {
    return tallyVotes(t, 3, 1, 0) === "pending" && tallyVotes(t, 3, 2, 0) === "won";
  } catch {
    return false;
  }
}

function tallyVotes(t: Context, servers: number, granted: number, refused: number): string {
  const names = Array.from({ length: servers }, (_, i) => `n${i + 1}`);
  const votes = new t.student.votes.Votes(names);
  const responders = names.slice(0, granted + refused);
  for (const [i, name] of responders.entries()) votes.record(name, i < granted);
  return votes.result();
}
