import { execFile, spawn } from "node:child_process";
import { mkdirSync, openSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import path from "node:path";
import { setTimeout } from "node:timers/promises";
import { promisify } from "node:util";
import { program } from "@/scripts/shared/find-program";

/** The address at which containers reach this network namespace. */
export const gateway = "172.17.0.1";
export const baseImage = "base:local";

/** Runs a command and resolves to its output. The error of a failed command has its output. */
export async function run(cwd: string, command: string, ...args: string[]): Promise<string> {
  try {
    return (await promisify(execFile)(command, args, { cwd, maxBuffer: 2 ** 28 })).stdout;
  } catch (error) {
    // The classic builder prints the cause of a failure on standard output.
    const { stdout, message } = error as Error & { stdout?: string };
    throw new Error(`${stdout ?? ""}${message}`, { cause: error });
  }
}

export const docker = (...args: string[]): Promise<string> => run("/", "docker", ...args);

/** Starts dockerd with its files in `folder`, and points this process's `docker` commands at it. */
export async function startEngine(folder: string): Promise<void> {
  if (process.pid !== 1)
    throw new Error("The engine needs namespaces of its own. Run: npm run check-image");
  await run("/", "ip", "link", "set", "lo", "up");
  // dockerd looks for a running containerd in /run, and writes its key to /etc/docker.
  for (const shared of ["/run", "/etc/docker"]) {
    mkdirSync(shared, { recursive: true });
    await run("/", "mount", "-t", "tmpfs", "tmpfs", shared);
  }
  configureClient(path.join(folder, "client"));
  const logFile = path.join(folder, "dockerd.log");
  const log = openSync(logFile, "w");
  const options = [
    `--data-root=${path.join(folder, "engine")}`,
    `--bip=${gateway}/16`,
    // Without iptables, containers get no route out, and docker-proxy serves the published ports.
    "--iptables=false",
    "--exec-opt=native.cgroupdriver=cgroupfs",
  ];
  const engine = spawn(program("dockerd")!, options, { stdio: ["ignore", log, log] });
  engine.unref();
  while (!(await docker("version").catch(() => ""))) {
    if (engine.exitCode !== null || engine.signalCode !== null)
      throw new Error(`dockerd did not start:\n${readFileSync(logFile, "utf8")}`);
    await setTimeout(200);
  }
  if (await docker("images", "--quiet", baseImage)) return;
  const importBase = 'tar -C base -c . | docker import -c "ENV PATH=$1" - "$2"';
  await run(folder, "sh", "-c", importBase, "-", "/usr/local/bin:/usr/bin:/bin", baseImage);
}

function configureClient(folder: string): void {
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(path.join(folder, "cli-plugins"), { recursive: true });
  writeFileSync(path.join(folder, "config.json"), "{}");
  // conda-forge puts the plugins on the PATH, where the client does not look for them.
  for (const name of ["docker-compose", "docker-buildx"]) {
    const plugin = program(name);
    if (plugin) symlinkSync(plugin, path.join(folder, "cli-plugins", name));
  }
  for (const name of ["DOCKER_CONTEXT", "HOST", "PORT"]) delete process.env[name];
  // Compose would pass this machine's proxy to the build, which cannot reach it from these namespaces.
  for (const name of Object.keys(process.env)) if (/_proxy$/i.test(name)) delete process.env[name];
  process.env.DOCKER_CONFIG = folder;
  // This is the socket in the new, empty /run.
  process.env.DOCKER_HOST = "unix:///run/docker.sock";
}
