import { existsSync } from "node:fs";
import { readFile } from "node:fs/promises";
import type { IncomingMessage, ServerResponse } from "node:http";
import path from "node:path";
import { unescape } from "node:querystring";
import send from "send";
import { setResponseHeaders } from "@/lib/config/response-headers.mjs";
import { projectRoot } from "@/lib/config/root";
import { chooseEncoding, endCompressed } from "./encoding";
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
    const file = findPublishedPath(request);
    if (!file) return site(request, response);
    const folder = findFolder([root, builtIn], file);
    if (folder && folder !== root && !isPrivate) return site(request, response);
    setHeaders(response, file, isPrivate);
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

/** The kinds of file that scripts/build-tools/compress.ts finds. */
const contentTypes: Record<string, string> = {
  ".css": "text/css; charset=utf-8",
  ".js": "text/javascript; charset=utf-8",
  ".json": "application/json",
  ".ttf": "font/ttf",
};

/**
 * Sends a published file's Brotli copy, if the build has written one. That is smaller than the page
 * cache's, and takes no memory. The parameters are those of {@link withCourseFiles}.
 */
export function withCompressedCopies(
  site: RequestHandler,
  builtIn: string,
  isPrivate = false,
): RequestHandler {
  const folders = [path.join(projectRoot(), "public"), builtIn];
  return async (request, response) => {
    const { range, "accept-encoding": accepted } = request.headers;
    const file = findPublishedPath(request) ?? "";
    const type = contentTypes[path.extname(file)];
    const isWanted = type && !range && chooseEncoding(accepted as string | undefined) === "br";
    const folder = isWanted && findFolder(folders, `${file}.br`);
    if (!folder) return site(request, response);

    setHeaders(response, file, isPrivate);
    response.setHeader("Content-Type", type).setHeader("Content-Encoding", "br");
    send(request, `${file}.br`, { root: folder, index: false }).pipe(response);
  };
}

function findPublishedPath({ method, url = "" }: IncomingMessage): string | undefined {
  const file = url.split("?", 1)[0] ?? "";
  return (method === "GET" || method === "HEAD") && publishedFile.test(file) ? file : undefined;
}

function findFolder(folders: readonly string[], file: string): string | undefined {
  return folders.find((folder) => existsSync(path.join(folder, unescape(file))));
}

function setHeaders(response: ServerResponse, file: string, isPrivate: boolean): void {
  setResponseHeaders(response, file);
  if (isPrivate) response.setHeader("Cache-Control", "private, max-age=31536000, immutable");
}
