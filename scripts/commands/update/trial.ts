/** Tries a release out, away from the site's data and port. */
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { sourceDigests } from "../../build-tools/source-digests";
import { stopChild, stopSignal } from "../../launcher/children.mjs";
import { freePort } from "../../shared/free-port";
import { separateSettings } from "../../shared/settings/preview-data";
import { asSuccessor, becomesReady, startServer } from "../../shared/site/server";

export function haveSameMigrations(old: string, release: string): boolean {
  const digestOf = (folder: string) => sourceDigests(folder)(["prisma/migrations"]);
  return digestOf(old) === digestOf(release);
}

/** Whether the release starts on an empty database and passes a trial grade. If not, its log is printed. */
export async function passesTrial(release: string): Promise<boolean> {
  const dataDir = mkdtempSync(path.join(tmpdir(), "reconcile-trial-"));
  process.once("exit", () => rmSync(dataDir, { recursive: true, force: true }));
  const env = {
    ...process.env,
    ...separateSettings(dataDir),
    ...asSuccessor,
    HOST: "127.0.0.1",
    PORT: String(await freePort()),
    WEB_PROCESSES: "1",
    GRADER_SIZE: "1",
  };

  const server = startServer(release, env, "pipe");
  const closed = once(server, "close");
  let log = "";
  server.stderr?.setEncoding("utf8").on("data", (text: string) => (log += text));
  server.stdout?.resume();

  const isReady = await becomesReady(server);
  stopChild(server);
  await closed;
  if (stopSignal()) process.exit(130);
  if (!isReady) console.error(log);
  return isReady;
}
