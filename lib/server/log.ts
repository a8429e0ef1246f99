import { stripVTControlCharacters } from "node:util";
import { type DestinationStream, pino, stdTimeFunctions } from "pino";

type Level = "debug" | "info" | "warn" | "error";
type Printer = Pick<Console, Level | "log">;

/** Errors that Node and Next report when a client disconnects during a request. */
const disconnect = /^(aborted|Premature close|The destination stream closed early\.?)$/;

function isDisconnect(error: unknown): boolean {
  return (
    error instanceof Error && (error.name === "ResponseAborted" || disconnect.test(error.message))
  );
}

/** Next prints this at every start, and has no option to turn it off. */
const configTiming = /^✓ Running next\.config\S* took/;

/**
 * A `console` that writes JSON lines. The server installs it globally, so that Next and other
 * libraries log the same way. Strings become the message, and an error becomes the `error` field.
 * Other objects keep only known fields, since they may hold personal data.
 */
export function structuredConsole(level: Level, output?: DestinationStream): Printer {
  const logger = pino(
    {
      level,
      timestamp: stdTimeFunctions.isoTime,
      formatters: { level: (label) => ({ level: label }) },
    },
    output ?? process.stderr,
  );
  const print =
    (at: Level) =>
    (...parts: unknown[]) => {
      if (!logger.isLevelEnabled(at) || parts.some(isDisconnect)) return;
      const words = parts.filter((part) => typeof part !== "object");
      const message = scrub(words.map(String).join(" "));
      if (configTiming.test(message)) return;
      logger[at](Object.assign({}, ...parts.map(fieldsOf)) as object, message);
    };
  return {
    debug: print("debug"),
    info: print("info"),
    log: print("info"),
    warn: print("warn"),
    error: print("error"),
  };
}

const knownFields = new Set(["requestId", "method", "path", "status", "ms"]);

function fieldsOf(part: unknown): object {
  if (typeof part !== "object" || part === null) return {};
  if ("message" in part) return { error: describe(part as Error) };
  if ("error" in part) return fieldsOf(part.error);
  return Object.fromEntries(
    Object.entries(part)
      .filter(([name]) => knownFields.has(name))
      .map(([name, value]) => [
        name,
        typeof value === "string" ? scrub(value) : (value as unknown),
      ]),
  );
}

function describe({ name = "Error", message, stack = "", code }: NodeJS.ErrnoException) {
  // Prisma quotes the query's arguments before it gives the reason.
  const reason = name.startsWith("Prisma") ? message.trim().split("\n").at(-1) : message;
  const frames = stack.split("\n").filter((line) => /^\s+at /.test(line));
  return { name, code, message: scrub(String(reason)), stack: frames.map((line) => line.trim()) };
}

/** Removes credentials in URLs, and e-mail addresses. */
function scrub(text: string): string {
  return stripVTControlCharacters(text.slice(0, 4_000))
    .replace(/\/\/[^\s/]+@/g, "//")
    .replace(/[\w.+'-]{1,64}(@|%40)[\w.-]+\.[a-z]{2,}/gi, "[e-mail]")
    .trim();
}
