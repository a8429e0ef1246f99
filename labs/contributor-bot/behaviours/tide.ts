import { frozen } from "@/labs/world/testing/given";
import { pullRequest, sampleRepo } from "../project";
import type { PullRequest, TestRun } from "../starter/github";
import { check } from "./check";
import type { Builder, Context } from "./student";

export const ready = (number: number, ...labels: string[]) =>
  pullRequest({ number, head: `c${number}`, labels: new Set(["lgtm", "approved", ...labels]) });
const run = (number: number, state: TestRun["state"], base = "m2", head = `c${number}`) => ({
  number,
  head,
  base,
  state,
});

function next(
  t: Context,
  prs: PullRequest[],
  runs: TestRun[],
  kind: string,
  number?: number,
): void {
  const expected =
    number === undefined
      ? { kind }
      : { kind, number, head: prs.find((pr) => pr.number === number)?.head };
  const givenPrs = frozen(structuredClone(prs));
  const givenRuns = frozen(structuredClone(runs));
  check(
    t,
    {
      en: "nextAction chose the wrong action for the pull requests in the trace. The current base is m2",
      zh: "对运行轨迹中的这些 PR，nextAction 选择的动作不对。当前的 base 是 m2",
    },
    { prs, runs, base: "m2" },
    t.student.tide.nextAction(givenPrs, givenRuns, "m2"),
    expected,
  );
  t.expect(
    { prs: givenPrs.map((pr) => pr.number), runs: givenRuns },
    {
      en: "nextAction() should not change the lists that it was given. Copy a list before you sort or reverse it",
      zh: "nextAction() 不应修改传入的列表，排序或反转之前要先复制",
    },
  ).toEqual({ prs: prs.map((pr) => pr.number), runs });
}

export function tideTests(lab: Builder): void {
  lab.test(
    "tide.labels",
    { en: "Labels decide which pull requests can be merged", zh: "能否合并由标签决定" },
    (t) => {
      const passed = frozen([run(1, "success")]);
      next(t, [ready(1, "kind/bug")], passed, "merge", 1);
      for (const label of ["lgtm", "approved"])
        next(t, [pullRequest({ labels: new Set([label]) })], passed, "wait");
      for (const label of [
        "do-not-merge/hold",
        "do-not-merge/work-in-progress",
        "needs-rebase",
        "dco-signoff: no",
        "cncf-cla: no",
      ])
        next(t, [ready(1, label)], passed, "wait");
      t.expect(
        t.student.tide.nextAction(frozen([{ ...ready(1), state: "closed" }]), passed, "m2"),
        {
          en: "The only pull request is closed, so the action should be wait",
          zh: "唯一的 PR 已关闭，动作应为 wait",
        },
      ).toEqual({ kind: "wait" });
      t.expect(
        t.student.tide.nextAction(frozen([{ ...ready(1), state: "merged" }]), passed, "m2"),
        {
          en: "The only pull request is already merged, so the action should be wait",
          zh: "唯一的 PR 已合并，动作应为 wait",
        },
      ).toEqual({ kind: "wait" });
      next(
        t,
        [
          ready(
            1,
            "cncf-cla: yes",
            "needs-rebase-bot",
            "do-not-merge-docs",
            "area/do-not-merge/docs",
          ),
        ],
        passed,
        "merge",
        1,
      );
      next(t, [ready(1, "needs-rebase"), ready(2)], passed, "test", 2);
      next(t, [ready(1, "needs-rebase")], [], "wait");
      next(t, [], passed, "wait");
    },
  );
  lab.test(
    "tide.stale",
    {
      en: "A passing run counts only for the current head and base",
      zh: "测试通过只对当前的 head 和 base 有效",
    },
    (t) => {
      next(t, [ready(1)], [run(1, "success", "m1")], "test", 1);
      next(t, [ready(1)], [run(1, "success", "m2", "c0")], "test", 1);
      next(t, [ready(1)], [run(2, "success", "m2", "c1")], "test", 1);
      next(t, [ready(1)], [run(1, "pending", "m2", "c0")], "test", 1);
      next(t, [ready(1)], [run(1, "success"), run(1, "success", "m1")], "test", 1);
      next(t, [ready(1)], [run(1, "success"), run(1, "pending", "m2", "c0")], "merge", 1);
    },
  );
  lab.test(
    "tide.order",
    {
      en: "The queue merges when it can, and otherwise tests one pull request at a time",
      zh: "能合并就先合并，否则一次只测一个",
    },
    (t) => {
      const prs = () => [ready(10), ready(9)];
      next(t, prs(), [], "test", 9);
      next(t, prs(), [run(10, "pending")], "wait");
      next(t, prs(), [run(10, "pending", "m1")], "test", 9);
      next(t, [ready(9), ready(10, "do-not-merge/hold")], [run(10, "pending")], "test", 9);
      next(t, prs(), [run(9, "pending"), run(10, "success")], "merge", 10);
      next(t, prs(), [run(10, "success"), run(9, "success")], "merge", 9);
      next(t, prs(), [run(9, "success"), run(10, "success")], "merge", 9);
      next(t, prs(), [run(9, "pending")], "wait");
      next(t, prs(), [run(9, "success", "m1")], "test", 9);
      next(t, prs(), [run(9, "success", "m1"), run(10, "success")], "merge", 10);
      next(t, prs(), [run(9, "success"), run(9, "pending")], "wait");
      next(t, prs(), [run(9, "pending"), run(9, "success")], "merge", 9);
      next(t, prs(), [run(9, "pending"), run(9, "success", "m1")], "test", 9);
      next(t, [ready(11), ready(9), ready(10)], [], "test", 9);
    },
  );
  lab.test(
    "tide.failure",
    { en: "A failing pull request doesn't block the queue", zh: "测试失败的 PR 不会堵住队列" },
    (t) => {
      next(t, [ready(1), ready(2)], [run(1, "failure", "m1")], "test", 2);
      next(t, [ready(1)], [run(1, "failure"), run(1, "success")], "merge", 1);
      next(t, [ready(1)], [run(1, "success"), run(1, "failure")], "wait");
      next(t, [ready(1)], [run(1, "failure", "m2", "c0")], "test", 1);
      next(t, [ready(1), ready(2)], [run(1, "failure"), run(2, "success")], "merge", 2);
      next(t, [ready(1), ready(2)], [run(1, "pending"), run(1, "failure")], "test", 2);
      next(t, [ready(1), ready(2)], [run(1, "failure"), run(1, "pending")], "wait");
      next(t, [ready(1)], [run(1, "failure", "m0"), run(1, "success", "m1")], "test", 1);
      next(t, [ready(1)], [run(2, "failure", "m2", "c1")], "test", 1);
    },
  );
  lab.test(
    "tide.journey",
    {
      en: "Pushing a change to api/ after review requires a new review, approval and test run",
      zh: "评审之后又推送了 api/ 的改动，需要重新评审、批准和测试",
    },
    (t) => {
      const repo = sampleRepo();
      const pr = pullRequest();
      const runs = [run(1, "success")];
      const say = (by: string, text: string) => t.student.bot.handleComment(repo, pr, { by, text });
      say("ken", "/lgtm\n/approve");
      next(t, [pr], runs, "merge", 1);
      t.student.bot.handlePush(
        repo,
        Object.assign(pr, { head: "c2", tree: "t2", files: [...pr.files, "api/types.go"] }),
      );
      say("mei", "/lgtm");
      next(t, [pr], runs, "wait");
      say("amir", "/approve");
      next(t, [pr], runs, "test", 1);
    },
  );
}
