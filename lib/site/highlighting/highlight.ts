/**
 * Highlights a student's file with the lessons' highlighter. A crafted line can keep its regular
 * expressions busy for minutes, so it runs in a thread that can be stopped. Whatever goes wrong,
 * the file is shown without colors.
 */
import { once } from "node:events";
import path from "node:path";
import { Worker } from "node:worker_threads";
import { LRUCache } from "lru-cache";
import pLimit from "p-limit";
import { projectRoot } from "@/lib/config/root";
import { codeLanguageOf, isCodeLanguage } from "@/lib/content/schema/code";
import { type CodeLine, maxLines, toPlainLines } from "./tokens";
import type { HighlightRequest } from "./worker";

const maxCharacters = 100_000;
/**
 * How long the thread may work on one file. An ordinary file needs less than a second, but several
 * on a busy machine. A file may wait twice as long for its turn.
 */
const defaultLimitMs = 15_000;

const oneAtATime = pLimit(1);
/**
 * The cache also holds the files that timed out, so that each of them costs that time only once.
 */
const cache = new LRUCache<string, CodeLine[]>({
  maxSize: 2_000_000,
  sizeCalculation: (_lines, key) => key.length,
  ttl: 10 * 60_000,
});
let thread: Worker | undefined;

async function startThread(): Promise<Worker> {
  const program = path.join(
    /* turbopackIgnore: true */ projectRoot(),
    "build/grader/highlighter.mjs",
  );
  const worker = new Worker(/* turbopackIgnore: true */ program, {
    execArgv: [],
    resourceLimits: { maxOldGenerationSizeMb: 200 },
  });
  worker.on("error", (error) => console.error("The code highlighter failed:", error));
  await once(worker, "message");
  worker.unref();
  return worker;
}

async function runInThread(request: HighlightRequest, limitMs: number): Promise<CodeLine[]> {
  try {
    thread ??= await startThread();
    thread.postMessage(request);
    const [lines] = await once(thread, "message", { signal: AbortSignal.timeout(limitMs) });
    return lines as CodeLine[];
  } catch (error) {
    console.warn("A file is shown without colors, because highlighting it failed:", error);
    void thread?.terminate();
    thread = undefined;
    return toPlainLines(request.code);
  }
}

/** Returns the file's lines. Its extension decides the language. */
export async function highlightFile(
  filePath: string,
  text: string,
  limitMs = defaultLimitMs,
): Promise<CodeLine[]> {
  const plain = toPlainLines(text);
  const language = codeLanguageOf(path.extname(filePath).slice(1));
  const isTooLarge = text.length > maxCharacters || plain.length >= maxLines;
  if (!isCodeLanguage(language) || isTooLarge) return plain;

  const key = `${language} ${text}`;
  const request = { code: text.replace(/\r?\n$/, ""), language };
  const startBy = Date.now() + 2 * limitMs;
  async function takeTurn(): Promise<CodeLine[]> {
    if (Date.now() > startBy) return plain;
    const lines = cache.get(key) ?? (await runInThread(request, limitMs));
    cache.set(key, lines);
    return lines;
  }
  return cache.get(key) ?? oneAtATime(takeTurn);
}
