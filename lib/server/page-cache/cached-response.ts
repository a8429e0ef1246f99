import { createHash, randomBytes } from "node:crypto";
import { promisify } from "node:util";
import { brotliCompress, constants, gzip } from "node:zlib";
import { policyWithoutNonce } from "@/lib/config/security-headers";
import type { Encoding } from "./encoding";
import { sharedRenderHeader } from "./shared-render-header";
import type { Render, Rendered } from "../render";

/** Stands in rendered headers for the address that a reader has asked for. */
export const nowhere = "http://everybody.invalid";
const host = new URL(nowhere).host;

/** What everybody gets, but for cookies and what `links` says. */
export interface CachedResponse {
  readonly status: number;
  readonly headers: readonly (readonly [string, string])[];
  /** The `Link` header; its addresses begin with {@link nowhere}. */
  readonly links: string | undefined;
  readonly etag: string;
  readonly bodies: Readonly<Record<Exclude<Encoding, "identity">, Buffer>>;
  readonly bytes: number;
  /** Whether the next one who asks may have it, too. */
  readonly keep: boolean;
}

/** Reads a file that the site serves as it is, and that never changes under its name. */
export async function readFile(render: Render, path: string): Promise<CachedResponse> {
  return compressed(await render(path, { host }));
}

/** Has a page rendered. `payload`: in the framework's own form, for a browser that has another page of the site open. */
export async function renderPage(
  render: Render,
  path: string,
  payload: boolean,
): Promise<CachedResponse> {
  const nonce = randomBytes(16).toString("hex");
  // Without word of what the browser has already, the payload is whole, and the same for everybody.
  const { status, headers, body } = await render(payload ? `${path}?_rsc` : path, {
    host,
    [sharedRenderHeader]: nonce,
    ...(payload && { rsc: "1" }),
  });
  const clean = (text: string | undefined) => (text ?? "").replaceAll(nonce, "");
  const html = body.toString();
  const page = await compressed({
    status,
    headers: {
      ...headers,
      "cache-control": "private, no-cache",
      "content-security-policy": policyWithoutNonce(
        String(headers["content-security-policy"]),
        nonce,
        scriptsWith(nonce, html).map(clean),
      ),
      ...(headers.link && { link: clean(String(headers.link)) }),
    },
    body: Buffer.from(clean(html)),
  });
  return { ...page, keep: page.keep && !failure.test(html) };
}

/**
 * A part of a payload that says what failed while the page was being rendered, or that it is not there: the status is 200 all the same. In a
 * page the payload is in strings.
 */
const failure = /(?:^|\n|\\n|")[0-9a-f]+:E\{\\?"digest/;

/**
 * The texts of inline scripts that carry the nonce: those that the framework wrote. A script that got into a text has none. The page is as
 * the framework writes it, so that no attribute holds a ">".
 */
function scriptsWith(nonce: string, html: string): string[] {
  return [...html.matchAll(/(<script(?![^>]*\ssrc=)[^>]*>)([^]*?)<\/script>/g)].flatMap(
    ([, tag = "", text = ""]) => (tag.includes(`nonce="${nonce}"`) ? [text] : []),
  );
}

/** Headers that belong to one answer, or that are written for each. */
const ofOneAnswer = new Set([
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

async function compressed({ status, headers, body }: Rendered): Promise<CachedResponse> {
  const [br, gz] = await Promise.all([
    promisify(brotliCompress)(body, { params: { [constants.BROTLI_PARAM_QUALITY]: 5 } }),
    promisify(gzip)(body, { level: 9 }),
  ]);
  const lasting = Object.entries(headers)
    .filter(([name]) => !ofOneAnswer.has(name))
    .map(([name, value]) => [name, String(value)] as const);
  // A browser that keeps the text keeps its headers: the policy must fit it.
  const digest = createHash("sha256").update(JSON.stringify(lasting)).update(body);
  return {
    status,
    headers: lasting,
    links: headers.link as string | undefined,
    etag: `W/"${digest.digest("base64url").slice(0, 22)}"`,
    bodies: { br, gzip: gz },
    bytes: br.length + gz.length,
    keep: status === 200,
  };
}
