import { spawn, type ChildProcessWithoutNullStreams } from "node:child_process";
import { once } from "node:events";
import { copyFileSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, test } from "@playwright/test";
import { messages } from "@/lib/i18n/messages";
import * as terminal from "@/lib/i18n/messages/terminal";
import { Problem } from "@/lib/i18n/problem";
import { serveFiles } from "../helpers/file-server";
import { freePort } from "../helpers/free-port";
import { expectAccessibleInBothThemes } from "./axe";
import { hydrated } from "./hydrated";

const program = path.resolve("scripts", "reconcile.mjs");
const running: ChildProcessWithoutNullStreams[] = [];
let home: string;
test.beforeAll(() => {
  home = mkdtempSync(path.join(tmpdir(), "reconcile course "));
});
test.afterAll(() => {
  for (const child of running) child.kill();
  rmSync(home, { recursive: true, force: true, maxRetries: 10 });
});

/** Types a command in a folder below `home`. */
function reconcile(folder: string, args: string[], { input = "", env = {} } = {}) {
  const child = spawn(process.execPath, [program, ...args], {
    cwd: path.join(home, folder),
    env: { ...process.env, XDG_CONFIG_HOME: home, LC_ALL: "C", ...env },
  });
  running.push(child);
  child.stdin.end(input);
  let output = "";
  for (const stream of [child.stdout, child.stderr])
    stream.setEncoding("utf8").on("data", (text: string) => {
      output += text;
      child.emit("output");
    });
  const ended = once(child, "close");
  return {
    async prints(text: string) {
      for (let open = true; open && !output.includes(text);)
        await Promise.race([once(child, "output"), ended.then(() => (open = false))]);
      expect(output).toContain(text);
    },
    async ends(code: number, text: string) {
      expect([(await ended)[0], output]).toEqual([code, expect.stringContaining(text)]);
    },
    async stop() {
      child.kill();
      await ended;
    },
  };
}

test("an instructor serves a course of their own, and a student passes its lab from a terminal", async ({
  page,
  request,
}) => {
  const port = await freePort();
  const site = `http://localhost:${port}`;
  await reconcile(".", ["new", "course", "course"]).ends(0, "has a small course");
  const server = reconcile("course", ["start"], { env: { PORT: String(port), GRADER_SIZE: "1" } });
  await server.prints("Reconcile is ready");
  await reconcile("course", ["check"]).ends(0, "✓ mutant no-sync is caught");

  await page.goto(`${site}/en`);
  await expect(page.locator("h1")).toHaveText("Storage that survives crashes");
  expect((await request.get(`${site}/en/labs/workqueue`)).status()).toBe(404);
  await page
    .getByRole("link", { name: /Build the bank account/ })
    .last()
    .click();
  await expect(page.locator(".monaco-editor .view-line").first()).toBeVisible();
  await page.getByRole("button", { name: messages.en.workspace.run.run, exact: true }).click();
  await expect(page.locator('[data-test="deposit.adds"]')).toContainText(
    "not written yet: deposit",
  );

  const account = { name: "Mei", email: "mei@example.test", password: "a long way to the bank" };
  await expect(await page.request.post(`${site}/api/account`, { data: account })).toBeOK();
  await page.goto(`${site}/en/settings`);
  const create = page.getByRole("button", { name: terminal.en.settings.create });
  await hydrated(create);
  await create.click();
  const token = await page.locator('[name="terminal-token"]').inputValue();
  await expectAccessibleInBothThemes(page);

  await test.step("the token opens nothing but what the commands need", async () => {
    const headers = { authorization: `Bearer ${token}` };
    const answers = [
      await request.get(`${site}/api/account/export`, { headers }),
      await request.post(`${site}/api/account/token`, { headers, data: {} }),
      await request.get(`${site}/api/progress`, {
        headers: { cookie: `next-auth.session-token=${token}` },
      }),
    ];
    expect(answers.map((answer) => answer.status())).toEqual([401, 401, 401]);
  });

  const lab = "bank-account";
  await reconcile(".", ["login", `${site}/en/settings`], { input: `${token}\r\n` }).ends(
    0,
    "as Mei",
  );
  await reconcile(".", ["get", lab]).ends(0, "INSTRUCTIONS.md");
  const watching = reconcile(lab, ["test", "--watch"]);
  await watching.prints("not written yet: deposit");
  copyFileSync(`examples/bank/labs/${lab}/solution/account.ts`, path.join(home, lab, "account.ts"));
  await watching.prints(terminal.en.readyToSubmit);
  await watching.stop();
  await reconcile(lab, ["submit"]).ends(0, "✓ A retry counts once");
  await reconcile(lab, ["status", "--lang", "zh"]).ends(0, `✓ ${lab}  实现银行账户`);
  await reconcile(".", ["get", "--all", "all"]).ends(0, "README.md");
  expect(readFileSync(path.join(home, "all/labs", lab, "account.ts"), "utf8")).toBe(
    readFileSync(path.join(home, lab, "account.ts"), "utf8"),
  );

  await page.request.delete(`${site}/api/account/sessions`, { data: {} });
  await reconcile(lab, ["status"]).ends(2, "did not accept the token");
  await server.stop();
  await reconcile(lab, ["test"]).ends(0, terminal.en.readyToSubmit);
  await reconcile(lab, ["submit"]).ends(2, "Your files are safe");

  await test.step("the course works as static files, without a withheld solution", async () => {
    const env = { REFERENCES: "after-pass" };
    await reconcile("course", ["export"], { env }).ends(0, "Exported");
    const out = path.join(home, "course", "out");
    expect(
      JSON.parse(readFileSync(path.join(out, "en/labs", lab, "solution.json"), "utf8")),
    ).toEqual({
      message: new Problem("reference-never").text,
    });
    const files = await serveFiles(out, ["/bank/"]);
    await page.goto(`http://localhost:${files.port}/bank/en/labs/${lab}/`);
    await expect(page.locator(".monaco-editor .view-line").first()).toBeVisible();
    await page.getByRole("button", { name: messages.en.workspace.run.run, exact: true }).click();
    await expect(page.locator('[data-test="deposit.adds"]')).toContainText("deposit");
    files.close();
    expect(files.missing).toEqual([]);
  });
});
