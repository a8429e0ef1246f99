/**
 * `npm start` and `reconcile start`. Once a release is published, the launcher runs that release's copy of
 * this file. The server itself sets up secrets, the database and migrations (instrumentation.ts), so that
 * a container starts in the same way.
 */
import type { ChildProcess } from "node:child_process";
import { once } from "node:events";
import { accessSync, constants, existsSync, mkdirSync } from "node:fs";
import { get, type IncomingMessage } from "node:http";
import { createServer } from "node:net";
import path from "node:path";
import { text } from "node:stream/consumers";
import { setTimeout } from "node:timers/promises";
import { messageOf } from "@/lib/contract/message-of";
import { readRefusals } from "@/lib/lab-folder/refusals";
import { stopChild, stopSignal } from "../../launcher/children.mjs";
import { fail, say } from "../../launcher/output.mjs";
import { isImage, startCommand, updateCommand } from "../../launcher/root.mjs";
import { findPublished, findReleases, siteFolder } from "../../launcher/site-folder.mjs";
import { currentCourse } from "../../shared/course/current";
import { localAddress } from "../../shared/local-address";
import { checkSettings, nodeSettings } from "../../shared/settings/load";
import { printRefusals } from "../../shared/site/refused-labs";
import { hasSameSources } from "../../shared/site/release-sources";
import { followPublished, prepareReleases } from "../../shared/site/releases";
import { asSuccessor, becomesReady, runProgram, startServer } from "../../shared/site/server";
import { finishRelease } from "../../shared/site/unfinished";

// This copy lacks the values of .env. Each server reads that file itself, so an update picks up
// changes to it.
const shellEnvironment = { ...process.env };
const releases = findReleases();
checkSettings();

const host = process.env.HOST?.trim() || "0.0.0.0";
const settingsFolder = siteFolder();
const dataDir = path.resolve(settingsFolder, process.env.DATA_DIR || "data");

const port = readPort(process.env.PORT || "3000");
const course = currentCourse();

export default async function main(): Promise<void> {
  await checkPort(port);
  checkDataDir();

  const published = isImage ? undefined : findPublished(releases);
  if (published) {
    serveRelease(published);
    // The server is starting meanwhile.
    if (!hasSameSources(published, course))
      say(`! The folder differs from the published version. To publish it, run: ${updateCommand}`);
    return;
  }

  const { buildInPlace, publishFirstRelease } = await import("./first-release");
  if (isImage || !prepareReleases(releases)) await announce(serve(await buildInPlace(course)));
  else serveRelease(await publishFirstRelease(releases, course));
}

/** Every shell sets variables in its own way, and `.env` works in all of them. */
function howToSet(line: string): string {
  const name = line.split("=")[0]!;
  const unsetAdvice = shellEnvironment[name] === undefined ? "" : `, unset ${name} in your shell`;
  return `put ${line} in ${path.join(settingsFolder, ".env")}${unsetAdvice}, and run ${startCommand} again.`;
}

function readPort(text: string): number {
  const value = Number(text);
  if (!Number.isInteger(value) || value < 1 || value > 65535)
    fail(`PORT must be a whole number from 1 to 65535; it is "${text}".`);
  return value;
}

/**
 * Checks before the slow build that the data folder is writable. A site needs none if its settings
 * give the database and both secrets.
 */
function checkDataDir(): void {
  const { DATABASE_URL, NEXTAUTH_SECRET, GRADE_SECRET } = process.env;
  if (DATABASE_URL && NEXTAUTH_SECRET && GRADE_SECRET) return;
  try {
    mkdirSync(dataDir, { recursive: true, mode: 0o700 });
    accessSync(dataDir, constants.W_OK);
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    const chown =
      code === "EACCES" && process.getuid && existsSync(dataDir)
        ? `Give it to this user: chown -R ${process.getuid()}:${process.getgid?.()} "${dataDir}"\nOr name`
        : "Name";
    fail(
      `The site keeps its data in ${dataDir}, and cannot write there (${code}).\n${chown} a folder where it can: ${howToSet("DATA_DIR=<folder>")}`,
    );
  }
}

/** Checks before the slow build that the port can be opened. */
function checkPort(wanted: number): Promise<unknown> {
  return new Promise((resolve) => {
    const probe = createServer();
    const explain = async (error: NodeJS.ErrnoException) => {
      if (error.code === "EADDRINUSE") {
        fail(
          `Port ${wanted} is already in use${(await isReconcile(wanted)) ? `: Reconcile runs there, open ${localAddress(host, wanted)}` : ""}.\nStop what uses it, or choose another: ${howToSet(`PORT=${wanted + 1}`)}`,
        );
      }
      if (error.code === "EACCES") {
        fail(
          // Windows also reserves ranges of high ports, for Hyper-V and WSL.
          `Port ${wanted} is reserved, or may not be opened by this user.\nChoose another: ${howToSet(`PORT=${wanted === 8080 ? 3000 : 8080}`)}`,
        );
      }
      if (["EADDRNOTAVAIL", "ENOTFOUND", "EAI_AGAIN"].includes(error.code ?? "")) {
        fail(
          `HOST is "${host}", which is not an address of this machine (${error.code}).\nUse 127.0.0.1 for this machine only, or remove HOST to serve on all of its addresses.`,
        );
      }
      fail(`Port ${wanted} cannot be opened: ${error.message}`);
    };
    probe.once("error", (error) => void explain(error));
    probe.listen(wanted, host, () => probe.close(resolve));
  });
}

/** The health check's response, if something answers. Not with `fetch`, whose socket options fail under Wine. */
async function askHealth(port: number, check: "healthz" | "readyz", signal?: AbortSignal) {
  try {
    const request = get(`${localAddress(host, port)}/api/${check}`, { agent: false, signal });
    const [response] = (await once(request, "response")) as [IncomingMessage];
    request.on("error", () => undefined);
    return { status: response.statusCode, body: await text(response) };
  } catch {
    return undefined;
  }
}

async function isReconcile(port: number): Promise<boolean> {
  const answer = await askHealth(port, "healthz", AbortSignal.timeout(2_000));
  return /^\{"ok":(true|false)\b/.test(answer?.body ?? "");
}

/** The server that has the port. If it ends, so does this process. */
let current: ChildProcess;

function launch(folder: string, env: object): ChildProcess {
  const settings = { ...shellEnvironment, ...nodeSettings(), ...env, PORT: String(port) };
  const server = startServer(folder, settings);

  return server.on("exit", (code, signal) => {
    if (server !== current) return;
    if (!stopSignal()) fail(`The server ended by itself (${signal ?? `exit code ${code}`}).`);
    process.exit(0);
  });
}

function serve(folder: string): ChildProcess {
  current = launch(folder, { RECONCILE_SETTINGS_CHECKED: "1" });
  return current;
}

function serveRelease(release: string): void {
  const isAnswering = announce(serve(release));
  printRefusals(readRefusals(release), `run: ${updateCommand}`);
  void followPublished(release, switchTo);
  finishRelease(release, isAnswering).catch((error: unknown) =>
    say(`✗ The rest of the build could not start. ${messageOf(error)}`),
  );
}

async function switchTo(release: string, served: string): Promise<boolean> {
  const successor = launch(release, asSuccessor);
  if (!(await becomesReady(successor))) {
    if (!stopSignal()) await runProgram(release, "after-failure.mjs", served);
    return false;
  }

  const old = current;
  current = successor;
  stopChild(old);
  await once(old, "exit");
  say("Switched to the new version.");
  return true;
}

/** Waits until the site answers, and says whether it is ready, which includes a trial grade. */
async function announce(server: ChildProcess): Promise<void> {
  while ((await askHealth(port, "healthz"))?.status !== 200) {
    if (server.exitCode !== null) return;
    await setTimeout(100);
  }
  if (await isReady()) return sayReady();
  if (stopSignal()) return;
  say(
    `✗ The site at ${localAddress(host, port)} has started, but failed its readiness check. The line "Not ready" in its log says why.`,
  );
  void announceRecovery();
}

async function announceRecovery(): Promise<void> {
  // Each failed check is logged, so the pauses grow.
  for (let pauseMs = 1_000; !(await isReady()); pauseMs = Math.min(pauseMs * 2, 60_000))
    await setTimeout(pauseMs);
  sayReady();
}

async function isReady(): Promise<boolean> {
  const response = await askHealth(port, "readyz");
  return response?.status === 200;
}

function sayReady(): void {
  if (stopSignal()) return;
  const address = localAddress(host, port);
  const place = process.env.DATABASE_URL ? "the database that DATABASE_URL names" : dataDir;
  say(`\n  Reconcile is ready: ${address}\n  (stop it with Ctrl+C; its data is in ${place})\n`);
}
