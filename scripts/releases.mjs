/** How `npm run update` and a running `npm start` talk: through files in `.releases`, which works on every system. */
import {
  cpSync,
  existsSync,
  mkdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import path from "node:path";
import { setTimeout } from "node:timers/promises";

const pollMs = 250;

export const releasesOf = (root) => path.join(root, ".releases");
const note = (root, name) => path.join(releasesOf(root), name);

/** Calls `switchTo(folder)` for each release that an update offers. It resolves to whether the release started. */
export function acceptUpdates(root, switchTo) {
  try {
    rmSync(note(root, "request"), { force: true });
    register(root, "site");
  } catch {
    // A read-only checkout can serve, but cannot be updated.
    return;
  }
  const poll = async () => {
    const release = take(note(root, "request"));
    if (release) put(note(root, "answer"), String(await switchTo(release)));
  };
  setInterval(() => void poll(), pollMs).unref();
}

/** Asks the running site to switch, and resolves to whether it did. */
export async function offerRelease(root, release) {
  take(note(root, "answer"));
  put(note(root, "request"), release);
  while (isRunning(root, "site")) {
    const answer = take(note(root, "answer"));
    if (answer) return answer === "true";
    await setTimeout(pollMs);
  }
  return false;
}

/** Records that this process is the checkout's "site" or its "update". */
export function register(root, what) {
  mkdirSync(releasesOf(root), { recursive: true });
  put(note(root, `${what}.pid`), String(process.pid));
  process.once("exit", () => rmSync(note(root, `${what}.pid`), { force: true }));
}

export function isRunning(root, what) {
  try {
    return process.kill(Number(readFileSync(note(root, `${what}.pid`), "utf8")), 0);
  } catch {
    return false;
  }
}

/** Adds what open pages of the old version may still load. These files' names change with their content. */
export function keepOldAssets(old, release) {
  for (const folder of [".next/static", "public/_reconcile"])
    cpSync(path.join(old, folder), path.join(release, ".next/standalone", folder), {
      recursive: true,
      force: false,
    });
  cpSync(
    path.join(old, "build/sandbox/index.json"),
    path.join(release, "build/sandbox/earlier.json"),
  );
}

function put(file, text) {
  writeFileSync(`${file}.new`, text);
  renameSync(`${file}.new`, file);
}

function take(file) {
  if (!existsSync(file)) return undefined;
  const text = readFileSync(file, "utf8");
  rmSync(file);
  return text;
}
