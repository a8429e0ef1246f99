import { execSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect } from "@playwright/test";
import { post } from "./helpers/api";
import { startCommand, stopCommands } from "./helpers/command";
import { testWithOwnServer as test } from "./helpers/fixtures";
import { referenceOf } from "./helpers/lab";

let folder: string;

test.use({ settings: { REQUIRE_SIGN_IN: "1" } });
test.beforeAll(() => {
  folder = mkdtempSync(path.join(tmpdir(), "own cluster "));
});
test.afterAll(() => {
  stopCommands();
  rmSync(folder, { recursive: true, force: true });
});

test("a student of a private site runs their operator, gets nothing withheld, and works offline", async ({
  classroom,
  newPage,
  server,
}) => {
  const withheld = { withholdReference: true, due: "2040-03-01T12:00" };
  await classroom.act("assign", { item: "mission:connection-refused", ...withheld });
  const page = await newPage();
  await classroom.enroll(page.request, "Ada");
  const { token } = await post<{ token: string }>(page.request, "/api/account/token", {});

  await page.goto("/en/learn/capstone#install");
  const downloading = page.waitForEvent("download");
  await page.getByRole("link", { name: "Download the commands" }).click();
  const download = await downloading;
  await download.saveAs(path.join(folder, download.suggestedFilename()));
  execSync("npm install ./reconcile-student.tgz --offline --no-audit --prefix .", { cwd: folder });

  const program = path.join(folder, "node_modules/reconcile/scripts/reconcile.mjs");
  const env = { XDG_CONFIG_HOME: folder, XDG_CACHE_HOME: folder };
  const run = (line: string, ...input: string[]) =>
    startCommand(program, line.split(" "), folder, env, input.map((each) => `${each}\n`).join(""));
  await run(`login ${page.url()}`, "").ends(2, "not a token");
  await run(`login ${page.url()}`, token).ends(0, "Signed in");

  await test.step("a pass from the terminal names the next step, and is the student's code", async () => {
    await run("get operator").ends(0, "starter");
    for (const [file, text] of Object.entries(referenceOf("operator")))
      writeFileSync(path.join(folder, "operator", file), text);
    await run("submit operator").ends(0, "Next mission: Connection refused");
    await run("get --all").ends(0, "from the passing submission");
  });

  await test.step("a mission gives hints, but not its withheld solution", async () => {
    const mission = run("cluster --port 0 --mission connection-refused", "hint", "why svc/web");
    await mission.prints("Downloading the cluster");
    await mission.prints("[1/");
    await mission.prints("when your instructor releases them");
    await mission.stop();
  });

  await server.stop();
  const lines = ["kubectl apply -f db.yaml", "sleep 10", "kubectl get pods"];
  const cluster = run("cluster --port 0 --parts my-kubernetes/labs", ...lines);
  expect(await cluster.prints("db-0")).toMatch(/downloaded earlier[^]*Your parts: operator\./);
  await cluster.stop();

  await run("new controller").ends(0, "my-controller");
  await run("test my-controller --seed 1").ends(0, "✓");
});
