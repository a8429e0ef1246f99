import { existsSync } from "node:fs";
import { readFile } from "node:fs/promises";
import path from "node:path";
import { unescape } from "node:querystring";
import send from "send";
import { setResponseHeaders } from "@/lib/config/response-headers.mjs";
import { projectRoot } from "@/lib/config/root";
import { endCompressed } from "./encoding";
import type { RequestHandler } from "./http";

/** No segment starts with a dot, and only bytes outside ASCII are escaped, so a path cannot leave the folder. */
const publishedFile = /^\/_reconcile(?:\/(?!\.)(?:[\w.~-]|%[89A-Fa-f][\dA-Fa-f])+)+\.\w+$/;

/**
 * Serves the published files in the project's own folder: labs' bundles, images and search index.
 * Next serves only those that `builtIn`, its public folder, had at the start. That leaves out the files of
 * a course, and those that `npm start` builds while the site runs.
 *
 * @param isPrivate whether the files are for signed-in users only. Then the built-in ones are sent
 * from here too, because Next would let a proxy or CDN keep them and serve them to guests.
 */
export function withCourseFiles(
  site: RequestHandler,
  builtIn: string,
  isPrivate = false,
): RequestHandler {
  const root = path.join(projectRoot(), "public");
  return async (request, response) => {
    const file = request.url?.split("?", 1)[0] ?? "";
    const isRead = request.method === "GET" || request.method === "HEAD";
    if (!isRead || !publishedFile.test(file)) return site(request, response);
    const folder = [root, builtIn].find((each) => existsSync(path.join(each, unescape(file))));
    if (folder && folder !== root && !isPrivate) return site(request, response);
    setResponseHeaders(response, file);
    if (isPrivate) response.setHeader("Cache-Control", "private, max-age=31536000, immutable");
    // The page cache compresses the other files.
    if (folder && file.endsWith(".mistakes.json")) {
      response.setHeader("Content-Type", "application/json");
      return endCompressed(request, response, await readFile(path.join(folder, unescape(file))));
    }
    if (folder) return void send(request, file, { root: folder, index: false }).pipe(response);
    // The file may be built later, and Next would let caches keep its 404 for a year.
    response.writeHead(404, { "Cache-Control": "no-store" }).end();
  };
}
