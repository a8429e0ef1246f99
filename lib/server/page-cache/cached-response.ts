import { createHash, randomBytes } from "node:crypto";
import { promisify } from "node:util";
import { brotliCompress, brotliDecompress, constants, gunzip, gzip } from "node:zlib";
import pLimit from "p-limit";
import { policyWithoutNonce } from "@/lib/config/security-headers";
import type { Encoding } from "../encoding";
import { sharedRenderHeader } from "./shared-render-header";
import type { Render, Rendered } from "../render";

/** A placeholder in cached headers, replaced with each request's origin. */
export const placeholderOrigin = "http://everybody.invalid";
const host = new URL(placeholderOrigin).host;

export type Compression = Exclude<Encoding, "identity">;

/** A response that is the same for every visitor, apart from cookies and `links`. */
export interface CachedResponse {
  readonly status: number;
  readonly headers: readonly (readonly [string, string])[];
  /** The `Link` header. Its URLs start with {@link placeholderOrigin}. */
  readonly links: string | undefined;
  readonly etag: string;
  /** Browsers take Brotli over HTTPS and gzip over HTTP, so most sites need only one of them. */
  readonly encoding: Compression;
  readonly body: Buffer;
  readonly bytes: number;
  /** Whether it may be cached. */
  readonly keep: boolean;
}

/** Reads a static file whose name changes with its content. */
export async function readFile(
  render: Render,
  path: string,
  encoding: Compression,
): Promise<CachedResponse> {
  return compressResponse(await render(path, { host }), path, encoding);
}

/** Renders a page as HTML, or with `payload` as the RSC payload for client-side navigation. */
export async function renderPage(
  render: Render,
  path: string,
  payload: boolean,
  encoding: Compression,
): Promise<CachedResponse> {
  const nonce = randomBytes(16).toString("hex");
  // Without a router state header, Next returns the full payload, which is the same for everyone.
  const { status, headers, body } = await render(payload ? `${path}?_rsc` : path, {
    host,
    [sharedRenderHeader]: nonce,
    ...(payload && { rsc: "1" }),
  });
  const removeNonce = (text: string | undefined) => (text ?? "").replaceAll(nonce, "");
  const html = body.toString();
  const page = await compressResponse(
    {
      status,
      headers: {
        ...headers,
        "cache-control": "private, no-cache",
        "content-security-policy": policyWithoutNonce(
          String(headers["content-security-policy"]),
          nonce,
          scriptsWith(nonce, html).map(removeNonce),
        ),
        ...(headers.link && { link: removeNonce(String(headers.link)) }),
      },
      body: Buffer.from(removeNonce(html)),
    },
    path,
    encoding,
  );
  return { ...page, keep: page.keep && !renderFailed(html) };
}

/**
 * Whether an RSC payload has an error or not-found row, for which Next still responds with 200. In
 * HTML, the payload is inside string literals.
 */
export function renderFailed(body: string): boolean {
  // The pattern alone takes a millisecond for a lab's page.
  return body.includes(":E{") && /(?:^|\n|\\n|")[0-9a-f]+:E\{\\?"digest/.test(body);
}

/**
 * The source of the inline scripts that have the nonce, which means that Next wrote them. An
 * injected script has none. Next escapes ">" in attributes, so a regular expression is enough.
 */
export function scriptsWith(nonce: string, html: string): string[] {
  return [...html.matchAll(/(<script(?![^>]*\ssrc=)[^>]*>)([^]*?)<\/script>/g)].flatMap(
    ([, tag = "", text = ""]) => (tag.includes(`nonce="${nonce}"`) ? [text] : []),
  );
}

/** Headers that are specific to one response, and are not cached. */
const perResponseHeaders = new Set([
  "accept-ranges",
  "connection",
  "content-length",
  "date",
  "etag",
  "keep-alive",
  "last-modified",
  "link",
  "set-cookie",
  "transfer-encoding",
]);

async function compressResponse(
  { status, headers, body }: Rendered,
  path: string,
  encoding: Compression,
): Promise<CachedResponse> {
  const cachedHeaders = Object.entries(headers)
    .filter(([name]) => !perResponseHeaders.has(name))
    .map(([name, value]) => [name, String(value)] as const);
  // A browser reuses the headers of a cached body, so the ETag must cover the security policy too.
  const digest = createHash("sha256").update(JSON.stringify(cachedHeaders)).update(body);
  return {
    status,
    headers: cachedHeaders,
    links: headers.link as string | undefined,
    etag: `W/"${digest.digest("base64url").slice(0, 22)}"`,
    ...(await compress(body, path, encoding)),
    keep: status === 200,
  };
}

/** At quality 9, Brotli takes 32 MB for each file, and a first visitor asks for dozens at once. */
const limitFiles = pLimit(2);

function compressWithBrotli(plain: Buffer, path: string): Promise<Buffer> {
  const run = (quality: number) =>
    promisify(brotliCompress)(plain, { params: { [constants.BROTLI_PARAM_QUALITY]: quality } });
  // A page's own scripts are small and have a budget. Other files have megabytes, which would take seconds.
  return path.startsWith("/_next/") ? limitFiles(run, 9) : run(5);
}

async function compress(plain: Buffer, path: string, encoding: Compression) {
  const compressed = await (encoding === "br"
    ? compressWithBrotli(plain, path)
    : promisify(gzip)(plain, { level: 9 }));
  // A small result is a view of one of zlib's larger buffers, which it would keep in memory.
  const body = Buffer.from(new Uint8Array(compressed).buffer);
  return { encoding, body, bytes: body.length };
}

export function decompress({ encoding, body }: CachedResponse): Promise<Buffer> {
  return promisify(encoding === "br" ? brotliDecompress : gunzip)(body);
}

/** The same response in another encoding. */
export async function recompress(
  cached: CachedResponse,
  path: string,
  encoding: Compression,
): Promise<CachedResponse> {
  return { ...cached, ...(await compress(await decompress(cached), path, encoding)) };
}
