/**
 * Every way to call a command that a release has documented. released-commands.json has what 6f3d182e
 * answered. To record a new call, set RECORD_FROM to a built checkout of the release that added it.
 */
import { spawnSync } from "node:child_process";
import { cpSync, mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { parse as splitWords } from "shell-quote";
import { afterAll, expect, it } from "vitest";
import { event, messages, podWith, pullBackOff, Snapshot } from "@/labs/pod-doctor/samples";
import { root } from "@/scripts/launcher/root.mjs";
import { parse } from "../helpers/command-line";

const { RECORD_FROM } = process.env;
const checkout = RECORD_FROM ?? root;
const file = path.join(import.meta.dirname, "released-commands.json");
const recorded = JSON.parse(readFileSync(file, "utf8")) as Record<string, unknown>;
const home = realpathSync(mkdtempSync(path.join(tmpdir(), "reconcile-commands-")));
afterAll(() => {
  rmSync(home, { recursive: true });
  if (RECORD_FROM) writeFileSync(file, `${JSON.stringify(recorded, null, 2)}\n`);
});

const { pods, events } = new Snapshot().add("web-1", podWith([pullBackOff()]), [
  event("Failed", messages.noTag),
]);
writeFileSync(path.join(home, "pods.json"), JSON.stringify({ kind: "PodList", items: pods }));
writeFileSync(path.join(home, "events.json"), JSON.stringify({ kind: "EventList", items: events }));
writeFileSync(path.join(home, "note.md"), "# Ledgers\n\nA ledger is a list of entries.\n");
cpSync(path.join(root, "tests/ops/v0.4/sqlite.backup"), path.join(home, "old.backup"));
cpSync(path.join(root, "labs/workqueue/solution"), path.join(home, "solution"), {
  recursive: true,
});

function expectAsRecorded(name: string, actual: unknown): void {
  if (RECORD_FROM) recorded[name] = actual;
  else expect(actual).toEqual(recorded[name]);
}

const lines = (pattern: RegExp) => (stdout: string) => stdout.match(pattern);
const tally = lines(/ passed, \d+ failed/);
/** Later releases may add fields and tests. */
function report(stdout: string): unknown {
  const { version, verdict, seed, tests, error } = JSON.parse(stdout);
  return {
    version,
    verdict,
    seed,
    test: tests[0] && [tests[0].id, tests[0].status],
    error: error?.code,
  };
}

/** Shell commands that run in order in one folder, each with the part of its output that programs read. */
const calls: [line: string, read?: (stdout: string) => unknown][] = [
  ["reconcile --help", lines(/^Usage:/)],
  ["reconcile help", lines(/^Usage:/)],
  ["reconcile --version", (stdout) => /^\d+\.\d+\.\d+\n$/.test(stdout)],
  ["reconcile version && reconcile -v"],
  ["reconcile frobnicate"],
  ["PORT=abc reconcile"],
  ["reconcile export https://example.org/"],

  ["run admin", lines(/^Usage:/)],
  ["run admin -- status"],
  ["run restore -- old.backup", String],
  ['run admin -- add mei@example.org "Han Mei"', lines(/^http:\/\/localhost:3000\//m)],
  ["node $R/scripts/admin.mjs role lei@example.org admin", String],
  ["reconcile admin role lei@example.org king", String],
  ["reconcile admin users lei@ --page 1", String],
  ["reconcile admin status", lines(/^(Versions|Storage|Queue|Graders)/gm)],
  ["reconcile admin reset-password lei@example.org --mail"],
  ["reconcile admin retry", String],
  ["reconcile admin settings", (stdout) => /^PORT +default +3000$/m.test(stdout)],
  ["reconcile admin backup | xargs test -s"],
  ["run backup -- monday && test -s monday", String],
  ["node $R/scripts/data.mjs backup - > monday.backup"],
  ["node $R/scripts/data.mjs restore - < monday.backup", String],
  ["reconcile restore no-such-file"],
  ["reconcile admin delete nobody@example.org --yes"],

  ["run grade -- workqueue solution --json", report],
  ["reconcile grade workqueue $R/labs/workqueue/starter --json --seed 8 --lang zh", report],
  ["reconcile grade nolab solution --json", report],
  ["reconcile grade --json", report],
  ["reconcile grade workqueue --json", report],
  ["reconcile grade workqueue solution --fast --json", report],
  ["reconcile grade workqueue solution --seed abc --json", report],
  ["run doctor -- pods.json events.json --json", JSON.parse],
  ["reconcile doctor - --all --lang zh < pods.json"],
  ["reconcile doctor no-such-file"],
  ["reconcile status", lines(/^workqueue$/m)],
  ["reconcile get workqueue && test -s workqueue/queue.ts"],
  ["reconcile test workqueue --only queue.fifo --seed 8 --json", report],
  ["reconcile submit workqueue"],
  ["reconcile get --all"],
  ["reconcile login not-a-url:"],
  ["reconcile logout"],
  ["reconcile new controller && test -s my-controller/main.ts"],
  ['reconcile test my-controller --only "repairs" --seed 8'],
  ["reconcile run scheduler --print-rbac", lines(/^kind: \w+/gm)],
  ["reconcile run clean-up"],
  ["reconcile cluster --nodes 0"],

  ["reconcile check -- no-such-lab"],
  ["run check -- deploy --quick", tally],
  ["run mission -- deploy 'kubectl get nodes' --eval '1 + 1'", lines(/^1 \+ 1 = .*/m)],
  ["run check-content -- workqueue --replay=none", tally],
  ["run stamp-translation -- no-such-lesson"],
  ["tsx scripts/build.ts database"],
  ["run mutate -- no-such-lab"],
  ["run mutant -- no-such-lab name"],
  ["run gallery -- no-such-lab"],
  ["run scenes -- no-such-lab --text"],

  ["run new -- course course --language en", () => scriptsOf(path.join(home, "course"))],
  [
    "cd course && npm run -s new -- lesson ledgers --module money && test -s content/money/ledgers/en.mdx",
  ],
  ["cd course && npm run -s stamp-translation -- ledgers"],
  // Later releases may estimate another number of minutes.
  [
    "cd course && npm run -s reading-time -- ledgers",
    (stdout) => /^ledgers en: \d+ min/.test(stdout),
  ],
  ["cd course && npm run -s override"],
  ["cd course && rm -r reconcile-docs && npm run -s docs && test -s reconcile-docs/docs/README.md"],
  ["reconcile import note.md imported --language en && test -s imported/content/course.yaml"],
];

/** The scripts that a release's package.json had. Later releases may add others. */
function scriptsOf(
  folder: string,
  name = folder === checkout ? "npm scripts" : "a course's scripts",
): string[] {
  const { scripts } = JSON.parse(readFileSync(path.join(folder, "package.json"), "utf8"));
  const all = Object.keys(scripts);
  if (RECORD_FROM) recorded[name] = all;
  return (recorded[name] as string[]).filter((each) => !all.includes(each));
}

it("keeps every npm script", () => expect(scriptsOf(checkout)).toEqual([]));

it.skipIf(process.platform === "win32").each(calls.map(([line, read]) => [line, read] as const))(
  "%s",
  (line, read) => {
    const functions = `
    reconcile() { node "$R/scripts/reconcile.mjs" "$@"; }
    run() { npm --prefix "$R" run -s "$@"; }
    tsx() { cd "$R" && node --import tsx "$@"; }`;
    // The checkout's .env, or the shell's settings, may name a real site.
    const { PATH, HOME } = process.env;
    const places = {
      RECONCILE_FOLDER: home,
      DATA_DIR: path.join(home, "data"),
      XDG_CONFIG_HOME: home,
      // The commands would each compile the same modules.
      NODE_COMPILE_CACHE: path.join(home, "compile-cache"),
    };
    const { status, stdout } = spawnSync("sh", ["-c", `${functions}\n${line}`], {
      cwd: home,
      encoding: "utf8",
      env: { NODE_ENV: "test", PATH, HOME, R: checkout, ...places },
    });
    expectAsRecorded(line, {
      status,
      ...(read && { output: JSON.parse(JSON.stringify(read(stdout))) }),
    });
  },
);

/** These take minutes, serve until they are stopped, or edit the checkout. Other tests run them. */
it.each<[line: string, command: string, args: string[], options?: object]>([
  ["", "start", []],
  ["dev", "dev", []],
  ["update --dry-run --yes", "update", [], { dryRun: true, yes: true }],
  [
    "export out --url https://example.org/k8s",
    "export",
    ["out"],
    { url: "https://example.org/k8s/" },
  ],
  ["build --assets", "build", [], { assets: true }],
  ["build mistakes", "build", ["mistakes"]],
  ["backup", "backup", []],
  ["admin delete a@example.org --yes", "admin delete", ["a@example.org"], { yes: true }],
  ["admin add a@example.org Ada --mail", "admin add", ["a@example.org", "Ada"], { mail: true }],
  ["admin disable a@example.org", "admin disable", ["a@example.org"]],
  ["admin enable a@example.org", "admin enable", ["a@example.org"]],
  ["admin audit --page 2", "admin audit", [], { page: 2 }],
  ["admin backups", "admin backups", []],
  [
    "check --labs --missions --quick --deep=a,b",
    "check",
    [],
    { labs: true, missions: true, quick: true, deep: ["a", "b"] },
  ],
  ["check --no-texts", "check", [], { texts: false }],
  ["check-content --replay=simulated", "check-content", [], { replay: "simulated" }],
  ["generate -- --fuel", "generate", [], { fuel: true }],
  ["generate unique-keys", "generate", ["unique-keys"]],
  [
    "stamp-translation workqueue dirty-set changes",
    "stamp-translation",
    ["workqueue", "dirty-set", "changes"],
  ],
  ["new lab a --lesson b --module c", "new lab", ["a"], { lesson: "b", module: "c" }],
  ["new mission a --lesson b", "new mission", ["a"], { lesson: "b" }],
  ["new try-it a --lesson b", "new try-it", ["a"], { lesson: "b" }],
  ["new course . --language zh", "new course", ["."], { language: "zh" }],
  ["override etcd en quiz --diff", "override", ["etcd", "en", "quiz"], { diff: true }],
  ["override --merge", "override", [], { merge: true }],
  ["override workqueue hints --accept", "override", ["workqueue", "hints"], { accept: true }],
  [
    "mission a help --seed 2 --cause b --solution --rerun with --eval x --eval y",
    "mission",
    ["a", "help"],
    { seed: 2, cause: "b", solution: true, rerun: "with", eval: ["x", "y"] },
  ],
  [
    "mutant a b c '-1 is returned' '--x 被忽略' --from d",
    "mutant",
    ["a", "b", "c", "-1 is returned", "--x 被忽略"],
    { from: "d" },
  ],
  ["mutate a b --survivors", "mutate", ["a", "b"], { survivors: true }],
  ["gallery raft-log --lang zh", "gallery", ["raft-log"], { lang: "zh" }],
  ["scenes a/b --steps 1,4", "scenes", ["a/b"], { steps: [1, 4] }],
  ["figure-heights http://localhost:3000 a", "figure-heights", ["http://localhost:3000", "a"]],
  [
    "cluster --parts a --port=0 --nodes 5 --seed 2 --missions",
    "cluster",
    [],
    { parts: "a", port: 0, nodes: 5, seed: 2, missions: true },
  ],
  ["cluster --link x --lang zh", "cluster", [], { link: "x", lang: "zh" }],
  [
    "run controller a --kubeconfig /k --context c --allow-remote c --namespace n --parts /p --skip-tests",
    "run",
    ["controller", "a"],
    { context: "c", allowRemote: "c", namespace: "n", skipTests: true },
  ],
  [
    "run --kubeconfig k leader-election",
    "run",
    ["leader-election"],
    { kubeconfig: expect.stringMatching(/.k$/) },
  ],
  ["import notes course --allow-code", "import", ["notes", "course"], { allowCode: true }],
  ["import a b --include c --include d", "import", ["a", "b"], { include: ["c", "d"] }],
  ["get --all a --lang zh", "get", ["a"], { all: true, lang: "zh" }],
  ["test --only 2 -w", "test", [], { only: "2", watch: true }],
  ["test --inspect --inspect-port 9230", "test", [], { inspect: true, inspectPort: 9230 }],
  ["submit --json", "submit", [], { json: true }],
  ["validate --basic", "validate", [], { basic: true }],
  ["validate --all", "validate", [], { all: true }],
  ["validate --shard 1/2", "validate", [], { shard: { index: 1, count: 2 } }],
])("reads: reconcile %s", (line, command, args, options = {}) => {
  expect(parse(splitWords(line) as string[])).toMatchObject({ command, args, options });
});
