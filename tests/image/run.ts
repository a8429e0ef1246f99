/**
 * `npm run check-image [-- <folder>]` builds and runs the images on Docker's own engine, and on Podman. A named
 * folder is kept, so that the next run reuses the layers that have not changed.
 *
 * The check starts an engine of its own in new namespaces, and so never touches the machine's
 * images or networks. Only a mirror of the npm registry can be reached from there.
 */
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { program } from "@/scripts/shared/find-program";
import { makeBaseRoot } from "./base-image";
import { serveMirror } from "./mirror";

const missing = ["docker", "dockerd", "podman", "debootstrap", "ip", "unshare"].filter(
  (name) => !program(name),
);
if (process.getuid?.() !== 0 || missing.length > 0) {
  if (missing.length > 0) console.error(`These programs are missing: ${missing.join(", ")}.`);
  console.error(
    "Run this as root on Linux, after: apt-get install docker.io podman debootstrap iproute2",
  );
  process.exit(1);
}

const kept = process.argv[2] && path.resolve(process.env.INIT_CWD ?? ".", process.argv[2]);
const folder = kept || mkdtempSync(path.join(tmpdir(), "reconcile-image-"));
mkdirSync(folder, { recursive: true });
// Ctrl+C ends the namespaces, and this process then deletes the folder.
process.on("SIGINT", () => {});

try {
  const registry = new URL(
    execFileSync("npm", ["config", "get", "registry"], { encoding: "utf8" }),
  );
  if (!existsSync(path.join(folder, "base"))) makeBaseRoot(path.join(folder, "base"), registry);
  const mirror = await serveMirror(registry, path.join(folder, "mirror.sock"));
  const namespaces = ["--net", "--mount", "--pid", "--mount-proc", "--kill-child"];
  const script = ["--import", "tsx", path.join(import.meta.dirname, "journeys.ts")];
  const journeys = spawn(
    "unshare",
    [...namespaces, process.execPath, ...script, folder, registry.pathname],
    { stdio: "inherit" },
  );
  const [code] = (await once(journeys, "exit")) as [number | null];
  process.exitCode = code ?? 1;
  mirror.close();
} finally {
  if (!kept) execFileSync("rm", ["-rf", "--one-file-system", folder]);
  else rmSync(path.join(folder, "mirror.sock"), { force: true });
}
