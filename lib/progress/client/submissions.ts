import type { Report, SourceFiles } from "@/lib/contract/report";
import type { Submission, SubmissionProblem, Submissions } from "@/lib/contract/work";
import { call, type Fetch } from "./http";

export interface LabSubmissionsOptions {
  readonly lab: string;
  readonly labVersion: string;
  /** Seed of the browser's runs, for the comparison with the server's. */
  readonly seed: number;
  readonly fetch?: Fetch;
}

/** A submission in a response of the API. It has a report once it is graded. */
export interface SubmissionResponse {
  readonly id: string;
  readonly state: "queued" | "running" | "graded";
  readonly delayed?: true;
  readonly place?: number;
  readonly at: number;
  readonly report?: Report;
}

const POLL_MS = 1_500;
/** Broken streams before polling takes over. */
const STREAM_TRIES = 2;

/** Submissions of a lab for the record. */
export function labSubmissions(options: LabSubmissionsOptions): Submissions {
  const fetcher: Fetch = options.fetch ?? ((...args) => fetch(...args));
  return {
    async submit(files: SourceFiles, traceHash, seed = options.seed) {
      const browserRun = traceHash
        ? { traceHash, labVersion: options.labVersion, seed }
        : undefined;
      const answer = await call<{ submission: SubmissionResponse }>(
        fetcher,
        "POST",
        "/api/submissions",
        {
          lab: options.lab,
          files,
          ...(browserRun && { browserRun }),
        },
      );
      if (answer.kind === "offline") return { state: "refused", problem: "offline" };
      if (answer.kind === "problem") return { state: "refused", problem: problemOf(answer.status) };
      const { submission } = answer.value;
      if (submission.state !== "graded") return waiting(submission, submission.state);
      return (
        (await ask(fetcher, submission.id)) ?? {
          state: "queued",
          id: submission.id,
          at: submission.at,
        }
      );
    },
    watch: (id, listener) => watch(fetcher, id, listener),
  };
}

function problemOf(status: number): SubmissionProblem {
  if (status === 401) return "sign-in";
  if (status === 413) return "too-large";
  if (status === 429) return "too-many";
  return status >= 500 ? "server" : "refused";
}

function waiting(
  { id, at, delayed, place }: SubmissionResponse,
  state: "queued" | "running",
): Submission {
  return { state, id, at, ...(delayed && { delayed }), ...(place && { place }) };
}

/** Undefined for a graded submission that came without its report. */
export function parseSubmission(response: SubmissionResponse): Submission | undefined {
  if (response.state !== "graded") return waiting(response, response.state);
  const { id, at, report } = response;
  return report && { state: "graded", id, at, report };
}

async function ask(fetcher: Fetch, id: string): Promise<Submission | undefined> {
  const answer = await call<{ submission: SubmissionResponse }>(
    fetcher,
    "GET",
    `/api/submissions/${encodeURIComponent(id)}`,
  );
  return answer.kind === "ok" ? parseSubmission(answer.value.submission) : undefined;
}

/** Calls back at each news of one submission until it is graded, wherever its lab is. Returns the way out. */
export function watchSubmission(
  id: string,
  listener: (submission: Submission) => void,
): () => void {
  return watch((...args) => fetch(...args), id, listener);
}

/** Listens to the stream; asks again and again where it does not come through (a proxy that buffers, a browser without it). */
function watch(fetcher: Fetch, id: string, listener: (submission: Submission) => void): () => void {
  let ended = false;
  const stream =
    typeof EventSource === "undefined"
      ? undefined
      : new EventSource(`/api/submissions/${encodeURIComponent(id)}/events`);
  let timer: ReturnType<typeof setTimeout> | undefined;
  let last = "";
  const end = () => {
    ended = true;
    stream?.close();
    clearTimeout(timer);
  };
  const tell = (submission: Submission | undefined) => {
    if (ended || !submission) return;
    const place = "place" in submission ? submission.place : "";
    const now = "delayed" in submission ? "delayed" : `${submission.state}${place}`;
    if (now === last) return;
    last = now;
    if (submission.state === "graded") end();
    listener(submission);
  };
  const poll = async () => {
    tell(await ask(fetcher, id));
    if (!ended) timer = setTimeout(() => void poll(), POLL_MS);
  };
  if (!stream) {
    void poll();
    return end;
  }
  let broken = 0;
  stream.addEventListener("submission", (event) => {
    broken = 0;
    tell(parseSubmission(JSON.parse(String(event.data)) as SubmissionResponse));
  });
  stream.addEventListener("error", () => {
    broken += 1;
    if (ended || (broken < STREAM_TRIES && stream.readyState !== EventSource.CLOSED)) return;
    stream.close();
    void poll();
  });
  // A stream that opens and then says nothing (buffered on its way) is not waited for.
  timer = setTimeout(() => {
    if (last === "" && !ended) {
      stream.close();
      void poll();
    }
  }, 4_000);
  return end;
}
