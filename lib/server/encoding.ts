import type { IncomingMessage, ServerResponse } from "node:http";
import { promisify } from "node:util";
import { brotliCompress, brotliCompressSync, constants, gzip, gzipSync } from "node:zlib";
import Negotiator from "negotiator";

export type Encoding = "br" | "gzip" | "identity";

/** The published types predate the `preferred` option. */
interface WithPreference {
  encoding(available: string[], options: { preferred: string[] }): string | undefined;
}

/** Smallest output first. */
const available: Encoding[] = ["br", "gzip", "identity"];

/** The encoding that the client's Accept-Encoding header prefers. Ties go to the smallest output. */
export function chooseEncoding(accepted: string | undefined): Encoding {
  const negotiator: WithPreference = new Negotiator({ headers: { "accept-encoding": accepted } });
  return (
    (negotiator.encoding(available, { preferred: available }) as Encoding | undefined) ?? "identity"
  );
}

/** A smaller body fits one packet anyway. */
const minBytes = 1024;

/** Handing a smaller body to the thread pool takes longer than compressing it. */
const threadPoolBytes = 32_000;

/** Brotli's default quality is for files that are compressed once. */
const quickBrotli = { params: { [constants.BROTLI_PARAM_QUALITY]: 4 } };

function compress(body: string | Buffer, encoding: "br" | "gzip"): Buffer | Promise<Buffer> {
  if (body.length < threadPoolBytes)
    return encoding === "br" ? brotliCompressSync(body, quickBrotli) : gzipSync(body);
  return encoding === "br" ? promisify(brotliCompress)(body, quickBrotli) : promisify(gzip)(body);
}

/** Ends a response with its whole body, in the encoding that the client prefers. */
export async function endCompressed(
  request: IncomingMessage,
  response: ServerResponse,
  body: string | Buffer,
): Promise<void> {
  if (Buffer.byteLength(body) < minBytes) return void response.end(body);

  varyByEncoding(response);
  const encoding = chooseEncoding(request.headers["accept-encoding"] as string | undefined);
  if (encoding === "identity") return void response.end(body);

  const compressed = await compress(body, encoding);
  response.setHeader("content-encoding", encoding).end(compressed);
}

export function varyByEncoding(response: ServerResponse): void {
  const vary = String(response.getHeader("vary") ?? "");
  if (!/accept-encoding/i.test(vary)) response.appendHeader("vary", "Accept-Encoding");
}
