import { Agent, request } from "node:http";
import { readFileSync } from "node:fs";
import path from "node:path";
import type { LabManifest } from "@/lib/contract/lab";
import type { SourceFiles } from "@/lib/contract/report";
import type { Person } from "./people";

export type Kind = "page" | "save" | "submit" | "verdict";

/** What a day's work came to. */
export interface Outcome {
  readonly times: Readonly<Record<Kind, readonly number[]>>;
  /** What went wrong, with how often. */
  readonly errors: ReadonlyMap<string, number>;
  /** Acknowledged saves whose text is not in the account afterwards. */
  readonly lost: number;
}

const lab = "workqueue";
const pages = ["/en/learn/workqueue", "/zh/learn/informer", "/en/labs/workqueue", "/en"];
const compressed = { "accept-encoding": "gzip, deflate, br" };
/** Browsers keep their connections, too. */
const agent = new Agent({ keepAlive: true, maxFreeSockets: Infinity });

interface Answer {
  readonly status: number;
  readonly text: string;
}

/** Times of pages, one after another, on a site where nothing else happens. */
export async function pagesAlone(url: string): Promise<number[]> {
  const times: number[] = [];
  for (let round = 0; round < 50; round++)
    for (const page of pages) {
      const begun = performance.now();
      const { status } = await send(new URL(url), page, "GET", compressed);
      if (status !== 200) throw new Error(`${page} was answered with ${status}.`);
      times.push(performance.now() - begun);
    }
  return times;
}

/** Times of one person's saves, one after another, on a site where nothing else happens. It also warms the server up. */
export async function savesAlone(root: string, url: string, { cookie }: Person): Promise<number[]> {
  const saveOf = bodies({ device: "bench" }, solutionOf(root), "queue.ts");
  const times: number[] = [];
  // As many as one person may make in a minute.
  for (let revision = 0; revision < 240; revision++) {
    const begun = performance.now();
    const { status } = await send(
      new URL(url),
      `/api/drafts/${lab}`,
      "PUT",
      { cookie, "if-match": `"${revision}"` },
      saveOf(String(revision)),
    );
    if (status !== 200) throw new Error(`A save was answered with ${status}.`);
    times.push(performance.now() - begun);
  }
  return times;
}

/** Everybody reads a page every 10 s, saves a draft every 5 s and hands in a solution that passes once a minute, for so many seconds. */
export async function work(
  root: string,
  url: string,
  people: readonly Person[],
  seconds: number,
): Promise<Outcome> {
  const until = performance.now() + seconds * 1000;
  const times: Record<Kind, number[]> = { page: [], save: [], submit: [], verdict: [] };
  const errors = new Map<string, number>();
  const fail = (what: string) => void errors.set(what, (errors.get(what) ?? 0) + 1);
  const solution = solutionOf(root);
  const [file = ""] = Object.keys(solution);
  let lost = 0;

  async function timed(
    kind: Kind,
    call: () => Promise<Answer>,
    begun = performance.now(),
  ): Promise<Answer | undefined> {
    try {
      const answer = await call();
      times[kind].push(performance.now() - begun);
      if (answer.status >= 400) fail(`${kind}: ${answer.status}`);
      return answer;
    } catch (error) {
      fail(`${kind}: ${error instanceof Error ? error.message : String(error)}`);
      return undefined;
    }
  }
  async function every(ms: number, act: () => Promise<void>): Promise<void> {
    await sleep(Math.min(Math.random() * ms, seconds * 1000 + 10));
    while (performance.now() < until) {
      const begun = performance.now();
      await act();
      await sleep(Math.min(ms - (performance.now() - begun), until - performance.now()));
    }
  }
  const saveOf = bodies({ device: "bench" }, solution, file);
  const submissionOf = bodies({ lab }, solution, file);
  const site = new URL(url);

  await Promise.all(
    people.map(async (person, number) => {
      const ask = (method: string, at: string, body?: Buffer, headers = {}) =>
        send(site, at, method, { cookie: person.cookie, ...headers }, body);
      let turn = number;
      let revision = 0;
      let acknowledged: string | undefined;
      await Promise.all([
        every(10_000, async () => {
          await timed("page", () =>
            ask("GET", pages[turn++ % pages.length] ?? "/en", undefined, compressed),
          );
        }),
        every(5_000, async () => {
          const comment = `${number} at ${Date.now()}`;
          const answer = await timed("save", () =>
            ask("PUT", `/api/drafts/${lab}`, saveOf(comment), { "if-match": `"${revision}"` }),
          );
          if (answer?.status !== 200) return;
          revision = (JSON.parse(answer.text) as { revision: number }).revision;
          acknowledged = comment;
        }),
        every(60_000, async () => {
          const begun = performance.now();
          const answer = await timed("submit", () =>
            ask("POST", "/api/submissions", submissionOf(`${number}, ${Date.now()}`)),
          );
          if (answer?.status !== 202) return;
          const { id } = (JSON.parse(answer.text) as { submission: { id: string } }).submission;
          // Ends with the verdict, as on the page.
          const heard = await timed(
            "verdict",
            () => ask("GET", `/api/submissions/${id}/events`),
            begun,
          );
          if (heard && !heard.text.includes('"verdict":"passed"')) fail("verdict: not passed");
        }),
      ]);
      if (!acknowledged) return;
      const { text } = await ask("GET", `/api/drafts/${lab}`);
      const { draft } = JSON.parse(text) as { draft: { files: SourceFiles } };
      if (draft.files[file] !== `${solution[file]}\n// ${acknowledged}\n`) lost += 1;
    }),
  );
  agent.destroy();
  return { times, errors, lost };
}

export function solutionOf(root: string): SourceFiles {
  const { starter, files } = JSON.parse(
    readFileSync(path.join(root, "build", "labs", lab, "manifest.json"), "utf8"),
  ) as LabManifest;
  const written = files.filter((each) => !each.readonly).map((each) => each.path);
  const read = (name: string) =>
    readFileSync(path.join(root, "labs", lab, "solution", name), "utf8");
  return { ...starter, ...Object.fromEntries(written.map((name) => [name, read(name)])) };
}

/** Makes bodies that differ in a comment at the end of one file. All the rest is encoded once. */
function bodies(fields: object, files: SourceFiles, file: string): (comment: string) => Buffer {
  const [before, after] = JSON.stringify({
    ...fields,
    files: { ...files, [file]: `${files[file]}\n// <comment>\n` },
  })
    .split("<comment>")
    .map((part) => Buffer.from(part)) as [Buffer, Buffer];
  return (comment) => Buffer.concat([before, Buffer.from(comment), after]);
}

/** `fetch` would cost more than the answers that are measured, on the same processor. */
function send(
  { hostname, port }: URL,
  path: string,
  method: string,
  own: Readonly<Record<string, string>>,
  body?: Buffer,
): Promise<Answer> {
  const headers = { ...own, ...(body && { "content-type": "application/json" }) };
  return new Promise((resolve, reject) => {
    const sent = request({ agent, hostname, port, path, method, headers }, (response) => {
      const chunks: Buffer[] = [];
      // Pages are received whole, but nobody reads them.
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

const sleep = (ms: number) => new Promise((resolve) => setTimeout(resolve, Math.max(0, ms)));
