/**
 * `npm start` and `npx reconcile`: to a running site. A checkout is installed and built first where its sources changed; a package
 * comes built. Secrets, database and migrations are the server's own business when it starts (instrumentation.ts), so that
 * the container goes the same way.
 */
import { once } from "node:events";
import { accessSync, constants, existsSync, mkdirSync } from "node:fs";
import { createServer } from "node:net";
import path from "node:path";
import {
  checkNode,
  ensureInstalled,
  fail,
  handOverToCourse,
  isCheckout,
  loadSettings,
  root,
  runScript,
  say,
} from "./bootstrap.mjs";
import { startNode, stopSignal } from "./children.mjs";
import { acceptUpdates } from "./releases.mjs";

// Without .env, which each server reads for itself: an update picks up changes to it.
const shellEnvironment = { ...process.env };
checkNode();
loadSettings();

const command = isCheckout ? "npm start" : "npx reconcile";
const dataDir = path.resolve(process.env.RECONCILE_FOLDER ?? root, process.env.DATA_DIR || "data");

await handOverToCourse("start.mjs");
const port = readPort(process.env.PORT || "3000");
await checkPort(port);
checkDataDir();
if (isCheckout) {
  await ensureInstalled();
  if ((await runScript("scripts/build.ts", ["--if-changed"])) !== 0)
    fail("The build failed (see above).");
}
serve();

function readPort(text) {
  const value = Number(text);
  if (!Number.isInteger(value) || value < 1 || value > 65535)
    fail(`PORT must be a whole number from 1 to 65535; it is "${text}".`);
  return value;
}

/** Before the minutes of the first build, too. Who keeps neither database nor keys there needs no such folder. */
function checkDataDir() {
  const { DATABASE_URL, NEXTAUTH_SECRET, GRADE_SECRET } = process.env;
  if (DATABASE_URL && NEXTAUTH_SECRET && GRADE_SECRET) return;
  try {
    mkdirSync(dataDir, { recursive: true, mode: 0o700 });
    accessSync(dataDir, constants.W_OK);
  } catch (error) {
    const chown =
      error.code === "EACCES" && process.getuid && existsSync(dataDir)
        ? `Give it to this user: chown -R ${process.getuid()}:${process.getgid()} "${dataDir}"\nOr name`
        : "Name";
    fail(
      `The site keeps its data in ${dataDir}, and cannot write there (${error.code}).\n${chown} a folder where it can: DATA_DIR=/path/to/data ${command}`,
    );
  }
}

/** Asks for the port before the minutes of the first build, not after. */
function checkPort(wanted) {
  return new Promise((resolve) => {
    const probe = createServer();
    probe.once("error", async (error) => {
      if (error.code === "EADDRINUSE")
        fail(
          `Port ${wanted} is already in use${(await isReconcile(wanted)) ? `: Reconcile runs there, open http://localhost:${wanted}` : ""}.\nStop what uses it, or choose another: PORT=${wanted + 1} ${command}`,
        );
      if (error.code === "EACCES")
        fail(
          `Port ${wanted} may not be opened by this user. Choose one above 1023: PORT=3000 ${command}`,
        );
      fail(`Port ${wanted} cannot be opened: ${error.message}`);
    });
    probe.listen(wanted, process.env.HOST ?? "0.0.0.0", () => probe.close(resolve));
  });
}

async function isReconcile(port) {
  try {
    const answer = await fetch(`http://localhost:${port}/api/healthz`, {
      signal: AbortSignal.timeout(2_000),
    });
    return typeof (await answer.json()).ok === "boolean";
  } catch {
    return false;
  }
}

function serve() {
  const launch = (folder, env = {}) => {
    const child = startNode([path.join(folder, "scripts", "serve.mjs")], {
      cwd: folder,
      stdio: ["ignore", "inherit", "inherit", "ipc"],
      env: { ...shellEnvironment, ...env, PORT: String(port) },
    });
    return child.on("exit", (code, signal) => {
      if (child !== server) return;
      if (!stopSignal()) fail(`The server ended by itself (${signal ?? `exit code ${code}`}).`);
      process.exit(0);
    });
  };
  let server = launch(root);
  void announce(server);
  if (!isCheckout) return;
  acceptUpdates(root, async (release) => {
    const successor = launch(release, {
      RECONCILE_SUCCESSOR: "1",
      RECONCILE_ROOT: release,
      RECONCILE_FOLDER: process.env.RECONCILE_FOLDER ?? root,
    });
    const [word] = await Promise.race([once(successor, "message"), once(successor, "exit")]);
    if (word !== "ready") return false;
    const old = server;
    server = successor;
    old.kill("SIGTERM");
    await once(old, "exit");
    say("Switched to the new version.");
    return true;
  });
}

/** Prints the address once the site answers, and not before. */
async function announce(server) {
  const address = `http://localhost:${port}`;
  while (server.exitCode === null) {
    try {
      if ((await fetch(`${address}/api/healthz`)).ok) {
        say(
          `\n  Reconcile is ready: ${address}\n  (stop it with Ctrl+C; its data is in ${dataDir})\n`,
        );
        return;
      }
    } catch {
      // Not listening yet.
    }
    await new Promise((resolve) => setTimeout(resolve, 100));
  }
}
