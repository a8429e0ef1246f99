import { Agent, request } from "node:http";
import type { SourceFiles } from "@/lib/contract/report";

export interface Reply {
  readonly status: number;
  readonly text: string;
}

export const compressed = { "accept-encoding": "gzip, deflate, br" };

/** Keeps connections open, as browsers do. */
const agent = new Agent({ keepAlive: true, maxFreeSockets: Infinity });

export function closeConnections(): void {
  agent.destroy();
}

/** Sends one request. `fetch` would use more processor time than the server needs to answer. */
export function send(
  { hostname, port }: URL,
  path: string,
  method: string,
  own: Readonly<Record<string, string>>,
  body?: Buffer,
  signal?: AbortSignal,
): Promise<Reply> {
  const headers = { ...own, ...(body && { "content-type": "application/json" }) };
  return new Promise((resolve, reject) => {
    const sent = request({ agent, hostname, port, path, method, headers, signal }, (response) => {
      const chunks: Buffer[] = [];
      // Compressed pages are received whole, but not kept.
      if (response.headers["content-encoding"]) response.resume();
      else response.on("data", (chunk: Buffer) => chunks.push(chunk));
      response.on("error", reject);
      response.on("end", () =>
        resolve({ status: response.statusCode ?? 0, text: Buffer.concat(chunks).toString() }),
      );
    });
    sent.on("error", reject);
    sent.end(body);
  });
}

/** Adds a comment to the end of some files, which makes them new to the server's caches. */
export function withComment(
  files: SourceFiles,
  paths: readonly string[],
  comment: string,
): SourceFiles {
  const changed = paths.map((path) => [path, `${files[path]}\n// ${comment}\n`] as const);
  return { ...files, ...Object.fromEntries(changed) };
}

/** Makes a request body with the given comment in it. */
export type BodyOf = (comment: string) => Buffer;

/** Makes bodies that differ only in a comment at the end of some files. The rest is encoded once. */
export function bodies(fields: object, files: SourceFiles, paths: readonly string[]): BodyOf {
  const parts = JSON.stringify({ ...fields, files: withComment(files, paths, "<comment>") })
    .split("<comment>")
    .map((part) => Buffer.from(part));
  return (comment) =>
    Buffer.concat(parts.flatMap((part, i) => (i === 0 ? [part] : [Buffer.from(comment), part])));
}
