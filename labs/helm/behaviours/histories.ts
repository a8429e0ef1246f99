import { frozen } from "@/labs/world/testing/given";
import { FakeCluster } from "../fake-cluster";
import type { Chart } from "../starter/chart";
import type { Hook, Manifest, Options, Status } from "../starter/release";
import { check } from "./check";
import type { Builder, Context } from "./student";

const named = (name: string): Manifest => ({
  apiVersion: "v1",
  kind: "ConfigMap",
  metadata: { name },
});

const yaml = (name: string, more = "") =>
  `apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: ${name}\n${more}`;

/** One object, named after what the chart was rendered with, such as `prod-3-upgrade-r2`. */
const chart: Chart = {
  name: "web",
  templates: {
    "templates/a.yaml": yaml(
      "{{ .Release.Name }}-{{ .Release.Revision }}{{ if .Release.IsUpgrade }}-upgrade{{ end }}{{ if .Release.IsInstall }}-install{{ end }}{{ with .Values.from }}-{{ . }}{{ end }}",
    ),
  },
};

const anyError = "an error";

interface Run extends Options {
  readonly chart?: Chart;
  /** Calls to the cluster that fail, in this order. */
  readonly fail?: readonly string[];
}

interface Expected {
  readonly outcome?: string;
  /** The history afterwards, unless it stays as it was. */
  readonly history?: string;
  /** The objects that are created and deleted, in order. */
  readonly writes?: readonly string[];
}

/**
 * Runs one command on a history such as `1 superseded, 2 deployed`. Revision 2 has the object `r2`, which is in the cluster, the value
 * `from: r2`, and the hooks `pre-rollback-2` and `post-rollback-2`.
 */
export function expectRun(
  t: Context,
  before: string,
  command: "install" | "upgrade" | "rollback",
  run: Run,
  { outcome = "ok", history: after = before, writes }: Expected,
) {
  const { actions, release, syntax } = t.student;
  const { chart: used = chart, fail = [], ...options } = run;

  const history = new release.History();
  for (const entry of before.split(", ").filter(Boolean)) {
    const [number, status] = entry.split(" ") as [string, Status];
    const hooks = ["pre-rollback", "post-rollback"].map((event): Hook => ({
      object: named(`${event}-${number}`),
      events: [event],
      weight: 0,
      deletePolicies: ["hook-failed"],
    }));
    history.create({
      number: Number(number),
      status,
      chart,
      values: { from: `r${number}` },
      objects: [named(`r${number}`)],
      hooks,
    });
  }

  const kube = new FakeCluster(history.list().flatMap(({ objects }) => objects));
  kube.failures = fail.map((call) => new RegExp(call));

  let ended = "ok";
  try {
    if (command === "rollback") actions.rollback({ name: "prod", kube, history }, options);
    else actions[command]({ name: "prod", kube, history }, frozen(used), {}, frozen(options));
  } catch (error) {
    const known = error instanceof syntax.TemplateError || error instanceof release.ReleaseError;
    if (known && outcome === anyError) ended = anyError;
    else if (error instanceof release.ReleaseError) ended = error.code;
    else throw error;
  }

  const line = `${command} ${JSON.stringify(options)}`;
  const [en, zh] =
    fail.length === 0
      ? ["", ""]
      : [` and made "${fail.join('" and then "')}" fail`, `，并让“${fail.join("”和“")}”失败`];
  check(
    t,
    {
      en: `The test ran ${line} on the history [${before}]${en}. Each existing revision N has one object, rN, and the value "from: rN". The new chart's object is named after the release, revision, action and "from" value, as in prod-3-upgrade-r2. The command gave the wrong result`,
      zh: `测试在历史 [${before}] 上执行了 ${line}${zh}。已有的修订版本 N 包含一个名为 rN 的对象，values 为 from: rN。新 chart 的对象名由 release 名、修订号、操作和 from 的值组成，例如 prod-3-upgrade-r2。命令的执行结果不对`,
    },
    { commands: line, calls: kube.calls },
    {
      outcome: ended,
      history: history
        .list()
        .map(({ number, status }) => `${number} ${status}`)
        .join(", "),
      ...(writes && { writes: kube.calls.filter((call) => !call.startsWith("wait")) }),
    },
    { outcome, history: after, ...(writes && { writes }) },
  );
  return history.list().at(-1);
}

export function upgradeHistoryTests(lab: Builder): void {
  lab.test(
    "upgrade.install-history",
    {
      en: "Only a failed or uninstalled release can be replaced, and a dry run changes nothing",
      zh: "只有 failed 或 uninstalled 的 release 可以被替换；dry run 不改变任何东西",
    },
    (t) => {
      const inUse = { outcome: "nameInUse", writes: [] };
      expectRun(t, "1 uninstalled", "install", {}, inUse);
      for (const status of ["pending-install", "superseded", "uninstalling"])
        expectRun(t, `1 ${status}`, "install", { replace: true }, inUse);
      expectRun(t, "1 deployed", "install", { dryRun: true }, { writes: [] });
      expectRun(t, "1 uninstalled", "install", { dryRun: true, replace: true }, { writes: [] });
      expectRun(
        t,
        "4 failed",
        "install",
        { replace: true },
        { history: "4 failed, 5 deployed", writes: ["create prod-5-install"] },
      );
      expectRun(
        t,
        "1 uninstalled",
        "install",
        { replace: true, fail: ["wait"] },
        { outcome: "failed", history: "1 superseded, 2 failed" },
      );
    },
  );

  lab.test(
    "upgrade.current",
    {
      en: "An upgrade takes its values and its previous objects from the current revision",
      zh: "升级从当前修订版本取得 values 和原有对象",
    },
    (t) => {
      const from = (current: number, history: string): Expected => ({
        history,
        writes: [`create prod-3-upgrade-r${current}`, `delete r${current}`],
      });

      const stored = expectRun(
        t,
        "1 deployed, 2 failed",
        "upgrade",
        {},
        from(1, "1 superseded, 2 failed, 3 deployed"),
      );
      check(
        t,
        {
          en: "An upgrade from revision 1 with no new values should keep that revision's user values",
          zh: "不带 values 从修订版本 1 升级时，应沿用它的用户 values",
        },
        {},
        stored?.values,
        { from: "r1" },
      );

      expectRun(
        t,
        "1 superseded, 2 failed",
        "upgrade",
        {},
        from(2, "1 superseded, 2 superseded, 3 deployed"),
      );
      expectRun(
        t,
        "1 failed, 2 superseded",
        "upgrade",
        {},
        from(2, "1 failed, 2 superseded, 3 deployed"),
      );

      expectRun(
        t,
        "1 deployed, 2 deployed",
        "upgrade",
        { fail: ["wait"] },
        { ...from(2, "1 deployed, 2 deployed, 3 failed"), outcome: "failed" },
      );

      expectRun(t, "1 failed, 2 uninstalling", "upgrade", {}, { outcome: "noDeployedRelease" });
      expectRun(
        t,
        "1 deployed, 2 pending-rollback",
        "upgrade",
        { dryRun: true },
        { outcome: "inProgress" },
      );
      expectRun(t, "1 deployed", "upgrade", { dryRun: true }, { writes: [] });
    },
  );

  lab.test(
    "upgrade.events",
    {
      en: "Each command runs its own hooks, and fails even if only the last hook fails",
      zh: "每个命令只运行自己的 hook；即使只有最后一个 hook 失败，命令也算失败",
    },
    (t) => {
      const events = ["pre-install", "post-install", "pre-upgrade", "post-upgrade"];
      const hooks = events.map((event) =>
        yaml(event, `  annotations:\n    helm.sh/hook: ${event}\n`),
      );
      const run = {
        chart: { name: "web", templates: { "templates/a.yaml": hooks.join("---\n") } },
        fail: ["wait post"],
      };
      const ran = (hook: string) => [`delete ${hook}`, `create ${hook}`];
      expectRun(t, "", "install", run, {
        outcome: "failed",
        history: "1 failed",
        writes: [...ran("pre-install"), ...ran("post-install")],
      });
      expectRun(t, "1 deployed", "upgrade", run, {
        outcome: "failed",
        history: "1 deployed, 2 failed",
        writes: [...ran("pre-upgrade"), "delete r1", ...ran("post-upgrade")],
      });
    },
  );

  lab.test(
    "upgrade.broken-chart",
    {
      en: "A chart that doesn't render leaves no revision, and fails a dry run too",
      zh: "渲染失败的 chart 不留下修订版本，dry run 也同样失败",
    },
    (t) => {
      const broken = { name: "web", templates: { "templates/a.yaml": '{{ fail "no" }}' } };
      for (const dryRun of [false, true]) {
        expectRun(
          t,
          "1 uninstalled",
          "install",
          { chart: broken, dryRun, replace: true },
          { outcome: anyError },
        );
        expectRun(t, "1 deployed", "upgrade", { chart: broken, dryRun }, { outcome: anyError });
      }
    },
  );
}

export function rollbackHistoryTests(lab: Builder): void {
  const rolledBack = (target: number, last: number) => [
    `create pre-rollback-${target}`,
    `delete r${last}`,
    `create post-rollback-${target}`,
  ];

  lab.test(
    "rollback.target",
    {
      en: "A rollback replaces the last revision's objects and hooks with the target's",
      zh: "回滚会把最新版本的对象和 hook 换成目标版本的",
    },
    (t) => {
      const stored = expectRun(
        t,
        "3 superseded, 4 deployed, 5 failed",
        "rollback",
        { to: 3 },
        { history: "3 superseded, 4 superseded, 5 failed, 6 deployed", writes: rolledBack(3, 5) },
      );
      check(
        t,
        {
          en: "After a rollback to revision 3, the new revision should have the same values and objects",
          zh: "回滚到修订版本 3 之后，新版本的 values 和对象应与它相同",
        },
        {},
        [stored?.values, stored?.objects],
        [{ from: "r3" }, [named("r3")]],
      );
      expectRun(
        t,
        "1 deployed, 2 deployed",
        "rollback",
        { to: 0 },
        { history: "1 superseded, 2 superseded, 3 deployed", writes: rolledBack(1, 2) },
      );
      expectRun(t, "1 deployed, 3 failed", "rollback", {}, { outcome: "noSuchRevision" });
      expectRun(
        t,
        "2 superseded, 3 deployed",
        "rollback",
        { to: 1, dryRun: true },
        { outcome: "noSuchRevision" },
      );
      expectRun(t, "1 superseded, 2 deployed", "rollback", { dryRun: true }, { writes: [] });
      expectRun(
        t,
        "1 deployed, 2 failed",
        "rollback",
        { fail: ["delete r2"] },
        { outcome: "failed", history: "1 deployed, 2 superseded, 3 failed" },
      );
      expectRun(
        t,
        "1 superseded, 2 deployed",
        "rollback",
        { fail: ["wait r1"] },
        { outcome: "failed", history: "1 superseded, 2 deployed, 3 failed" },
      );
    },
  );

  lab.test(
    "rollback.undo",
    {
      en: "A failed upgrade returns to the newest deployed or superseded revision, and that rollback can fail too",
      zh: "升级失败时回到最新的 deployed 或 superseded 修订版本；回滚本身也可能失败",
    },
    (t) => {
      const failing = { rollbackOnFailure: true, fail: ["create prod"] };
      const undone = (history: string, current: number, good: number): Expected => ({
        outcome: "failedAndUndone",
        history,
        writes: [
          `create prod-4-upgrade-r${current}`,
          `create pre-rollback-${good}`,
          `create post-rollback-${good}`,
        ],
      });
      expectRun(
        t,
        "1 superseded, 2 superseded, 3 failed",
        "upgrade",
        failing,
        undone("1 superseded, 2 superseded, 3 failed, 4 failed, 5 deployed", 3, 2),
      );
      expectRun(
        t,
        "2 superseded, 3 deployed",
        "upgrade",
        failing,
        undone("2 superseded, 3 superseded, 4 failed, 5 deployed", 3, 3),
      );
      expectRun(
        t,
        "1 deployed",
        "upgrade",
        { ...failing, fail: ["create prod", "wait r1"] },
        { outcome: "failedAndNotUndone", history: "1 deployed, 2 failed, 3 failed" },
      );
      expectRun(
        t,
        "",
        "install",
        { ...failing, fail: ["wait prod", "delete prod"] },
        { outcome: "failedAndNotUndone", history: "1 uninstalling" },
      );
    },
  );
}
