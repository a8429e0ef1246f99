/**
 * `npm run check-first-day [-- <folder>]`: a host's and a student's first day, in a fresh copy of this checkout, on this system.
 * `npm run check-windows` does the same with Node for Windows, which on Linux runs under Wine. A folder that is named is kept, so
 * that the next run installs and builds only what changed.
 */
import assert from "node:assert/strict";
import { type ChildProcess, execFileSync } from "node:child_process";
import { once } from "node:events";
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  realpathSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { type IncomingMessage, request } from "node:http";
import { tmpdir } from "node:os";
import path from "node:path";
import { setTimeout } from "node:timers/promises";
import { parseArgs } from "node:util";
import { root } from "@/scripts/launcher/root.mjs";
import { freePort } from "@/scripts/shared/free-port";
import { cookiesOf, signInWithPassword } from "../helpers/password-sign-in";
import { realWindows, unix, wine } from "./machine";
import { cacheWindowsPackages } from "./packages";

const { values, positionals } = parseArgs({
  options: { windows: { type: "boolean", default: false } },
  allowPositionals: true,
});
const kept = positionals[0] && path.resolve(process.env.INIT_CWD ?? ".", positionals[0]);
// On Windows, the temporary folder's path may have a short name, such as RUNNER~1.
const temporary = realpathSync.native(tmpdir());
const folder = kept || mkdtempSync(path.join(temporary, "reconcile-first-day-"));
mkdirSync(folder, { recursive: true });
const onWindows = process.platform === "win32";
const underWine = values.windows && !onWindows;
const machine = underWine ? wine(folder) : onWindows ? realWindows() : unix();
// The path has a space and Chinese characters, as many home folders do.
const home = path.join(folder, underWine ? "wine/drive_c" : "", "My 课程");
const [site, student, logs] = ["reconcile", "student", "logs"].map((name) =>
  path.join(home, name),
) as [string, string, string];
const releases = path.join(site, ".releases");
const isSiteRunning = () => readdirSync(releases).some((name) => /^site-\d+$/.test(name));
const port = await freePort();
const address = `http://127.0.0.1:${port}`;

interface Command {
  readonly console: ChildProcess;
  readonly closed: Promise<unknown[]>;
  output(): string;
}

const commands: Command[] = [];
const running = ({ console }: Command) => console.exitCode === null && console.signalCode === null;

/** Node for Windows can't write to a Unix pipe, so input and output are files. */
function start(line: string, cwd: string, input = "", openWhile?: string): Command {
  const name = String(commands.length);
  writeFileSync(path.join(logs, `${name}.in`), input);
  writeFileSync(path.join(logs, `${name}.out`), "");
  const console = machine.start(
    `${line} > ..\\logs\\${name}.out 2>&1 < ..\\logs\\${name}.in`,
    cwd,
    // Keeps the student's login out of the developer's own profile.
    underWine ? {} : { [onWindows ? "APPDATA" : "XDG_CONFIG_HOME"]: path.join(student, "profile") },
    openWhile,
  );
  console.stdout?.resume();
  console.stderr?.resume();
  const output = () => `> ${line}\n${readFileSync(path.join(logs, `${name}.out`), "utf8")}`;
  const command = { console, closed: once(console, "close"), output };
  commands.push(command);
  return command;
}

async function run(line: string, { cwd = site, input = "", status = 0 } = {}): Promise<string> {
  const command = start(line, cwd, input);
  const [code] = await command.closed;
  assert.equal(code, status, command.output());
  return command.output();
}

async function startSite(): Promise<Command> {
  const command = start("npm start", site, "", path.join(releases, "site-"));
  while (!command.output().includes("Reconcile is ready")) {
    assert.ok(running(command), command.output());
    await setTimeout(500);
  }
  return command;
}

/** Next's own build creates junctions, which Wine does not have. Its output is the same on every system, as in the package. */
async function buildSiteOnLinux(): Promise<void> {
  await run("npm run build -- database");
  console.log("  Wine has no junctions, so Next's step of the build runs on Linux.");
  execFileSync(process.execPath, ["--import", "tsx", "scripts/build.ts", "site"], {
    cwd: root,
    stdio: "inherit",
  });
  rmSync(path.join(site, ".next"), { recursive: true, force: true });
  rmSync(path.join(site, "build", "steps", "programs"), { force: true });
  mkdirSync(path.join(site, ".next"));
  // -L, since Node's cp leaves nested links as they are in some versions.
  const built = ["BUILD_ID", "standalone", "static"].map((name) => path.join(root, ".next", name));
  execFileSync("cp", ["-RL", ...built, path.join(site, ".next")]);
  await run("node --import tsx tests\\first-day\\accept-site.ts");
}

let cookie = "";
async function ask<T>(route: string, body?: unknown): Promise<T> {
  const response = await fetch(address + route, {
    headers: { cookie, connection: "close", "content-type": "application/json" },
    ...(body !== undefined && { method: "POST", body: JSON.stringify(body) }),
  });
  const text = await response.text();
  assert.ok(response.ok, `${route}: ${response.status} ${text.slice(0, 500)}`);
  cookie ||= route === "/api/account" ? cookiesOf(response) : "";
  return (response.headers.get("content-type")?.includes("json") ? JSON.parse(text) : text) as T;
}

const account = (name: string) => ({
  name,
  email: `${name}@example.org`,
  password: "plum lantern river chalk",
});
const submissions = async () =>
  (await ask<{ submissions: unknown[] }>("/api/submissions")).submissions;
const reconcile = "node ..\\reconcile\\scripts\\reconcile.mjs";
const solution = path.join(site, "labs", "workqueue", "solution");
let files: Record<string, string> = {};
let server: Command;

/** Presses Ctrl+C while a sign-up is under way, and resolves to that request's status. */
async function interrupt(name: string): Promise<number | undefined> {
  const signUp = request(`${address}/api/account`, {
    method: "POST",
    headers: { "content-type": "application/json", expect: "100-continue" },
    agent: false,
  });
  const answered = once(signUp, "response") as Promise<[IncomingMessage]>;
  answered.catch(() => undefined);
  await once(signUp, "continue");
  machine.pressCtrlC(server.console);
  const answers = () =>
    ask("/api/healthz").then(
      () => true,
      () => false,
    );
  while (await answers()) await setTimeout(50);
  signUp.end(JSON.stringify(account(name)));
  const [response] = await answered;
  response.resume();
  await server.closed;
  // npm and cmd don't wait for the server.
  while (isSiteRunning()) await setTimeout(100);
  return response.statusCode;
}

const steps: Record<string, () => Promise<void>> = {
  async "npm start installs, builds and serves"() {
    for (const old of [student, logs, path.join(site, "data"), releases])
      rmSync(old, { recursive: true, force: true });
    for (const each of [student, logs]) mkdirSync(each, { recursive: true });
    const tracked = execFileSync("git", ["ls-files", "-zco", "--exclude-standard"], {
      cwd: root,
      encoding: "utf8",
      maxBuffer: 1 << 26,
    });
    for (const file of tracked.split("\0")) {
      if (file && existsSync(path.join(root, file)))
        cpSync(path.join(root, file), path.join(site, file));
    }
    // As Notepad saves it.
    writeFileSync(
      path.join(site, ".env"),
      `\ufeffPORT=${port}\r\nHOST=127.0.0.1\r\nGRADER_SIZE=1\r\nWEB_PROCESSES=1\r\n`,
    );
    if (underWine) {
      cacheWindowsPackages(root);
      await buildSiteOnLinux();
    }
    server = await startSite();
    for (const page of ["/en/learn/workqueue", "/zh/labs/workqueue"]) await ask(page);
  },

  async "a student signs up and passes a lab"() {
    await ask("/api/account", account("ada"));
    const manifest = readFileSync(path.join(site, "build/labs/workqueue/manifest.json"), "utf8");
    const names = Object.keys((JSON.parse(manifest) as { starter: object }).starter);
    files = Object.fromEntries(
      names
        .filter((name) => existsSync(path.join(solution, name)))
        .map((name) => [name, readFileSync(path.join(solution, name), "utf8")]),
    );
    const { submission } = await ask<{ submission: { id: string } }>("/api/submissions", {
      lab: "workqueue",
      files,
    });
    assert.match(await ask(`/api/submissions/${submission.id}/events`), /"verdict":"passed"/);
    await ask("/api/readyz");
  },

  async "npm run backup works while the site runs"() {
    await run("npm run backup -- ..\\logs\\monday.backup");
  },

  async "the student's command line signs in, gets a lab, tests and submits it"() {
    const { token } = await ask<{ token: string }>("/api/account/token", {});
    const cwd = student;
    await run(`${reconcile} login ${address}`, { cwd, input: `${token}\r\n` });
    await run(`${reconcile} get workqueue`, { cwd });
    // `get` has brought the code that passed on the site.
    await run(`${reconcile} test workqueue`, { cwd });
    cpSync(path.join(solution, "../starter/queue.ts"), path.join(student, "workqueue/queue.ts"));
    await run(`${reconcile} test workqueue`, { cwd, status: 1 });
    for (const [name, code] of Object.entries(files))
      writeFileSync(path.join(student, "workqueue", name), code.replaceAll("\n", "\r\n"));
    await run(`${reconcile} test workqueue`, { cwd });
    await run(`${reconcile} submit workqueue`, { cwd });
    assert.equal((await submissions()).length, 2);
  },

  async "Ctrl+C lets a request finish, and leaves everything in reconcile.db"() {
    assert.equal(await interrupt("grace"), 201);
    for (const log of ["wal", "shm"])
      rmSync(path.join(site, "data", `reconcile.db-${log}`), { force: true });
    assert.match(await run("npm run admin -- users"), /grace@example\.org/);
  },

  async "npm run restore brings back the backup's state"() {
    await run("npm run restore -- ..\\logs\\monday.backup");
    writeFileSync(path.join(site, ".env"), "WEB_PROCESSES=2\r\n", { flag: "a" });
    server = await startSite();
    cookie = await signInWithPassword(address, account("ada"));
    assert.equal((await submissions()).length, 1);
  },

  async "Ctrl+C stops a site with several web processes"() {
    machine.pressCtrlC(server.console);
    await server.closed;
    while (isSiteRunning()) await setTimeout(100);
    assert.doesNotMatch(server.output(), /✗|"level":"error"/);
  },
};

// The commands have consoles of their own, which this one's Ctrl+C does not reach.
const stopCommands = () => machine.close(commands.filter(running).map((each) => each.console));
process.once("SIGINT", () => {
  stopCommands();
  process.exit(130);
});

console.log(`On ${machine.name}, in ${home}`);
let passed = 0;
let failed = 0;
for (const [title, step] of Object.entries(steps)) {
  const began = performance.now();
  try {
    await step();
    passed++;
    console.log(`✓ ${title} (${Math.round((performance.now() - began) / 1000)} s)`);
  } catch (error) {
    failed++;
    console.log(
      `✗ ${title}\n${(error as Error).stack}\nThe later steps were not run. Logs: ${logs}`,
    );
    break;
  }
}
stopCommands();
if (!kept && !failed) rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
console.log(`${passed} passed, ${failed} failed`);
process.exit(failed);
