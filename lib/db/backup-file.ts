import { createHash } from "node:crypto";
import { Readable } from "node:stream";
import { createGunzip } from "node:zlib";
import * as z from "zod";
import type { Value } from "./session";

/**
 * A backup is a gzip file of JSON lines. It can be restored into either database:
 *
 *     {"format":"reconcile-backup","version":1,"product":…,"made":…,"migrations":[…],"secrets":{…},"accounts":[…]}
 *     {"table":"User","columns":{"id":"text","createdAt":"time",…}}
 *     ["…","2026-01-31T08:00:00.000Z",…]        a row of the table above, for each row
 *     {"end":true,"rows":…,"sha256":…}          the digest of all bytes before this line
 */
export const formatVersion = 1;

const secrets = z.object({ session: z.string(), grade: z.string() });
const header = z.object({
  format: z.literal("reconcile-backup"),
  version: z.number(),
  product: z.string(),
  made: z.string(),
  /** The migrations that had been applied. They identify the data's schema. */
  migrations: z.array(z.string()),
  secrets,
  /** The ids of the oldest accounts. They tell which site's data this is. */
  accounts: z.array(z.string()).optional(),
});
export type Header = z.infer<typeof header>;
const tableLine = z.object({
  table: z.string(),
  columns: z.record(z.string(), z.enum(["text", "integer", "number", "boolean", "time"])),
});
export type TableLine = z.infer<typeof tableLine>;
const endLine = z.object({ end: z.literal(true), rows: z.number(), sha256: z.string() });

/** A file that cannot be restored; the message says why and what to do. */
export class BackupError extends Error {}

/** Each chunk waits for the thread pool and the event loop, which is slow on a busy site. */
export const chunkSize = 2 * 2 ** 20;

/** The line that begins a table, or some of its rows. */
export type Part = TableLine | { readonly rows: readonly (readonly Value[])[] };

/** Yields a backup file before its compression, in chunks of about {@link chunkSize}. */
export async function* encode(
  first: Omit<Header, "format" | "version">,
  parts: AsyncIterable<Part>,
): AsyncGenerator<Buffer> {
  const hash = createHash("sha256");
  let text = toLine({ format: "reconcile-backup", version: formatVersion, ...first });
  let rows = 0;

  function takeChunk(): Buffer {
    const chunk = Buffer.from(text);
    hash.update(chunk);
    text = "";
    return chunk;
  }

  for await (const part of parts) {
    if ("rows" in part) rows += part.rows.length;
    for (const value of "rows" in part ? part.rows : [part]) {
      text += toLine(value);
      if (text.length >= chunkSize) yield takeChunk();
    }
  }
  yield takeChunk();
  yield Buffer.from(toLine({ end: true, rows, sha256: hash.digest("hex") }));
}

const toLine = (value: unknown): string => `${JSON.stringify(value)}\n`;

/**
 * Reads a backup. The digest is on the last line, so the contents can be trusted only after they
 * have been read to the end without an error.
 */
export async function decode(
  input: AsyncIterable<Buffer>,
): Promise<{ header: Header; contents: AsyncGenerator<TableLine | Value[]> }> {
  const hash = createHash("sha256");
  const lines = linesOf(await unpack(input));
  const first = await lines.next();
  if (first.done) throw new BackupError("The file is empty. Look for another copy of the backup.");
  const head = first.value.subarray(0, 200).toString("latin1");
  if (reEncoded.test(head)) {
    throw new BackupError(
      `This file was converted to text${/^(\xff\xfe|\xfe\xff)/.test(head) ? " (UTF-16)" : ""} on its way here, as PowerShell before 7.4 does with > and |. A backup cannot be recovered from that. Nothing was changed.\nMake a new one without redirection: name a file, and copy it with docker compose cp or kubectl cp.`,
    );
  }
  if (head.startsWith("SQLite format 3")) {
    throw new BackupError(
      "This is an SQLite database, not a backup of `npm run backup`. If it is a copy of Reconcile's, stop the site and copy it over the database (by default, reconcile.db in the data folder).",
    );
  }
  const parsed = header.safeParse(parse(first.value));
  if (!parsed.success) {
    if (head.startsWith('{"format":"reconcile-backup"')) {
      throw first.value.at(-1) === newline
        ? new BackupError(
            "This backup was made by another version of Reconcile, which this one cannot read. Update Reconcile and try again.",
          )
        : createCutOffError();
    }
    throw new BackupError("This is not a backup of Reconcile. `npm run backup` makes one.");
  }
  if (parsed.data.version > formatVersion) throw createTooNewError(parsed.data);
  hash.update(first.value);
  return { header: parsed.data, contents: contentsOf(lines, hash) };
}

export function createTooNewError({ product, made }: Header): BackupError {
  return new BackupError(
    `This backup was made by a newer version of Reconcile (${product}, on ${made.slice(0, 10)}). Update Reconcile, then restore it.`,
  );
}

/**
 * Signs that the file was re-encoded as text: a byte order mark, or gzip's first byte without its
 * second.
 */
const reEncoded = /^(\xff\xfe|\xfe\xff|(\xef\xbb\xbf)?\x1f)/;
/** The banner that `npm run backup -- -` prints on standard output before the backup. */
const npmBanner = /^\r?\n> .*\r?\n> .*\r?\n\r?\n/;

const newline = 10;
const createCutOffError = () =>
  new BackupError(
    "The file is cut off: its end is missing. Copy it again, or take another backup. Nothing was changed.",
  );
const createDamagedError = () =>
  new BackupError(
    "The file is damaged: its contents do not match their checksum. A terminal, PowerShell or a transfer in text mode can cause this. Copy it again, or take another backup. Nothing was changed.",
  );

async function* contentsOf(
  lines: AsyncGenerator<Buffer>,
  hash: ReturnType<typeof createHash>,
): AsyncGenerator<TableLine | Value[]> {
  let rows = 0;
  for await (const line of lines) {
    if (line.at(-1) !== newline) throw createCutOffError();
    const value = parse(line);
    const end = endLine.safeParse(value);
    if (end.success) {
      if (end.data.rows !== rows || end.data.sha256 !== hash.digest("hex"))
        throw createDamagedError();
      return;
    }
    hash.update(line);
    if (Array.isArray(value)) {
      rows += 1;
      yield value as Value[];
      continue;
    }
    const table = tableLine.safeParse(value);
    if (!table.success) throw createDamagedError();
    yield table.data;
  }
  throw createCutOffError();
}

function parse(line: Buffer): unknown {
  try {
    return JSON.parse(line.toString("utf8"));
  } catch {
    return undefined;
  }
}

/**
 * Removes any number of gzip layers. Browsers and copy tools may unpack a file or pack it again.
 */
async function unpack(input: AsyncIterable<Buffer>): Promise<AsyncIterable<Buffer>> {
  const chunks = input[Symbol.asyncIterator]();
  let head = Buffer.alloc(0);
  while (head.length < 512) {
    const next = await chunks.next();
    if (next.done) break;
    head = Buffer.concat([head, next.value]);
  }
  head = head.subarray(npmBanner.exec(head.toString("latin1", 0, 512))?.[0].length);
  const whole = Readable.from(
    (async function* () {
      if (head.length > 0) yield head;
      yield* { [Symbol.asyncIterator]: () => chunks };
    })(),
    { objectMode: false },
  );
  // Every gzip file starts with these two bytes.
  if (head[0] !== 0x1f || head[1] !== 0x8b) return whole;
  const gunzip = createGunzip();
  whole.on("error", (error) => gunzip.destroy(error));
  return unpack(explainGzipErrors(whole.pipe(gunzip)));
}

async function* explainGzipErrors(packed: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
  try {
    yield* packed;
  } catch (error) {
    const code = (error as { code?: unknown }).code;
    throw code === "Z_BUF_ERROR"
      ? createCutOffError()
      : String(code).startsWith("Z_")
        ? createDamagedError()
        : error;
  }
}

/** Yields lines with their newline. The last line may have none. */
async function* linesOf(input: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
  let parts: Buffer[] = [];
  for await (const chunk of input) {
    let start = 0;
    for (let end = chunk.indexOf(newline); end >= 0; end = chunk.indexOf(newline, start)) {
      yield Buffer.concat([...parts, chunk.subarray(start, end + 1)]);
      parts = [];
      start = end + 1;
    }
    if (start < chunk.length) parts.push(chunk.subarray(start));
  }
  const last = Buffer.concat(parts);
  if (last.length > 0) yield last;
}
