/** Fetches all that a site serves. The routes come from app/, so a new one needs no change here. */
import { globSync } from "node:fs";
import path from "node:path";
import type { APIRequestContext } from "@playwright/test";
import pLimit from "p-limit";

/** The values of routes' parameters, by the segment before the parameter, or else by its name. */
export type Values = Readonly<Record<string, readonly string[]>>;

/** Paths that a response names, such as a file with a digest in its name. */
const namedPath = /\/(?:_reconcile|_next|api|en|zh|generators|sandbox)\/[\w./%@~-]+/g;

const listBelow = (folder: string, pattern: string): string[] =>
  globSync(pattern, { cwd: folder }).map((file) => file.replaceAll(path.sep, "/"));

/** The paths of all pages and routes. A parameter that `values` lacks gets each value that it has. */
export function listRoutes(values: Values): string[] {
  return listBelow("app", "**/{page.tsx,route.ts}").flatMap((file) => {
    const segments = file.split("/").slice(0, -1);
    let paths = [""];
    for (const [index, segment] of segments.entries()) {
      const name = /^\[+\.*(\w+)/.exec(segment)?.[1];
      const known = name && (values[segments[index - 1] ?? ""] ?? values[name]);
      const choices = name ? known || Object.values(values).flat() : [segment];
      if (!segment.startsWith("("))
        paths = paths.flatMap((start) => choices.map((choice) => `${start}/${choice}`));
    }
    return paths;
  });
}

/** The paths of the files in a served folder, and of the source maps that its scripts could have. */
export function listFiles(folder: string, prefix: string): string[] {
  return listBelow(folder, "**/*.*")
    .flatMap((file) => (/\.(js|css)$/.test(file) ? [file, `${file}.map`] : file))
    .map((file) => `${prefix}/${file}`);
}

/**
 * Fetches these paths and those that the responses name. A page is also fetched as Next's router does.
 * @param skipped paths that another crawl covers
 * @returns the headers and the body of each response, by its path
 */
export async function crawl(
  site: string,
  client: APIRequestContext,
  paths: readonly string[],
  skipped: readonly string[] = [],
): Promise<Map<string, string>> {
  const responses = new Map<string, string>();
  const seen = new Set(skipped);
  const limit = pLimit(4);
  const { cookies } = await client.storageState();
  const cookie = cookies.map(({ name, value }) => `${name}=${value}`).join("; ");

  // Playwright's own requests cost several times as much, and there are thousands.
  async function read(url: string, headers = {}): Promise<string> {
    const response = await fetch(site + url, {
      headers: { ...headers, cookie },
      redirect: "manual",
    });
    // The site must not keep a secret by failing, or by limiting the requests.
    if (response.status >= 500 || response.status === 429)
      throw new Error(`${url} responded with status ${response.status}.`);

    return JSON.stringify([...response.headers]) + (await response.text());
  }

  async function visit(url: string): Promise<void> {
    if (seen.has(url)) return;
    seen.add(url);

    let text = await limit(read, url);
    if (text.includes("self.__next_f")) text += await limit(read, `${url}?_rsc`, { rsc: "1" });
    responses.set(url, text);
    await Promise.all((text.match(namedPath) ?? []).map(visit));
  }

  await Promise.all(paths.map(visit));
  return responses;
}
