import { serverSequences } from "./server";
import type { Builder } from "../student";

/** The seeded sequences, by stage. They come last in it, after the tests of single rules. */
export const sequenceTests = {
  vote(lab: Builder): void {
    lab.test(
      "vote.sequences",
      {
        en: "Votes follow the rules over random requests and crashes",
        zh: "随机的请求和崩溃之下，投票仍遵守各条规则",
      },
      (t) => serverSequences(t, { count: 8, length: 14 }, "vote"),
    );
  },
  campaign(lab: Builder): void {
    lab.test(
      "campaign.sequences",
      {
        en: "Elections follow the rules over random responses and pauses",
        zh: "随机的响应和等待之下，选举仍遵守各条规则",
      },
      (t) => serverSequences(t, { count: 10, length: 18 }, "campaign"),
    );
  },
  lead(lab: Builder): void {
    lab.test(
      "lead.sequences",
      {
        en: "A server leads and follows by the rules over random messages",
        zh: "随机的消息之下，服务器仍按规则领导和跟随",
      },
      (t) => serverSequences(t, { count: 14, length: 36 }, "lead"),
    );
  },
};
