import { mkdtempDisposableSync, mkdtempSync } from "node:fs";
import { constants, getPriority, setPriority, tmpdir } from "node:os";
import path from "node:path";
import { defineConfig } from "@playwright/test";
import { findChromium } from "./scripts/dev-tools/chromium";
import { chromiumFlags } from "./scripts/dev-tools/chromium-flags";
import { freePort } from "./scripts/shared/free-port";
import { insecureHost } from "./tests/e2e/helpers/insecure-host";

// The built server, with data of its own; or a server that runs already (E2E_BASE_URL=http://localhost:3000).
const running = process.env.E2E_BASE_URL;
// Set once, so that workers (which read this file again) agree with the process that started the server.
process.env.E2E_PORT ??= String(await freePort());
const port = process.env.E2E_PORT;
process.env.E2E_DATA_DIR ??= mkdtempSync(path.join(tmpdir(), "reconcile e2e "));

// The tests start many commands, which would each compile the same bundles.
if (!process.env.NODE_COMPILE_CACHE) {
  const cache = mkdtempDisposableSync(path.join(tmpdir(), "reconcile compile cache "));
  process.env.NODE_COMPILE_CACHE = cache.path;
  process.on("exit", () => cache.remove());
}

// `update` and the graders lower their own priority. Unless all tests run at the same one, a test
// that waits for them gets almost no processor time beside the other tests.
setPriority(Math.max(getPriority(), constants.priority.PRIORITY_BELOW_NORMAL));

/** A test's pages live for seconds, which is too short for most optimized code to pay off. */
const v8Flags = [
  "--invocation-count-for-maglev=4000",
  "--invocation-count-for-turbofan=60000",
  "--no-enable-lazy-source-positions",
  "--single-threaded-gc",
];

export default defineConfig({
  testDir: "tests/e2e",
  outputDir: "test-results/e2e",
  globalSetup: "./tests/e2e/helpers/shared-admin.ts",
  fullyParallel: true,
  // One more than a small machine has cores: a test often waits for a server or a timer.
  workers: 3,
  retries: 0,
  forbidOnly: Boolean(process.env.CI),
  // What a test waits for comes sooner or later, however busy the machine; these only end what hangs.
  timeout: 15 * 60_000,
  expect: { timeout: 3 * 60_000 },
  use: {
    baseURL: running ?? `http://localhost:${port}`,
    browserName: "chromium",
    launchOptions: {
      executablePath: findChromium(),
      args: [
        ...chromiumFlags,
        `--js-flags=${v8Flags.join(" ")}`,
        "--no-proxy-server",
        `--host-resolver-rules=MAP ${insecureHost} 127.0.0.1`,
      ],
    },
    // A trace doubles what a page costs. To see one: E2E_TRACE=1 npx playwright test -g "the name"
    trace: process.env.E2E_TRACE ? "on" : "off",
    screenshot: "only-on-failure",
    viewport: { width: 1440, height: 900 },
    // What is missing from a page is said with its name, long before the test's own end.
    actionTimeout: 5 * 60_000,
  },
  webServer: running
    ? undefined
    : {
        command: `"${process.execPath}" scripts/serve.mjs`,
        // The server listens before it prints the token, which Playwright puts into
        // E2E_ADMIN_TOKEN.
        wait: { stdout: /one-time token.*\s+(?<e2e_admin_token>\S+)\n/ },
        timeout: 5 * 60_000,
        gracefulShutdown: { signal: "SIGTERM", timeout: 60_000 },
        env: {
          PORT: port,
          WEB_PROCESSES: "1",
          // Each grader takes seconds to warm up, and the tests seldom have work for two.
          GRADER_SIZE: "1",
          DATA_DIR: process.env.E2E_DATA_DIR,
          RECONCILE_FOLDER: process.env.E2E_DATA_DIR,
        },
        stdout: "pipe",
      },
});
