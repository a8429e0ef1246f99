import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { pathToFileURL } from "node:url";
import { afterAll, expect, it, onTestFinished } from "vitest";
import { diskFiles } from "@/lib/content/files/files";
import { readLabKit } from "@/lib/content/read/lab-kit";
import type { LabManifest } from "@/lib/contract/lab";
import { listPassingStages } from "@/lib/contract/report-stages";
import { writeFileAtomic } from "@/lib/files";
import { TrustedGrader } from "@/lib/grader/trusted/grader";
import * as terminal from "@/lib/i18n/messages/terminal";
import { DevTools } from "@/tests/helpers/devtools";
import { ensureLabsBuilt, builtApiTypes, readManifest, root } from "../built-labs";
import { labSources } from "@/lib/lab-folder/sources";
import { byStage } from "./by-stage";
import { writeLab } from "./lab-folder";
import { selectTests } from "./selection";

await Promise.all([ensureLabsBuilt(), builtApiTypes()]);
const lab = readManifest("workqueue") as LabManifest;
const kit = await readLabKit(diskFiles(root), lab, "en");
const { solution } = labSources(path.join(root, "labs", lab.id), lab);
const folder = mkdtempSync(path.join(tmpdir(), "reconcile lab "));
afterAll(() => rmSync(folder, { recursive: true }));
writeLab(folder, kit, { site: "" });

const queueFile = path.join(folder, "queue.ts");
const signature = "  add(item: T): void {";
const addLine = solution["queue.ts"]!.split("\n").indexOf(signature) + 1;
const writeQueue = (statement: string) =>
  writeFileSync(queueFile, solution["queue.ts"]!.replace(signature, `${signature}\n${statement}`));

// The commands must not find the developer's own login.
const env = { ...process.env, XDG_CONFIG_HOME: path.join(folder, ".config") };

function reconcile(args: readonly string[]) {
  const script = path.join(root, "scripts", "reconcile.mjs");
  const child = spawn(process.execPath, [script, ...args], { cwd: folder, env });
  let output = "";
  for (const stream of [child.stdout, child.stderr])
    stream.on("data", (data: Buffer) => (output += data.toString()));
  const ended = once(child, "close").then(([code]) => ({ code: code as number, output }));
  return { output: () => output, ended };
}

it("selects a test by its id, and a stage by its id or number", () => {
  const select = (name: string) => selectTests(kit.manifest, name, "en");
  expect(select("queue.dedup")).toEqual(["queue.dedup"]);
  expect(select("7")).toContain("delaying.keeps-earlier");
  expect(select("7")).not.toContain("queue.dedup");
  expect(select("timer")).toEqual(select("6"));
  // Stage 6 was split from this stage, so the id selects both.
  expect(select("delaying")).toEqual([...select("6"), ...select("7")]);
  for (const name of ["", "0", "12", kit.hiddenTests[0]!.id])
    expect(() => select(name)).toThrow(/no test or stage[^]*queue\.dedup/);
});

it("succeeds if the selected stage passes, without saying that the lab did", async () => {
  writeQueue("");
  const { code, output } = await reconcile(["test", "--only", "1", "--lang", "en"]).ended;
  expect(output).toContain(terminal.en.selectionPassed);
  expect(output).not.toMatch(/Stage 2|submit/);
  expect(code).toBe(0);
});

it("names the line of the folder's copy at which a test failed, and adds npm test", async () => {
  writeQueue('if (item === "db") return;');
  const { output } = await reconcile(["test", "--lang", "en"]).ended;
  const readLine = (role: string) => {
    const [, file = "", line] = new RegExp(`The test ${role} at (.*):(\\d+)`).exec(output) ?? [];
    return readFileSync(path.join(folder, file), "utf8").split("\n")[Number(line) - 1];
  };
  expect(readLine("failed")).toMatch(/toEqual|toBe/);
  expect(readLine("starts")).toContain('"queue.fifo"');
  expect(output).toContain("npm test -- --only queue.fifo");
  expect(readFileSync(path.join(folder, "package.json"), "utf8")).toContain('"test"');
});

it("runs the other stages after an endless loop, and still fails", async () => {
  writeQueue("for (;;);");
  writeFileSync(path.join(folder, "rate_limiters.ts"), solution["rate_limiters.ts"]!);
  onTestFinished(() =>
    writeFileSync(path.join(folder, "rate_limiters.ts"), lab.starter["rate_limiters.ts"]!),
  );
  const { code, output } = await reconcile(["test", "--json"]).ended;
  const report = JSON.parse(/^\{.*/m.exec(output)![0]);
  expect({ code, stop: report.stop.code }).toEqual({ code: 1, stop: "too-slow" });
  expect(listPassingStages(report)).toContain("bucket");
});

it("pauses in the student's file under the launch configuration's command, then reports", async () => {
  writeQueue('debugger;\nif (item === "db") throw new Error("planted");');
  const launch = JSON.parse(readFileSync(path.join(folder, ".vscode", "launch.json"), "utf8")) as {
    configurations: [{ program: string; args: string[] }];
  };
  const [{ program, args }] = launch.configurations;
  expect(path.resolve(program.replace("${workspaceFolder}", folder))).toBe(
    path.join(root, "scripts", "reconcile.mjs"),
  );
  const picked = args.map((arg) => arg.replace("${input:test}", "queue.fifo"));
  const command = reconcile([...picked, "--inspect-port", "0"]);
  const url = /ws:\/\/127\.0\.0\.1:\S+/;
  await expect.poll(command.output, { timeout: 120_000 }).toMatch(url);
  const tools = await DevTools.attach(url.exec(command.output())![0], "node");

  const first = await tools.nextPause();
  const file = pathToFileURL(queueFile).href;
  expect(first).toMatchObject({ file, line: addLine + 1, text: "debugger;" });
  expect(await first.evaluate("item")).toBe("api");
  await first.setBreakpoint(file, addLine + 3);
  await first.resume();
  const second = await tools.nextPause();
  expect(second).toMatchObject({ file, line: addLine + 3 });
  void second.finish();

  const { code, output } = await command.ended;
  expect(output).toContain(terminal.en.outsideSandbox);
  expect(output).toContain("Error: planted");
  expect(output).toMatch(new RegExp(`queue\\.ts\\D+${addLine + 2}\\b`));
  expect(code).toBe(1);
});

it("explains a real failure before unwritten code, and says what a later stage needs", async () => {
  const grader = new TrustedGrader(lab, path.join(root, "build"));
  const limiters = solution["rate_limiters.ts"]!.replaceAll("Math.min(", "Math.max(");
  const files = { ...solution, "queue.ts": lab.starter["queue.ts"]!, "rate_limiters.ts": limiters };
  const report = await grader.grade(files, { seed: 1 }).finally(() => grader.close());
  const { tests, explain, notes } = byStage(report!, lab, files, Object.keys(lab.stages));
  expect(tests[0]).toMatchObject({ id: "queue.fifo", status: "failed" });
  expect(tests.find(({ id }) => id === explain)?.group).toBe("backoff");
  expect(notes.get("timer")?.en).toBe("needs Stage 1 and Stage 4 first");
});

it("updates the lab in whose folder get runs, from the installation after a logout", async () => {
  const login = path.join(env.XDG_CONFIG_HOME, "reconcile", "login.json");
  writeFileAtomic(login, JSON.stringify({ site: "http://localhost", token: "t" }));
  await reconcile(["logout"]).ended;
  expect(existsSync(login)).toBe(false);

  writeQueue("// My work.");
  rmSync(path.join(folder, "HINTS.md"));
  expect(await reconcile(["get"]).ended).toMatchObject({ code: 0 });
  expect(existsSync(path.join(folder, lab.id))).toBe(false);
  expect(existsSync(path.join(folder, "HINTS.md"))).toBe(true);
  expect(readFileSync(queueFile, "utf8")).toContain("// My work.");
});

it("runs a hidden test with --hidden, and shows its failure and its source", async () => {
  const hidden = lab.tests.find((test) => test.hidden)!.id;
  writeQueue('throw new Error("no room");');
  expect((await reconcile(["test", "--only", hidden]).ended).code).toBe(2);

  const { code, output } = await reconcile(["test", "--only", hidden, "--hidden"]).ended;
  expect(output).toContain("no room");
  expect(output).toContain(path.join(".reconcile", "hidden", ".reconcile", "visible-tests"));
  expect(code).toBe(1);
});
