import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { root } from "@/scripts/launcher/root.mjs";
import { program } from "@/scripts/shared/find-program";
import { opensslMissing, privateCa } from "./certificates";
import { ready } from "./ready";

const nginx = program("nginx");

/** The missing programs, and how to install them. */
export const nginxMissing = nginx
  ? opensslMissing
  : "nginx is not installed here (apt-get install nginx)";

/**
 * Starts an nginx with the `server` block of docs/self-hosting.md. Only the two ports and the certificate's files are replaced.
 * It serves HTTPS on the loopback address, with a certificate from the CA `ca`.
 */
export async function startNginx(
  port: number,
  sitePort: number,
): Promise<{ ca: string; stop(): Promise<void> }> {
  const folder = mkdtempSync(path.join(tmpdir(), "reconcile-nginx-"));
  const { caFile } = privateCa(folder);
  const docs = readFileSync(path.join(root, "docs", "self-hosting.md"), "utf8");
  const block = (/```nginx\n([^]*?)```/.exec(docs)?.[1] ?? "")
    .replace("listen 443 ", `listen 127.0.0.1:${port} `)
    .replace("127.0.0.1:3000;", `127.0.0.1:${sitePort};`)
    .replace(/\S+\.pem;/, "server.pem;")
    .replace(/\S+\.key;/, "server.key;");
  const temporary = ["client_body", "proxy", "fastcgi", "uwsgi", "scgi"]
    .map((what) => `${what}_temp_path ${folder}/${what};`)
    .join(" ");
  const config = path.join(folder, "nginx.conf");
  writeFileSync(
    config,
    `daemon off; master_process off; pid ${folder}/pid; error_log stderr notice;
    events {}
    http { access_log off; ${temporary}\n${block} }`,
  );
  const child = spawn(nginx ?? "", ["-p", folder, "-e", "stderr", "-c", config], {
    stdio: ["ignore", "ignore", "pipe"],
  });
  // It says this once its port is open.
  await ready(child, "event method");
  return {
    ca: readFileSync(caFile, "utf8"),
    async stop() {
      child.kill("SIGKILL");
      await once(child, "exit");
      rmSync(folder, { recursive: true, force: true });
    },
  };
}
