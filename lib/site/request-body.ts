/** Reads request bodies, and refuses those that would stall the process or that a database cannot store. */
import { isUtf8 } from "node:buffer";
import { nulCharacterIn } from "@/lib/i18n/nul-character";
import { Problem } from "@/lib/i18n/problem";
import { TooLarge } from "@/lib/i18n/too-large";
import type { Incoming } from "@/lib/server/exchange";

/** Parsing and validation take time for each value. The largest merge of a guest's progress has about 70,000. */
const maxRequestValues = 100_000;
const maxDepth = 32;

/** Reads the body up to a limit, whatever its Content-Length says. */
async function readBytes(request: Incoming, maxBytes: number): Promise<Buffer> {
  const chunks: Uint8Array[] = [];
  let size = 0;
  for await (const chunk of (request.body ?? []) as AsyncIterable<Uint8Array>) {
    size += chunk.byteLength;
    if (size > maxBytes) throw new TooLarge("request", maxBytes);
    chunks.push(chunk);
  }
  return Buffer.concat(chunks);
}

/** Parses a form or a query. */
export function parseForm(text: string): URLSearchParams {
  if (/%00|\0/.test(text)) throw new Problem("nul-character");
  return new URLSearchParams(text);
}

export async function readForm(request: Incoming, maxBytes: number): Promise<URLSearchParams> {
  return parseForm(String(await readBytes(request, maxBytes)));
}

const utf8 = new TextDecoder();

/** Finds a text with a NUL, which JSON writes as `\u0000`. A list's items go by the name of the list. */
function refuseNul(value: unknown, name: string): void {
  if (typeof value === "string" && value.includes("\0")) throw nulCharacterIn(name);
  if (typeof value !== "object" || value === null) return;
  for (const [key, each] of Object.entries(value)) {
    refuseNul(key, key);
    refuseNul(each, Array.isArray(value) ? name : key);
  }
}

const notJson = () => new Problem("bad-request", { expected: "JSON in UTF-8" });

export async function readJson(request: Incoming, maxBytes: number): Promise<unknown> {
  const bytes = await readBytes(request, maxBytes);
  if (!isUtf8(bytes)) throw notJson();
  const text = utf8.decode(bytes);
  checkShape(text, maxRequestValues);
  // Browsers rarely write this kind of escape, so one search usually replaces the two below.
  const hasEscapes = /\\u[0d]/i.test(text);
  const value = parseJson(text);
  if (hasEscapes && text.includes("\\u0000")) refuseNul(value, "JSON");
  // The escapes from `\ud800` to `\udfff` are the halves of surrogate pairs.
  return hasEscapes && /\\ud[89a-f]/i.test(text) ? replaceLoneSurrogates(value) : value;
}

function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    throw notJson();
  }
}

/**
 * Counts values and nesting before JSON.parse builds them, which cannot be interrupted. Call it also
 * for JSON inside one of a request's strings, before the web process parses that.
 */
export function checkShape(json: string, maxValues: number): void {
  let values = 0;
  let depth = 0;
  for (let at = 0; at < json.length; at++) {
    const character = json[at];
    if (character === '"') at = endOfString(json, at);
    else if (character === "]" || character === "}") depth--;
    else if (character === "," || character === "[" || character === "{") {
      if (++values > maxValues) throw new TooLarge("values", maxValues);
      if (character !== "," && ++depth > maxDepth)
        throw new Problem("bad-request", { expected: `JSON of at most ${maxDepth} levels` });
    }
  }
}

/** Finds the closing quote. A save is nearly all strings, and `indexOf` is many times faster than a loop. */
function endOfString(json: string, start: number): number {
  for (let at = json.indexOf('"', start + 1); at >= 0; at = json.indexOf('"', at + 1)) {
    let backslashes = 0;
    while (json[at - 1 - backslashes] === "\\") backslashes++;
    if (backslashes % 2 === 0) return at;
  }
  return json.length;
}

/** Source files and a recording's inputs must stay exact. They are stored as JSON, which escapes a lone surrogate. */
const exactFields = new Set(["files", "sources", "inputs"]);

/** Replaces each half of a surrogate pair that stands alone, because Prisma fails on it. */
function replaceLoneSurrogates(value: unknown): unknown {
  if (typeof value === "string") return Buffer.from(value).toString();
  if (Array.isArray(value)) return value.map(replaceLoneSurrogates);
  if (typeof value !== "object" || value === null) return value;
  return Object.fromEntries(
    Object.entries(value).map(([key, each]) => [
      key,
      exactFields.has(key) ? each : replaceLoneSurrogates(each),
    ]),
  );
}
