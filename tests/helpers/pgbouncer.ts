import { spawn } from "node:child_process";
import { once } from "node:events";
import { chmodSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { program } from "@/scripts/shared/find-program";
import { freePort } from "@/scripts/shared/free-port";
import { systemUser } from "./postgres";
import { ready } from "./ready";

const pgbouncer = program("pgbouncer");

export const pgbouncerMissing = pgbouncer
  ? undefined
  : "PgBouncer is not installed here (apt-get install pgbouncer)";

/**
 * Starts a PgBouncer in front of the database at `url`, and returns the URL that leads through it. It has few server
 * connections and uses them in turn, so that consecutive transactions of one client get different sessions.
 */
export async function startPgBouncer(
  url: string,
  mode: "transaction" | "statement" = "transaction",
): Promise<{ url: string; stop(): Promise<void> }> {
  const address = new URL(url);
  const folder = mkdtempSync(path.join(tmpdir(), "reconcile-pgbouncer-"));
  chmodSync(folder, 0o755);
  const port = await freePort();
  writeFileSync(path.join(folder, "users.txt"), `"${address.username}" ""\n`);
  writeFileSync(
    path.join(folder, "pgbouncer.ini"),
    `[databases]
${address.pathname.slice(1)} = host=${address.hostname} port=${address.port}
[pgbouncer]
listen_addr = 127.0.0.1
listen_port = ${port}
unix_socket_dir =
auth_type = trust
auth_file = users.txt
pool_mode = ${mode}
default_pool_size = 3
server_round_robin = 1
`,
  );
  const child = spawn(pgbouncer ?? "", ["pgbouncer.ini"], {
    cwd: folder,
    stdio: ["ignore", "ignore", "pipe"],
    // It refuses to run as root.
    ...(process.getuid?.() === 0 && systemUser()),
  });
  await ready(child, "process up");
  address.port = String(port);
  return {
    url: address.href,
    async stop() {
      child.kill("SIGKILL");
      await once(child, "exit");
      rmSync(folder, { recursive: true, force: true });
    },
  };
}
