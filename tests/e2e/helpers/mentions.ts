import { type APIRequestContext, expect } from "@playwright/test";
import { Parser } from "htmlparser2";

/** The words and paths that a course without labs and missions must not have. */
export const labsOrMissions = /\b(labs?|missions?)\b|实验|任务/i;

const readAttributes = ["aria-label", "title", "alt", "placeholder", "content", "href"];

/** The texts of a page or a sitemap that a reader or a search engine gets, and the links among them. */
function read(markup: string): { texts: string[]; links: string[] } {
  const texts: string[] = [];
  const links: string[] = [];
  let tag = "";
  new Parser({
    onopentag(name, attributes) {
      tag = name;
      if (name === "a" && attributes.href && !("download" in attributes))
        links.push(attributes.href);
      if (name !== "link" && !attributes["http-equiv"])
        texts.push(...readAttributes.flatMap((each) => attributes[each] ?? []));
    },
    ontext: (text) => void (tag === "script" || tag === "style" || texts.push(text)),
    onclosetag: () => void (tag = ""),
  }).end(markup);
  return { texts, links };
}

/**
 * Crawls a site from these paths, and expects no page to mention labs or missions. Resolves to the
 * paths that it has read.
 */
export async function expectNoLabsOrMissions(
  client: APIRequestContext,
  site: string,
  starts: readonly string[],
): Promise<string[]> {
  const urls = new Set(starts.map((start) => site + start));
  const mentions: string[] = [];
  for (const url of urls) {
    const response = await client.get(url, { headers: { connection: "close" } });
    expect(response.status(), url).toBe(200);
    if (!/html|xml/.test(response.headers()["content-type"] ?? "")) continue;
    const { texts, links } = read(await response.text());
    mentions.push(
      ...texts.filter((text) => labsOrMissions.test(text)).map((text) => `${url}: ${text}`),
    );
    for (const link of links) {
      const { origin, pathname } = new URL(link, url);
      if ((origin + pathname).startsWith(site) && !pathname.startsWith("/api/"))
        urls.add(origin + pathname);
    }
  }
  expect(mentions).toEqual([]);
  return [...urls].map((url) => url.slice(site.length));
}
