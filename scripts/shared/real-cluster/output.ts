import { StatusError, type HttpResponse, type Log, type RoundTripper } from "@reconcile/api";
import { resultOf } from "@/labs/rest-client/solution/result";
import { messageOf } from "@/lib/contract/message-of";
import type { Text } from "@/lib/contract/text";
import type { Locale } from "@/lib/i18n/locales";
import { blockedHeader } from "./guard";

type Fields = Parameters<Log["info"]>[1];

/** Prints messages for the student, the log of their code, and its requests. */
export class Output {
  readonly locale: Locale;

  constructor(locale: Locale) {
    this.locale = locale;
  }

  readonly say = (text: Text): void => console.log(text[this.locale]);

  readonly complain = (text: Text): void => console.error(text[this.locale]);

  readonly log: Log = {
    info: (text, fields) => printLine("*", text + formatFields(fields)),
    warn: (text, fields) => printLine("!", text + formatFields(fields)),
    state: (state) => printLine("*", JSON.stringify(state)),
  };
}

/**
 * Prints each request with its outcome.
 *
 * @param advise gets each failure that is the connection's or the user's fault, and undefined after each success
 */
export function logRequests(
  transport: RoundTripper,
  advise: (failure: unknown) => void,
): RoundTripper {
  return async (request) => {
    const line = `${request.method} ${request.url}`;
    const start = performance.now();
    let response: HttpResponse;
    try {
      response = await transport(request);
    } catch (error) {
      printLine("!", `${line} ${messageOf(error)}`);
      advise(error);
      throw error;
    }
    const { status, headers } = response;
    const failure = status >= 400 ? await errorIn(response, request.method) : undefined;
    const took = Math.round(performance.now() - start);
    printLine(">", `${line} ${status} (${took} ms)${failure ? ` ${failure.message}` : ""}`);
    if (headers.warning) printLine("!", headers.warning);
    if (!failure) advise(undefined);
    else if ([401, 403].includes(status) && !headers[blockedHeader]) advise(failure);
    const { body } = response;
    if (typeof body === "string") return response;
    const read = () =>
      body.read().catch((error: unknown) => {
        printLine("!", `${line} broke off: ${messageOf(error)}`);
        throw error;
      });
    return { ...response, body: { read, close: () => body.close() } };
  };
}

function errorIn(response: HttpResponse, verb: string): Promise<StatusError | undefined> {
  return resultOf(response, { verb, group: "", resource: "", name: "" }).then(
    () => undefined,
    (error: unknown) => (error instanceof StatusError ? error : undefined),
  );
}

function printLine(mark: string, text: string): void {
  console.log(`${new Date().toTimeString().slice(0, 8)} ${mark} ${text}`);
}

function formatFields(fields: Fields = {}): string {
  return Object.entries(fields)
    .filter(([, value]) => value !== undefined)
    .map(([name, value]) => ` ${name}=${JSON.stringify(value)}`)
    .join("");
}
