import { check, notSynchronous } from "./check";
import { Session, type Command, type Step } from "./session";
import type { Builder, Context } from "./student";

function start(t: Context) {
  const session = new Session(t.student);
  const inputs = () => ({ commands: session.commands.join("\n"), calls: session.kube.calls });
  const last = () => session.commands.at(-1);
  return {
    run: (command: Command, step: Step = {}) => session.run(command, step),
    expect(command: Command, step: Step, outcome: string, ...history: string[]) {
      const actual = { outcome: session.run(command, step), history: session.history };
      check(
        t,
        session.asyncCommand
          ? notSynchronous(session.asyncCommand)
          : {
              en: `The outcome or the history is wrong after ${last()}`,
              zh: `执行 ${last()} 之后，结果或历史不对`,
            },
        inputs(),
        actual,
        { outcome, history },
      );
    },
    data: (expected: object) =>
      check(
        t,
        {
          en: `The values in the cluster are wrong after ${last()}`,
          zh: `执行 ${last()} 之后，集群里的 values 不对`,
        },
        inputs(),
        session.data,
        expected,
      ),
    calls: (expected: string[]) =>
      check(
        t,
        {
          en: `${last()} made the wrong calls to the cluster`,
          zh: `${last()} 对集群发出的调用不对`,
        },
        inputs(),
        session.kube.calls,
        expected,
      ),
  };
}

const hook = (name: string) => [`delete ${name}`, `create ${name}`, `wait ${name}`];
const betweenHooks = (write: string) => [...hook("pre"), write, "wait web", ...hook("post")];
const a = { values: { a: "1" } };
const b = { values: { b: "2" } };

export function upgradeTests(lab: Builder): void {
  lab.test(
    "upgrade.install",
    {
      en: "install runs the pre-install hooks, applies the objects, waits, and runs the post-install hooks",
      zh: "install 依次执行前置 hook、下发对象、等待就绪、执行后置 hook",
    },
    (t) => {
      const helm = start(t);
      helm.expect("install", { dryRun: true }, "ok");
      helm.calls([]);
      helm.expect("install", a, "ok", "1 deployed");
      helm.calls(betweenHooks("create web"));
      helm.data(a.values);
    },
  );
  lab.test(
    "upgrade.name",
    {
      en: "A release name that is in use can be reused only with replace",
      zh: "已使用的 release 名只有设置了 replace 才能重新安装",
    },
    (t) => {
      const helm = start(t);
      helm.expect("install", { fail: ["preHook"] }, "failed", "1 failed");
      helm.expect("install", {}, "nameInUse", "1 failed");
      helm.expect("install", { replace: true }, "ok", "1 failed", "2 deployed");
      helm.expect("install", { replace: true }, "nameInUse", "1 failed", "2 deployed");
      helm.run("uninstall", { keepHistory: true });
      helm.expect("upgrade", {}, "noDeployedRelease", "1 failed", "2 uninstalled");
      helm.expect("install", { replace: true }, "ok", "1 failed", "2 superseded", "3 deployed");
    },
  );
  lab.test(
    "upgrade.supersedes",
    {
      en: "An upgrade adds a revision and supersedes the old one",
      zh: "升级会新增一个修订版本，并取代旧的",
    },
    (t) => {
      const helm = start(t);
      helm.expect("upgrade", {}, "noDeployedRelease");
      helm.run("install", a);
      helm.expect("upgrade", { dryRun: true }, "ok", "1 deployed");
      helm.expect("upgrade", b, "ok", "1 superseded", "2 deployed");
      helm.calls(betweenHooks("patch web"));
      helm.data(b.values);
      helm.expect(
        "upgrade",
        { ...a, valuesMode: "reuse", maxHistory: 2 },
        "ok",
        "2 superseded",
        "3 deployed",
      );
      helm.data({ a: "1", b: "2" });
      helm.expect("upgrade", {}, "ok", "2 superseded", "3 superseded", "4 deployed");
    },
  );
  lab.test(
    "upgrade.failed",
    {
      en: "After a failed upgrade, the old revision is still the deployed one",
      zh: "升级失败后，旧的修订版本仍是 deployed",
    },
    (t) => {
      const helm = start(t);
      helm.run("install", { fail: ["wait"] });
      helm.expect("upgrade", a, "ok", "1 superseded", "2 deployed");
      helm.expect(
        "upgrade",
        { ...b, fail: ["preHook"] },
        "failed",
        "1 superseded",
        "2 deployed",
        "3 failed",
      );
      helm.expect(
        "upgrade",
        { ...b, fail: ["apply"] },
        "failed",
        "1 superseded",
        "2 deployed",
        "3 failed",
        "4 failed",
      );
      helm.expect(
        "upgrade",
        b,
        "ok",
        "1 superseded",
        "2 superseded",
        "3 failed",
        "4 failed",
        "5 deployed",
      );
      helm.data(b.values);
    },
  );
  lab.test(
    "upgrade.pending",
    { en: "A pending revision blocks upgrades", zh: "pending 的修订版本会挡住升级" },
    (t) => {
      const helm = start(t);
      helm.expect("install", { killed: true }, "killed", "1 pending-install");
      helm.calls([]);
      helm.expect("upgrade", {}, "inProgress", "1 pending-install");
      helm.run("uninstall");
      helm.run("install");
      helm.expect("upgrade", { killed: true }, "killed", "1 deployed", "2 pending-upgrade");
      helm.calls([]);
      helm.expect("upgrade", {}, "inProgress", "1 deployed", "2 pending-upgrade");
    },
  );
}

export function rollbackTests(lab: Builder): void {
  lab.test(
    "rollback.forward",
    { en: "A rollback is a new revision with old contents", zh: "回滚是用旧内容新建一个修订版本" },
    (t) => {
      const helm = start(t);
      helm.expect("rollback", {}, "notFound");
      helm.run("install", a);
      helm.expect("rollback", {}, "noSuchRevision", "1 deployed");
      helm.expect("rollback", { to: -1 }, "badRevision", "1 deployed");
      helm.run("upgrade", b);
      helm.expect("rollback", { dryRun: true }, "ok", "1 superseded", "2 deployed");
      helm.expect("rollback", { maxHistory: 2 }, "ok", "2 superseded", "3 deployed");
      helm.calls(betweenHooks("patch web"));
      helm.data(a.values);
      helm.expect("rollback", { to: 2 }, "ok", "2 superseded", "3 superseded", "4 deployed");
      helm.data(b.values);
    },
  );
  lab.test(
    "rollback.pending",
    {
      en: "A rollback gets a release out of pending-upgrade",
      zh: "回滚能让 release 摆脱 pending-upgrade",
    },
    (t) => {
      const helm = start(t);
      helm.run("install");
      helm.run("upgrade", { killed: true });
      helm.expect("rollback", {}, "ok", "1 superseded", "2 pending-upgrade", "3 deployed");
      helm.expect(
        "upgrade",
        {},
        "ok",
        "1 superseded",
        "2 pending-upgrade",
        "3 superseded",
        "4 deployed",
      );
    },
  );
  lab.test(
    "rollback.failed",
    {
      en: "The statuses after a failed rollback depend on which step failed",
      zh: "回滚失败后各版本的状态，取决于失败在哪一步",
    },
    (t) => {
      for (const [place, ...history] of [
        ["wait", "1 deployed", "2 failed"],
        ["apply", "1 superseded", "2 failed"],
        ["preHook", "1 deployed", "2 pending-rollback"],
        ["postHook", "1 deployed", "2 pending-rollback"],
      ] as const) {
        const helm = start(t);
        helm.run("install");
        helm.expect("rollback", { to: 1, fail: [place] }, "failed", ...history);
      }
    },
  );
  lab.test(
    "rollback.automatic",
    {
      en: "rollbackOnFailure returns to the last good revision",
      zh: "rollbackOnFailure 会回到最近一个正常的修订版本",
    },
    (t) => {
      const helm = start(t);
      const failing = { ...b, fail: ["wait"], rollbackOnFailure: true } as const;
      helm.expect("install", failing, "failedAndUndone");
      helm.run("install", a);
      helm.run("upgrade", { ...b, fail: ["wait"] });
      helm.expect(
        "upgrade",
        failing,
        "failedAndUndone",
        "1 superseded",
        "2 failed",
        "3 failed",
        "4 deployed",
      );
      helm.data(a.values);
      helm.run("uninstall");
      helm.run("install", { fail: ["wait"] });
      helm.expect("upgrade", failing, "failedAndNotUndone", "1 failed", "2 failed");
    },
  );
}
