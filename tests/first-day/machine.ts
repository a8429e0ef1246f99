/** Runs command lines, each in a console of its own: on macOS or Linux, on Windows, or under Wine. */
import { type ChildProcess, execFileSync, spawn } from "node:child_process";
import { existsSync, mkdirSync, writeFileSync } from "node:fs";
import path from "node:path";
import { program } from "@/scripts/shared/find-program";

export interface Machine {
  /** For the report. */
  readonly name: string;
  /**
   * @param line without quotes, and with backslashes in its paths, as cmd.exe needs them
   * @param openWhile the start of a file's path. As long as such a file exists, the console stays open, as a person's window does after the prompt is back.
   */
  start(
    line: string,
    cwd: string,
    env: Readonly<Record<string, string>>,
    openWhile?: string,
  ): ChildProcess;
  /** Reaches every process of the console, as the key does. */
  pressCtrlC(console: ChildProcess): void;
  /** Ends what is still running. */
  close(consoles: readonly ChildProcess[]): void;
}

/** Without what npm and the developer's own site have set. */
const inherited = Object.fromEntries(
  Object.entries(process.env).filter(
    ([name]) =>
      !/^(npm_|init_cwd$|node$|reconcile_|course_dir$|data(base_url|_dir)$|host$|port$)/i.test(
        name,
      ),
  ),
) as NodeJS.ProcessEnv;

/** macOS or Linux. A process group stands for a terminal, which sends Ctrl+C to such a group. */
export function unix(): Machine {
  return {
    name: `${process.platform}-${process.arch}, Node ${process.versions.node}`,
    start: (line, cwd, env) =>
      spawn(line.replaceAll("\\", "/"), {
        cwd,
        env: { ...inherited, ...env },
        shell: true,
        detached: true,
      }),
    pressCtrlC: ({ pid }) => void process.kill(-pid!, "SIGINT"),
    close(consoles) {
      for (const { pid } of consoles) process.kill(-pid!, "SIGTERM");
    },
  };
}

export function realWindows(): Machine {
  return {
    name: `Windows, Node ${process.versions.node}`,
    start: (line, cwd, env) =>
      spawn(line, { cwd, env: { ...inherited, ...env }, shell: true, windowsHide: true }),
    pressCtrlC({ pid }) {
      const script = path.join(import.meta.dirname, "ctrl-c.ps1");
      execFileSync("powershell", ["-ExecutionPolicy", "Bypass", "-File", script, String(pid)]);
    },
    close(consoles) {
      for (const { pid } of consoles) execFileSync("taskkill", ["/T", "/F", "/PID", String(pid)]);
    },
  };
}

/** Windows keeps a console for as long as any process uses it. A terminal kills them when its shell ends, so the shell must survive Ctrl+C and wait. */
const inConsole =
  'trap : INT; wine cmd /c "$LINE"; code=$?; while set -- "$OPEN_WHILE"*; [ -n "$OPEN_WHILE" ] && [ -e "$1" ]; do sleep 0.2; done; exit $code';

/** Keeps Wine's prefix and Node for Windows in `folder`. */
export function wine(folder: string): Machine {
  for (const [name, from] of Object.entries({
    wine: "wine wine64",
    script: "bsdutils",
    ld: "binutils",
  }))
    if (!program(name)) throw new Error(`${name} is missing. On Debian: apt-get install ${from}`);
  const node = process.env.WINDOWS_NODE ?? fetchNode(path.join(folder, "node"));
  const prefix = path.join(folder, "wine");
  const certificates = process.env.NODE_EXTRA_CA_CERTS;
  const base = {
    ...inherited,
    WINEPREFIX: prefix,
    WINEPATH: onDriveZ(node),
    WINEDEBUG: "-all",
    // No offer to download .NET and a browser.
    WINEDLLOVERRIDES: "mscoree=;mshtml=",
    ...(certificates && { NODE_EXTRA_CA_CERTS: onDriveZ(certificates) }),
    ...(process.env.npm_config_cache && {
      npm_config_cache: onDriveZ(process.env.npm_config_cache),
    }),
  };
  execFileSync("wine", ["winecfg", "-v", "win10"], { env: base, stdio: "ignore" });
  addProcessPrng(path.join(prefix, "drive_c", "windows", "system32"));
  const version = execFileSync("wine", ["--version"], {
    env: base,
    encoding: "utf8",
    stdio: "pipe",
  });
  return {
    name: version.trim(),
    // `script` provides the terminal that Wine turns into a console.
    start: (line, cwd, env, openWhile = "") =>
      spawn("script", ["-qec", inConsole, "/dev/null"], {
        cwd,
        env: { ...base, ...env, LINE: line, OPEN_WHILE: openWhile, SHELL: "/bin/sh" },
      }),
    pressCtrlC: ({ stdin }) => void stdin?.write("\x03"),
    // Only this prefix's processes.
    close: () => void spawn("wineserver", ["--kill"], { env: base, stdio: "ignore" }),
  };
}

function onDriveZ(file: string): string {
  return `Z:${path.resolve(file).replaceAll("/", "\\")}`;
}

function fetchNode(folder: string): string {
  if (existsSync(path.join(folder, "node.exe"))) return folder;
  if (!program("micromamba")) {
    throw new Error(
      "Node for Windows is missing. Unpack its x64 zip file and set WINDOWS_NODE to that folder, or install micromamba.",
    );
  }
  const from = ["--platform=win-64", "--channel=conda-forge", "nodejs=26"];
  execFileSync("micromamba", ["create", "-y", "-q", "-p", folder, ...from], { stdio: "inherit" });
  return folder;
}

/** Programs in Go and Rust get random numbers from a library of Windows 10 that Wine 8 lacks. This one forwards to its predecessor. */
function addProcessPrng(system: string): void {
  const library = path.join(system, "bcryptprimitives.dll");
  if (existsSync(library)) return;
  mkdirSync(system, { recursive: true });
  const exports = path.join(system, "bcryptprimitives.def");
  writeFileSync(
    exports,
    "LIBRARY bcryptprimitives\nEXPORTS\nProcessPrng = advapi32.SystemFunction036\n",
  );
  execFileSync("ld", ["-m", "i386pep", "--shared", "-e", "0", "-o", library, exports]);
}
