import { spawnSync } from "node:child_process";
import path from "node:path";
import { chromium, type Browser } from "@playwright/test";
import { isExecutable } from "../shared/find-program";
import { root } from "../launcher/root.mjs";
import { chromiumFlags } from "./chromium-flags";

/**
 * The headless shell is preferred: it draws no window, so a page costs a third of what it does in a
 * full browser.
 */
const headlessShell = "chromium-headless-shell";
const names = [
  headlessShell,
  "chromium",
  "chromium-browser",
  "google-chrome",
  "google-chrome-stable",
];
const onWindows = ["Google/Chrome/Application/chrome.exe", "Microsoft/Edge/Application/msedge.exe"];

export const chromiumMissing =
  "Chromium is not installed here (npx playwright install chromium, or set CHROMIUM_PATH)";

/** The Chromium that CHROMIUM_PATH names, or else one on the PATH, in its usual places or Playwright's own. */
export function findChromium(): string | undefined {
  const named = process.env.CHROMIUM_PATH;
  if (!named) return findInstalled();
  if (isExecutable(named)) return named;
  throw new Error(`CHROMIUM_PATH names ${named}, which is not an executable file.`);
}

/** Starts Chromium for a command that draws pictures or measures, and installs one if there is none. */
export function launchChromium(): Promise<Browser> {
  const executablePath = findChromium() ?? installChromium();
  return chromium.launch({ executablePath, args: chromiumFlags });
}

/** Uses apt where this is Debian and we are root, and Playwright elsewhere. */
function installChromium(): string {
  console.error("  No Chromium found; installing one …");
  const playwright = path.join(root, "node_modules", "@playwright", "test", "cli.js");
  const attempts: [string, string[]][] =
    process.getuid?.() === 0 && isOnPath("apt-get")
      ? [
          ["apt-get", ["update", "-qq"]],
          ["apt-get", ["install", "-y", "-qq", headlessShell]],
          ["apt-get", ["install", "-y", "-qq", "chromium"]],
        ]
      : [[process.execPath, [playwright, "install", "chromium"]]];

  for (const [command, args] of attempts) {
    spawnSync(command, args, {
      stdio: ["ignore", "ignore", "inherit"],
      env: { ...process.env, DEBIAN_FRONTEND: "noninteractive" },
    });
    const installed = findInstalled();
    if (installed) return installed;
  }
  throw new Error(`${chromiumMissing}.`);
}

function findInstalled(): string | undefined {
  const candidates = [
    ...names.flatMap((name) => pathFolders().map((folder) => path.join(folder, name))),
    "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome",
    "/Applications/Chromium.app/Contents/MacOS/Chromium",
    ...[process.env.PROGRAMFILES, process.env["PROGRAMFILES(X86)"], process.env.LOCALAPPDATA]
      .filter((folder) => folder !== undefined)
      .flatMap((folder) => onWindows.map((file) => path.join(folder, file))),
    chromium.executablePath(),
  ];
  return candidates.find(isExecutable);
}

function isOnPath(name: string): boolean {
  return pathFolders().some((folder) => isExecutable(path.join(folder, name)));
}

function pathFolders(): string[] {
  return (process.env.PATH ?? "").split(path.delimiter).filter(Boolean);
}
