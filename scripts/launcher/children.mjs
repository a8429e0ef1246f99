/**
 * Child processes that end with this one, whether by a signal to this process alone, to npm or to the whole group, or by
 * SIGKILL. Each child leads a process group of its own, so that its own children are reached as well.
 *
 * Windows has neither groups nor signals: `kill` ends a process on the spot. There the console itself passes Ctrl+C to every
 * process, a server is asked to stop by a message, and Node ends all children when their parent exits.
 */
import { spawn } from "node:child_process";
import { readFileSync } from "node:fs";
import path from "node:path";
import { pathToFileURL } from "node:url";
import "./closed-terminal.mjs";
import { say } from "./output.mjs";
import { root } from "./root.mjs";

const windows = process.platform === "win32";
/** A closed terminal sends SIGHUP. Windows reports Ctrl+Break as SIGBREAK. */
const stopSignals = ["SIGINT", "SIGTERM", "SIGHUP", ...(windows ? ["SIGBREAK"] : [])];
/** How long an install or a build may take to stop before it is killed. */
const gracePeriodMs = 5_000;
const running = new Set();
/** The children that were passed to {@link finished}. */
const tasks = new Set();
let stoppedBy;

/** The signal that asked this process to end, if one did. */
export function stopSignal() {
  return stoppedBy;
}

/** Starts a command. Signals to this process are passed on to it and to all that it started. */
export function startChild(command, args, options = {}) {
  listenForSignals();
  const child = spawn(command, args, { detached: !windows, ...options });
  running.add(child);
  child.once("exit", () => running.delete(child));
  return child;
}

/**
 * As {@link startChild}, for a Node script, which ends by itself when this process is gone.
 * @param owner the checkout, package or release that has the script. An update may have removed this process's own.
 */
export function startNode(args, options = {}, owner = root) {
  const guard = pathToFileURL(path.join(owner, "scripts", "end-with-parent.mjs")).href;
  return startChild(process.execPath, ["--import", guard, ...args], {
    ...options,
    env: { ...(options.env ?? process.env), RECONCILE_PARENT: String(process.pid) },
  });
}

/** As {@link startChild}, for npm. On Windows that is a batch file, which needs a shell, so no argument may need quotes. */
export function startNpm(args, options = {}) {
  return windows
    ? startChild(["npm", ...args].join(" "), [], { ...options, shell: true })
    : startChild("npm", args, options);
}

/** Asks a server to finish its requests and exit. On Windows it needs an IPC channel (lib/server/stop.ts). */
export function stopChild(child) {
  // oxlint-disable-next-line reconcile/no-stop-signal -- not on Windows
  if (!windows) child.kill("SIGTERM");
  else if (child.connected) child.send("stop", () => undefined);
}

/**
 * Resolves to a child's exit code. If this process got a stop signal meanwhile, it exits when the
 * child does.
 */
export function finished(child) {
  tasks.add(child);
  return new Promise((resolve) => {
    child.once("error", (error) => {
      console.error(error.message);
      resolve(1);
    });
    child.once("exit", (code) => {
      if (tasks.delete(child) && stoppedBy) process.exit(exitCode());
      resolve(code ?? 1);
    });
  });
}

/** After this, the end of a child given to {@link finished} no longer ends this process, which has a server to stop first. */
export function moveToBackground(child) {
  tasks.delete(child);
}

/** The exit code that shells expect after a signal: 128 plus the number of SIGINT or SIGTERM. */
function exitCode() {
  return stoppedBy === "SIGINT" ? 130 : 143;
}

let listening = false;
function listenForSignals() {
  if (listening) return;
  listening = true;
  for (const signal of stopSignals) process.on(signal, () => stopChildren(signal));
  // Writing to a closed terminal fails, which must not end this process before its children.
  for (const stream of [process.stdout, process.stderr]) stream.on("error", () => undefined);
  endWithNpm();
}

function stopChildren(signal) {
  // Both the terminal and npm may send a signal. Only the first counts.
  if (stoppedBy) return;
  stoppedBy = signal;
  if (signal === "SIGHUP") reportHangUp();
  if (running.size === 0) process.exit(exitCode());
  // Every child handles SIGTERM.
  for (const child of running) signalChild(child, signal === "SIGHUP" ? "SIGTERM" : signal);
  setTimeout(() => {
    for (const child of tasks) signalChild(child, "SIGKILL");
  }, gracePeriodMs).unref();
}

function reportHangUp() {
  say(
    "Stopping, because the terminal was closed (SIGHUP). To keep a site running, make it a service: see docs/self-hosting.md.",
  );
}

/** Sends a signal to a child and to all that it started. */
export function signalChild(child, signal) {
  if (windows && signal !== "SIGKILL") return stopChild(child);
  try {
    process.kill(windows ? child.pid : -child.pid, signal);
  } catch {
    // It has just ended.
  }
}

let watchesNpm = false;
/**
 * Ends this process when npm does. It polls, because npm signals only the shell that it started, and
 * a killed npm signals nobody.
 */
export function endWithNpm() {
  if (watchesNpm || !process.env.npm_lifecycle_event) return;
  watchesNpm = true;
  const { ppid } = process;
  const npm = parentOf(ppid);
  const behindShell = npm !== undefined && nameOf(npm).startsWith("npm");
  const timer = setInterval(() => {
    if (process.ppid === ppid && (!behindShell || parentOf(ppid) === npm)) return;
    clearInterval(timer);
    if (!process.emit("SIGTERM", "SIGTERM")) process.exit(143);
  }, 250).unref();
}

/**
 * Reads a process's parent from Linux's /proc. It is undefined on other systems, where no shell
 * stays between npm and its command.
 */
function parentOf(pid) {
  const stat = read(`/proc/${pid}/stat`);
  return stat && Number(stat.slice(stat.lastIndexOf(")") + 2).split(" ")[1]);
}

function nameOf(pid) {
  return read(`/proc/${pid}/comm`) ?? "";
}

function read(file) {
  try {
    return readFileSync(file, "utf8");
  } catch {
    return undefined;
  }
}
