import { frozen } from "@/labs/world/testing/given";
import { pullRequest, sampleRepo } from "../project";
import type { Reply } from "../starter/github";
import { check } from "./check";
import type { Builder, Context } from "./student";

export function conversation(
  t: Context,
  plugin: "hold" | "lgtm",
  pr = pullRequest(),
  repo = sampleRepo(),
) {
  return (by: string, text: string, labels: string[], ...replies: Reply[]) => {
    pr.comments.push({ by, text });
    if (plugin === "hold") t.student.review.onHold(pr, { by, text });
    else t.student.review.onLgtm(frozen(repo), pr, { by, text });
    const quoted = JSON.stringify(text);
    check(
      t,
      {
        en: `The result is wrong after ${by} commented ${quoted} on ${pr.author}'s pull request`,
        zh: `${by} 在 ${pr.author} 的 PR 下评论 ${quoted} 之后，结果不对`,
      },
      { prs: [pr] },
      { labels: [...pr.labels], replies: pr.replies.splice(0) },
      { labels, replies },
    );
  };
}

const held = ["do-not-merge/hold"];

export function reviewTests(lab: Builder): void {
  lab.test(
    "review.hold",
    { en: "Anyone can add or lift a hold", zh: "任何人都能暂停合并，也能解除" },
    (t) => {
      const say = conversation(t, "hold");
      for (const text of ["/hold cancel", "/unhold all good now", "/remove-hold"]) {
        say("stranger", "/hold for the release", held);
        say("nora", text, []);
      }
      const labeled = conversation(
        t,
        "hold",
        pullRequest({ labels: new Set(["lgtm", "do-not-merge/work-in-progress"]) }),
      );
      const others = ["lgtm", "do-not-merge/work-in-progress"];
      labeled("mei", "/hold cancel", others);
      for (const text of ["/hold cancel it is fixed", "/unhold", "/remove-hold thanks"]) {
        labeled("nora", "/hold", [...others, ...held]);
        labeled("mei", "/hold", [...others, ...held]);
        labeled("stranger", text, others);
      }
    },
  );
  lab.test(
    "review.lines",
    {
      en: "A command must start a line, and case doesn't matter",
      zh: "命令必须位于行首，不区分大小写",
    },
    (t) => {
      const say = conversation(t, "hold");
      for (const text of ["Should we /hold this?", "> /hold", " /hold", "/holdings", "/hold-on"])
        say("mei", text, []);
      say("mei", "One question.\r\n/HOLD\r\nThanks!", held);
      for (const text of [
        "Thanks!",
        "> /hold cancel",
        "Try /unhold",
        "Try /remove-hold",
        "/unholding",
        "/remove-hold-all",
      ])
        say("mei", text, held);
      for (const text of [
        "Fixed.\r\n/Hold Cancel\r\nThanks!",
        "Fixed.\n/UNHOLD ",
        "Fixed.\n/Remove-Hold\n",
      ]) {
        say("mei", text, []);
        say("mei", "/hold cancellation is broken", held);
      }
    },
  );
  lab.test(
    "review.lgtm",
    { en: "Only people who may review can change lgtm", zh: "只有具备评审资格的人才能改动 lgtm" },
    (t) => {
      const say = conversation(t, "lgtm");
      say("stranger", "Thanks!", []);
      say("stranger", "/lgtm", [], "notAllowed");
      say("mei", "/lgtm once the tests pass", []);
      say("mei", "> /lgtm", []);

      say("mei", "Nice.\r\n/LGTM \r\n", ["lgtm"]);
      say("stranger", "/lgtm cancel", ["lgtm"], "notAllowed");
      say("ken", "/remove-lgtm", []);
      say("ken", "/lgtm no-issue", ["lgtm"]);

      for (const text of [
        "Thanks!",
        "/lgtm",
        "> /lgtm cancel",
        "Try /remove-lgtm",
        "/lgtm cancel later",
        "/lgtm cancelled",
        "/remove-lgtm later",
      ])
        say("mei", text, ["lgtm"]);
      say("stranger", "/remove-lgtm", ["lgtm"], "notAllowed");
      say("stranger", "/lgtm", ["lgtm"], "notAllowed");
      say("MEI", "Wait.\r\n/LGTM Cancel \r\nSorry!", []);

      for (const text of ["/lgtm cancel", "/lgtm no-issue yet", "/lgtm-ish", "Try /lgtm", " /lgtm"])
        say("mei", text, []);
      say("stranger", "/lgtm cancel", [], "notAllowed");
      say("mei", "/lgtm once the tests pass\n/LGTM No-Issue \nThey do.", ["lgtm"]);
      say("ken", "Wait.\n/Remove-LGTM \nSorry!", []);

      const pr = pullRequest();
      const stored = conversation(
        t,
        "lgtm",
        pr,
        sampleRepo({ storeTreeHash: true, collaborators: ["lee"] }),
      );
      const expectRecorded = (text: string, assignees: string[], reviewedTree?: string) =>
        t
          .expect(
            { assignees: pr.assignees, reviewedTree: pr.reviewedTree },
            {
              en: `The assignees or reviewedTree are wrong after ${text}. For every allowed command, call setLgtm and pass it the commenter`,
              zh: `评论 ${text} 之后，assignees 或 reviewedTree 不对。每条允许执行的命令都要以评论者的身份调用 setLgtm`,
            },
          )
          .toEqual({ assignees, reviewedTree });
      stored("lee", "/lgtm", ["lgtm"], "treeHash");
      stored("ken", "/lgtm", ["lgtm"]);
      expectRecorded("lee: /lgtm, ken: /lgtm", ["lee", "ken"], "t1");
      stored("ken", "/lgtm cancel", []);
      expectRecorded("ken: /lgtm cancel", ["lee", "ken"]);
    },
  );
  lab.test(
    "review.author",
    { en: "The author can remove lgtm but never add it", zh: "作者可以撤销 lgtm，但不能添加" },
    (t) => {
      conversation(t, "lgtm", pullRequest({ author: "Ken" }))("ken", "/lgtm", [], "ownPullRequest");
      conversation(t, "lgtm", pullRequest({ labels: new Set(["lgtm"]) }))(
        "nora",
        "/lgtm cancel",
        [],
      );
      const pr = pullRequest({ labels: new Set(["lgtm"]), reviewedTree: "t1" });
      const say = conversation(t, "lgtm", pr, sampleRepo({ storeTreeHash: true }));
      say("nora", "Thanks!", ["lgtm"]);
      say("nora", "/lgtm no-issue", ["lgtm"], "ownPullRequest");
      say("NORA", "/remove-lgtm", []);
      t.expect(pr.reviewedTree, {
        en: "reviewedTree should be cleared when the author removes lgtm. setLgtm does this for you",
        zh: "作者撤销 lgtm 之后，应清除 reviewedTree。调用 setLgtm 即可",
      }).toBe(undefined);
      say("nor", "/lgtm", [], "notAllowed");
    },
  );
  lab.test(
    "review.push",
    {
      en: "A push removes lgtm, unless the reviewed files are the same",
      zh: "推送会撤销 lgtm，除非文件与评审时完全相同",
    },
    (t) => {
      for (const reviewedTree of [undefined, "t1", "t2"]) {
        const pr = pullRequest({
          labels: new Set([...held, "approved", "lgtm"]),
          tree: "t2",
          reviewedTree,
        });
        t.student.review.onPush(pr);
        check(
          t,
          {
            en: `The labels are wrong after a push. tree is t2, and reviewedTree is ${reviewedTree}`,
            zh: `推送之后的标签不对。tree 为 t2，reviewedTree 为 ${reviewedTree}`,
          },
          { prs: [pr] },
          [...pr.labels],
          reviewedTree === "t2" ? [...held, "approved", "lgtm"] : [...held, "approved"],
        );
      }
      const unreviewed = pullRequest({ reviewedTree: "t1" });
      t.student.review.onPush(unreviewed);
      t.expect([...unreviewed.labels], {
        en: "A push should not add lgtm, even if tree equals reviewedTree",
        zh: "即使 tree 等于 reviewedTree，推送也不应添加 lgtm",
      }).toEqual([]);
    },
  );
}
