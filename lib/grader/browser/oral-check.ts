import type { Outline } from "../oral/outline";
import { drawSheet, type Question, type SheetRequest } from "../oral/sheet";
import {
  type BrowserGraderOptions,
  createBrowserGrader,
  fetchCompiler,
  limits,
  Sandbox,
} from "./client";
import type { CompilerCall } from "./frame/compiler.worker";
import { withRetries } from "./retries";

export interface OralCheckSetup extends Omit<SheetRequest, "lab"> {
  readonly grader: BrowserGraderOptions;
  /** The seed with which the submission was graded. */
  readonly seed: number;
}

/**
 * Draws the questions in the examiner's browser. The student's code is parsed and run only in the
 * sandbox's frames, which have no network and no access to the examiner's session.
 * @throws Error if a sandbox fails, or the signal aborts
 */
export async function drawSheetInBrowser(
  { grader: options, seed, ...request }: OralCheckSetup,
  signal: AbortSignal,
): Promise<Question[]> {
  const { compilePieces: pieces, patienceMs, longestMs } = limits;
  const grader = createBrowserGrader({ ...options, unattended: true });
  const parser = new Sandbox(async () => ({
    url: options.sandbox.frame,
    source: await fetchCompiler(options.sandbox),
    setup: undefined,
    fresh: false,
    patienceMs,
  }));
  try {
    parser.warm();
    return await drawSheet(
      { ...request, lab: options.lab },
      {
        run: (files, choices) => grader.run(files, { ...choices, seed, signal }),
        inspect: (files, choices) => grader.inspect(files, { ...choices, seed, signal }),
        async outline(outline) {
          const outcome = await withRetries(() =>
            parser.call({ outline } satisfies CompilerCall, { pieces, longestMs, signal }),
          );
          if (outcome.type !== "result") throw new Error(`The parser failed: ${outcome.type}.`);
          return outcome.result as Outline;
        },
      },
    );
  } finally {
    grader.dispose();
    parser.close();
  }
}
