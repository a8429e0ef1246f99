/**
 * Makes a rendered page work in any folder of a file host. Our own URLs are already relative
 * (lib/browser/site-url.ts). This is the only file that depends on the form of Next's output, and it
 * throws if an upgrade changes that form.
 */
import { readdirSync, readFileSync } from "node:fs";
import type { IncomingHttpHeaders } from "node:http";
import path from "node:path";
import { metaPolicy, policyWithoutNonce } from "@/lib/config/security-headers";
import { scriptsWith } from "@/lib/server/page-cache/cached-response";
import { lastLocaleKey } from "./entry-pages";
import { restoreUrlScript } from "./restore-url";

export interface RenderedPage {
  /** Relative to the export's root, such as "en/learn/raft/". */
  readonly url: string;
  readonly html: string;
  readonly headers: IncomingHttpHeaders;
  readonly nonce: string;
}

/** Turbopack's runtime loads chunks from the URL in this global. */
const chunkBaseGlobal = "TURBOPACK_CHUNK_BASE_PATH";
/** The URLs that Next writes itself, between quotes. */
const nextUrl = /"\/(_next\/static\/[^"?]+|icon\.svg(?=\?))(?=["?])/g;
/** A piece of the React Server Components payload. */
const payloadScript = /<script nonce="[^"]*">self\.__next_f\.push\((\[[13],".*?"\])\)<\/script>/g;
const charset = '<meta charSet="utf-8"/>';

/**
 * @param root the relative URL of the export's root, such as "../../"
 * @param files the files of the export. A URL that names none of them is a lesson's text.
 */
export function relocatePage(
  { url, html, headers, nonce }: RenderedPage,
  root: string,
  files: ReadonlySet<string>,
): string {
  const script = (code: string) => `<script nonce="${nonce}">${code}</script>`;
  const relocate = (text: string, where: string) => {
    const moved = text.replace(nextUrl, (written, file: string) =>
      files.has(file) ? `"${root}${file}` : written,
    );
    if (moved === text) throw unexpected(`The page's ${where} names no file in /_next/static`);
    return moved;
  };

  // A URL may be split between two pieces, so they are joined into one script, in place of the last.
  const pieces = [...html.matchAll(payloadScript)];
  const last = pieces.at(-1);
  if (!last) throw unexpected("The page has no payload scripts");
  const payload = pieces.map(([, json = ""]) => {
    const [type, text] = JSON.parse(json) as [number, string];
    if (type !== 1) throw unexpected("The page's payload has binary data");
    return text;
  });
  const literal = JSON.stringify(relocate(payload.join(""), "payload").replaceAll(nonce, ""));
  const before = relocate(html.slice(0, last.index).replace(payloadScript, ""), "markup");
  if (!before.includes(charset)) throw unexpected("The page does not declare its encoding");
  const page =
    before.replace(
      charset,
      () => charset + script(startScript(root, url)) + fontPreloads(String(headers.link), root),
    ) +
    script(`self.__next_f.push([1,${literal.replaceAll("<", "\\u003c")}])`) +
    html.slice(last.index + last[0].length);

  const scripts = scriptsWith(nonce, page).map((code) => code.replaceAll(nonce, ""));
  const policy = String(headers["content-security-policy"]);
  const meta = metaPolicy(policyWithoutNonce(policy, nonce, scripts));
  return page.replace(charset, () => charset + meta).replaceAll(nonce, "");
}

/** The first script of each page. */
function startScript(root: string, url: string): string {
  return [
    `self.reconcileStaticSite={root:"${root}"};self.${chunkBaseGlobal}="${root}_next/";`,
    restoreUrlScript(url),
    `try{localStorage.setItem("${lastLocaleKey}",document.documentElement.lang)}catch{}`,
  ].join("");
}

/** Next asks for fonts in the `Link` header. A font that arrives late is not used for that page. */
function fontPreloads(header: string, root: string): string {
  return [...header.matchAll(/<\/([^>]+\.woff2)>/g)]
    .map(([, file]) => `<link rel="preload" href="${root}${file}" as="font" crossorigin=""/>`)
    .join("");
}

/** Checks that Next's scripts and styles work in another folder without changes. */
export function checkChunks(folder: string): void {
  const chunks = readdirSync(folder)
    .filter((name) => /\.(js|css)$/.test(name))
    .map((name) => ({ name, code: readFileSync(path.join(folder, name), "utf8") }));
  if (!chunks.some(({ code }) => code.includes(chunkBaseGlobal)))
    throw unexpected(`No script reads ${chunkBaseGlobal}`);
  const fixed = chunks.find(({ code }) => /["(]\/_next\/static\/(chunks|media)\//.test(code));
  if (fixed) throw unexpected(`${fixed.name} has a URL that starts with /_next/static`);
}

/** The scripts and style sheets that a page or another script can load. */
export function chunksNamedIn(text: string): string[] {
  const matches = text.matchAll(/static\/chunks\/([\w.~-]+)/g);
  return [...new Set(Array.from(matches, ([, name = ""]) => name))];
}

/** The chunks to which the named ones don't lead, such as those of the editor or of classes. */
export function listUnusedChunks(folder: string, named: Iterable<string>): string[] {
  const unused = new Set(readdirSync(folder));
  // The list grows during the loop.
  const used = [...named];
  for (const name of used) {
    if (unused.delete(name))
      used.push(...chunksNamedIn(readFileSync(path.join(folder, name), "utf8")));
  }
  return [...unused];
}

function unexpected(finding: string): Error {
  return new Error(`${finding}. If Next was upgraded, adapt scripts/commands/export/relocate.ts.`);
}
