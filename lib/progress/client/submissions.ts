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
/** After this many errors of the event stream in a row, polling takes over. */
const STREAM_TRIES = 2;

/** Submits a lab's files for grading on the server, and follows their state. */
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
      if (submission.state !== "graded") return toPendingSubmission(submission, submission.state);
      return (
        (await fetchSubmission(fetcher, submission.id)) ?? {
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

function toPendingSubmission(
  { id, at, delayed, place }: SubmissionResponse,
  state: "queued" | "running",
): Submission {
  return { state, id, at, ...(delayed && { delayed }), ...(place && { place }) };
}

/** Undefined for a graded submission that came without its report. */
export function parseSubmission(response: SubmissionResponse): Submission | undefined {
  if (response.state !== "graded") return toPendingSubmission(response, response.state);
  const { id, at, report } = response;
  return report && { state: "graded", id, at, report };
}

async function fetchSubmission(fetcher: Fetch, id: string): Promise<Submission | undefined> {
  const answer = await call<{ submission: SubmissionResponse }>(
    fetcher,
    "GET",
    `/api/submissions/${encodeURIComponent(id)}`,
  );
  return answer.kind === "ok" ? parseSubmission(answer.value.submission) : undefined;
}

/**
 * Calls `listener` at each change of a submission, until it is graded. Returns the function that
 * stops this.
 */
export function watchSubmission(
  id: string,
  listener: (submission: Submission) => void,
): () => void {
  return watch((...args) => fetch(...args), id, listener);
}

/**
 * Listens to the event stream. It polls instead if a proxy buffers the stream, or if the browser
 * has no `EventSource`.
 */
function watch(fetcher: Fetch, id: string, listener: (submission: Submission) => void): () => void {
  let ended = false;
  const stream =
    typeof EventSource === "undefined"
      ? undefined
      : new EventSource(`/api/submissions/${encodeURIComponent(id)}/events`);
  let timer: ReturnType<typeof setTimeout> | undefined;
  let lastStateKey = "";
  const end = () => {
    ended = true;
    stream?.close();
    clearTimeout(timer);
  };
  const reportIfChanged = (submission: Submission | undefined) => {
    if (ended || !submission) return;
    const place = "place" in submission ? submission.place : "";
    const stateKey = "delayed" in submission ? "delayed" : `${submission.state}${place}`;
    if (stateKey === lastStateKey) return;
    lastStateKey = stateKey;
    if (submission.state === "graded") end();
    listener(submission);
  };
  const poll = async () => {
    reportIfChanged(await fetchSubmission(fetcher, id));
    if (!ended) timer = setTimeout(() => void poll(), POLL_MS);
  };
  if (!stream) {
    void poll();
    return end;
  }
  let streamErrors = 0;
  stream.addEventListener("submission", (event) => {
    streamErrors = 0;
    reportIfChanged(parseSubmission(JSON.parse(String(event.data)) as SubmissionResponse));
  });
  stream.addEventListener("error", () => {
    streamErrors += 1;
    if (ended || (streamErrors < STREAM_TRIES && stream.readyState !== EventSource.CLOSED)) return;
    stream.close();
    void poll();
  });
  // If the stream stays silent, a proxy is probably buffering it.
  timer = setTimeout(() => {
    if (lastStateKey === "" && !ended) {
      stream.close();
      void poll();
    }
  }, 4_000);
  return end;
}
