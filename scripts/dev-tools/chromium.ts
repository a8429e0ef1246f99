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

/**
 * The path of a Chromium to test with: the one that CHROMIUM_PATH names, one on the PATH or in its usual places, Playwright's
 * own, or one installed now (through apt where this is Debian and we are root, else through Playwright).
 *
 * @throws Error that says what to do, when there is none and none can be installed
 */
export function findChromium(): string {
  const named = process.env.CHROMIUM_PATH;
  if (named) {
    if (!isExecutable(named))
      throw new Error(`CHROMIUM_PATH names ${named}, which is not an executable file.`);
    return named;
  }
  const found = findInstalled();
  if (found) return found;
  console.error("  No Chromium found; installing one …");
  const attempts: [string, string[]][] =
    process.getuid?.() === 0 && isOnPath("apt-get")
      ? [
          ["apt-get", ["update", "-qq"]],
          ["apt-get", ["install", "-y", "-qq", headlessShell]],
          ["apt-get", ["install", "-y", "-qq", "chromium"]],
        ]
      : [
          [
            process.execPath,
            [
              path.join(root, "node_modules", "@playwright", "test", "cli.js"),
              "install",
              "chromium",
            ],
          ],
        ];
  let afterInstall: string | undefined;
  for (const [command, args] of attempts) {
    spawnSync(command, args, {
      stdio: ["ignore", "ignore", "inherit"],
      env: { ...process.env, DEBIAN_FRONTEND: "noninteractive" },
    });
    afterInstall = findInstalled();
    if (afterInstall) break;
  }
  if (!afterInstall) {
    throw new Error(
      "The browser tests need a Chromium. Install one (Debian: apt-get install chromium) or set the environment variable CHROMIUM_PATH to its path.",
    );
  }
  return afterInstall;
}

/** Starts that Chromium with the flags for tests. */
export function launchChromium(): Promise<Browser> {
  return chromium.launch({ executablePath: findChromium(), args: chromiumFlags });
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
