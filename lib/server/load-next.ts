import { readFileSync } from "node:fs";
import path from "node:path";
import type next from "next";
import { withCourseFiles } from "./course-files";
import type { RequestHandler } from "./http";

type Options = Pick<Parameters<typeof next>[0], "hostname" | "port" | "httpServer"> & {
  /** Whether the course is for signed-in users only. */
  readonly isPrivate?: boolean;
};

/** The standalone folder, into which this file is bundled. */
const dir = import.meta.dirname;

/** The public files that came with the built site. */
export const builtInFiles = path.join(dir, "public");

/** Starts Next on the built site. The caller must be bundled into Next's standalone folder. */
export async function loadNext({ isPrivate, ...options }: Options): Promise<RequestHandler> {
  // The standalone folder has no next.config.mjs. Next's own server.js passes the configuration in
  // the same way.
  const built = readFileSync(path.join(dir, ".next", "required-server-files.json"), "utf8");
  process.env.__NEXT_PRIVATE_STANDALONE_CONFIG = JSON.stringify(
    (JSON.parse(built) as { config: unknown }).config,
  );
  const app = (await import("next")).default({ ...options, dev: false, dir });
  await app.prepare();
  return withCourseFiles(app.getRequestHandler(), builtInFiles, isPrivate);
}
