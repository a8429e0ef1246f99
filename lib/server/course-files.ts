import { existsSync } from "node:fs";
import path from "node:path";
import send from "send";
import { fileHeaders } from "@/lib/config/file-headers.mjs";
import { projectRoot } from "@/lib/config/root";
import type { RequestHandler } from "./http";

/** No segment starts with a dot, so a path cannot leave the folder. */
const publishedFile = /^\/_reconcile(?:\/[\w~-][\w.~-]*)+\.\w+$/;

/**
 * Serves the files that a course adds to the built site: its labs' bundles, images and search
 * index. Next serves only the public folder that it was built with, which is `builtIn`.
 */
export function withCourseFiles(site: RequestHandler, builtIn: string): RequestHandler {
  const root = path.join(projectRoot(), "public");
  return async (request, response) => {
    const file = request.url?.split("?", 1)[0] ?? "";
    const isIn = (folder: string) => existsSync(path.join(folder, file));
    const reads = request.method === "GET" || request.method === "HEAD";
    if (!reads || !publishedFile.test(file) || isIn(builtIn) || !isIn(root))
      return site(request, response);
    for (const [prefix, headers] of Object.entries(fileHeaders))
      if (file.startsWith(prefix)) response.setHeaders(new Map(Object.entries(headers)));
    send(request, file, { root, index: false }).pipe(response);
  };
}
