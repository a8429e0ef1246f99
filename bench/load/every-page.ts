import { compressed, send } from "./http";

/**
 * Reads the pages of the sitemap one after another, as a search engine does. Returns each one's wait in ms.
 * @param step reads only every so many pages
 */
export async function readEveryPage(url: string, step = 1): Promise<number[]> {
  const { text } = await send(new URL(url), "/sitemap.xml", "GET", {});
  const pages = [...text.matchAll(/<loc>(.*?)<\/loc>/g)].map(([, page]) => new URL(page!).pathname);
  if (pages.length === 0) throw new Error("The sitemap has no pages.");

  const times: number[] = [];
  for (const page of pages.filter((_, n) => n % step === 0)) {
    const begun = performance.now();
    const { status } = await send(new URL(url), page, "GET", compressed);
    if (status !== 200) throw new Error(`${page} was answered with ${status}.`);
    times.push(performance.now() - begun);
  }
  return times;
}
