/** Starts the server of a built site. */
import type { ChildProcess, IOType } from "node:child_process";
import { once } from "node:events";
import { existsSync } from "node:fs";
import path from "node:path";
import { finished, startNode } from "../../launcher/children.mjs";
import { serverFolder } from "../../launcher/load.mjs";
import { root } from "../../launcher/root.mjs";
import { withSmallMemory } from "../../launcher/server-memory.mjs";
import { siteFolder } from "../../launcher/site-folder.mjs";

/** @param folder a release, which has its own scripts, or another site that {@link root} can serve */
export function startServer(
  folder: string,
  env: NodeJS.ProcessEnv,
  output: IOType = "inherit",
): ChildProcess {
  const program = path.join("scripts", "serve.mjs");
  const owner = existsSync(path.join(folder, program)) ? folder : root;
  const small = withSmallMemory([path.join(owner, program)], env);

  return startNode(
    small.args,
    {
      cwd: folder,
      stdio: ["ignore", output, output, "ipc"],
      env: { ...small.env, RECONCILE_ROOT: folder, RECONCILE_FOLDER: siteFolder() },
    },
    owner,
  );
}

/** Runs a release's bundle of a `*.server.ts` file with the site's settings. Resolves to its exit code. */
export function runProgram(release: string, ...args: string[]): Promise<number> {
  const env = {
    ...process.env,
    RECONCILE_FOLDER: siteFolder(),
    RECONCILE_ROOT: release,
    NODE_ENV: "production",
  };
  return finished(startNode(args, { cwd: serverFolder(release), stdio: "inherit", env }));
}

/** A server with this setting migrates its database and passes a trial grade before it opens its port. */
export const asSuccessor = { RECONCILE_SUCCESSOR: "1" } as const;

/** Whether a server that was started {@link asSuccessor} gets as far as opening its port. */
export async function becomesReady(server: ChildProcess): Promise<boolean> {
  const [word] = await Promise.race([once(server, "message"), once(server, "exit")]);
  return word === "ready";
}
