/** `npm start` serves a checkout before its build is complete. Here the rest of the build never finishes. */
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { cpSync, readdirSync, readFileSync, rmSync } from "node:fs";
import path from "node:path";
import { gunzipSync } from "node:zlib";
import { expect, test } from "@playwright/test";
import { builtFile } from "@/lib/content/files/built-files";
import { writeFileAtomic } from "@/lib/files";
import { messages } from "@/lib/i18n/messages";
import { findPublished, releasesIn } from "@/scripts/launcher/site-folder.mjs";
import { freePort } from "@/scripts/shared/free-port";
import { root } from "@/scripts/launcher/root.mjs";
import { createAccount } from "./helpers/api";
import { copyCheckout } from "./helpers/checkout-copy";
import { hydrated } from "./helpers/hydrated";
import { referenceOf, writeFiles } from "./helpers/lab";
import { preferPlainEditor } from "./helpers/plain-editor";

const words = messages.en;
const labFolder = "public/_reconcile/labs/workqueue";

/** A step that is busy until the file `fail` appears. */
const stuckStep = `
import { existsSync } from "node:fs";
import { setTimeout } from "node:timers/promises";
while (!existsSync("fail")) await setTimeout(50);
throw new Error("no space left on device");`;

/** A copy of this built checkout, without the results of the steps for lessons, hints and tools. */
function unfinishedCheckout(): string {
  const checkout = copyCheckout();
  const folders = ["build/content", "build/tools", ".next/standalone/public"];
  for (const name of [...folders, `${labFolder}/${hintsFile()}`])
    rmSync(path.join(checkout, name), { recursive: true });
  for (const name of ["content.ts", "mistakes.ts", "tools.ts"])
    writeFileAtomic(path.join(checkout, "scripts", "build-tools", name), stuckStep);
  return checkout;
}

function hintsFile(): string {
  return readdirSync(path.join(root, labFolder)).find((name) => name.endsWith(".mistakes.json"))!;
}

test("a student reads, searches and passes a lab while the first start is still building", async ({
  browser,
}) => {
  test.skip(Boolean(process.env.E2E_BASE_URL), "It needs a checkout.");
  const checkout = unfinishedCheckout();
  const PORT = String(await freePort());
  const env = { ...process.env, HOST: "127.0.0.1", PORT, GRADER_SIZE: "1" };
  let output = "";

  function start(): () => Promise<unknown> {
    output = "";
    const site = spawn(process.execPath, ["scripts/reconcile.mjs", "start"], {
      cwd: checkout,
      env,
      stdio: ["ignore", "ignore", "pipe"],
    });
    const exited = once(site, "exit");
    site.stderr.on("data", (chunk: Buffer) => (output += chunk.toString()));
    return () => {
      site.kill();
      return exited;
    };
  }

  let stop = start();
  const context = await browser.newContext({ baseURL: `http://localhost:${PORT}` });
  try {
    await expect.poll(() => output, { timeout: 0 }).toMatch(/while the site runs|✗/);
    expect(output).toContain("Reconcile is ready");
    const release = findPublished(releasesIn(checkout))!;
    // The texts are compiled as they were at the start, whatever happens to the checkout.
    rmSync(path.join(checkout, "content"), { recursive: true });
    const page = await context.newPage();
    await preferPlainEditor(page);

    await test.step("search leads to a lesson, which is compiled on its first use", async () => {
      await page.goto("/en");
      await hydrated(page.getByRole("button", { name: /Search/ }).first());
      await page.keyboard.press("/");
      await page.keyboard.insertText("taints and tolerations");
      await page.locator('[role="option"][href="/en/learn/scheduler#node"]').click();
      await expect(page.locator("#node")).toBeInViewport();
      expect((await page.request.get("/en/learn/no-such-lesson")).status()).toBe(404);
    });

    await test.step("a lab has its instructions, and the server records a pass", async () => {
      await createAccount(page.request);
      await page.goto("/en/labs/workqueue");
      await expect(page.getByRole("heading", { name: /^Stage 1 ·/ })).toBeVisible();
      await writeFiles(page, referenceOf("workqueue"));
      await page.keyboard.press("Control+Enter");
      await expect(page.getByText(words.workspace.results.allPassed).first()).toBeVisible();
      await page.getByRole("button", { name: words.workspace.submit.submit, exact: true }).click();
      await expect(page.getByText(words.workspace.submit.passed).first()).toBeVisible();
      await page.goto("/en/progress");
      await expect(
        page.getByRole("link", { name: `${words.progress.map.built}, ${words.progress.verified}` }),
      ).toBeVisible();
    });

    await test.step("only the opened lessons were compiled, and all equals the complete build", () => {
      const lessons = readdirSync(path.join(release, "build/content/lessons"));
      expect(new Set(lessons.map((name) => name.split(".")[0]))).toEqual(
        new Set(["scheduler", "workqueue"]),
      );
      for (const file of [
        builtFile.course("zh"),
        builtFile.glossary("zh"),
        builtFile.missions,
        builtFile.search,
        builtFile.lesson("scheduler", "en"),
        builtFile.labTexts("workqueue", "zh"),
      ]) {
        const [early, complete] = [release, root].map((from) =>
          readFileSync(path.join(from, file), "utf8"),
        );
        expect(early, file).toBe(complete);
      }
    });

    await test.step("nobody may cache the absence of hints, and they are served once built", async () => {
      const url = `/_reconcile/labs/workqueue/${hintsFile()}`;
      const missing = await page.request.get(url);
      expect(missing.status()).toBe(404);
      expect(missing.headers()["cache-control"]).toContain("no-store");
      const [from, to] = [root, release].map((each) => path.join(each, labFolder, hintsFile()));
      cpSync(from!, to!);
      expect(await (await page.request.get(url)).text()).toBe(readFileSync(from!, "utf8"));
    });

    await test.step("a failure reaches the host with its cause, and lessons still open", async () => {
      writeFileAtomic(path.join(release, "fail"), "");
      await expect.poll(() => output).toMatch(/no space left[^]*✗ The rest of the build failed/);
      await page.goto("/zh/learn/zookeeper");
      await expect(page.getByRole("heading", { level: 1 })).toContainText("ZooKeeper");
    });

    await test.step("the unfinished release has a host's commands, and starts again", async () => {
      const run = (...args: string[]) =>
        execFileSync(process.execPath, ["scripts/reconcile.mjs", ...args], { cwd: checkout, env });
      expect(run("admin", "users").toString()).toContain("student");
      expect(gunzipSync(run("backup", "-")).toString()).toContain("workqueue");

      await stop();
      stop = start();
      await expect.poll(() => output).toMatch(/Reconcile is ready|Error|✗/);
      expect(output).toContain("Reconcile is ready");
    });
  } finally {
    await context.close();
    await stop();
    rmSync(checkout, { recursive: true });
  }
});
