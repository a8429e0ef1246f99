import { StatusError, type Status } from "@reconcile/api";
import { ConnectionError } from "@/labs/world/http/client";
import { messageOf } from "@/lib/contract/message-of";
import type { Text } from "@/lib/contract/text";
import { ExplainedError } from "@/cluster/basics/explained-error";

/** Fails a command with exactly this output, which may be empty. */
export class ExitError extends Error {
  readonly exitCode: number;

  constructor(message: string, exitCode = 1) {
    super(message);
    this.exitCode = exitCode;
  }
}

/** The errors of a command that continues after one object fails. */
class Failures extends Error {
  readonly errors: readonly unknown[];

  constructor(errors: readonly unknown[]) {
    super(errors.map(messageOf).join("\n"));
    this.errors = errors;
  }
}

/** Acts on every item, even if the server refuses some, and then throws all errors together. */
export async function forEach<T>(
  items: readonly T[],
  action: (item: T) => Promise<unknown>,
): Promise<void> {
  const errors: unknown[] = [];
  for (const item of items) {
    await action(item).catch((error: unknown) => {
      if (error instanceof ConnectionError) throw error;
      errors.push(...(error instanceof Failures ? error.errors : [error]));
    });
  }
  if (errors.length > 0) throw errors.length === 1 ? errors[0] : new Failures(errors);
}

/** A handler for `catch` that says which file an error is about. */
export const whenDoing = (action: string, source: string | undefined) => (error: unknown) => {
  if (source === undefined || !(error instanceof StatusError)) throw error;
  const message = `error when ${action} "${source}": ${error.message}`;
  throw new StatusError({ ...error.status, message });
};

/** A handler for `catch` that turns a refusal into a plain error with a prefix. */
export const rethrowWithPrefix = (prefix: string) => (error: unknown) => {
  throw error instanceof StatusError ? new Error(prefix + error.message) : error;
};

function invalidText({ details: { kind = "", name = "", causes = [] } = {}, message }: Status) {
  const head = `The ${kind || name ? `${kind} "${name}"` : "request"} is invalid`;
  const lines = [...new Set(causes.map(({ field = "", message }) => `${field}: ${message}`))];
  if (lines.length > 1) return `${head}: \n* ${lines.join("\n* ")}`;
  if (lines.length === 1) return `${head}: ${lines[0]}`;
  return kind || name ? head : `${head}: ${message}`;
}

function lineOf(error: unknown): string {
  if (!(error instanceof StatusError)) return messageOf(error);
  const { reason } = error.status;
  return `Error from server${reason ? ` (${reason})` : ""}: ${error.message}`;
}

/** The text that kubectl prints for an error. */
export function errorText(error: unknown, locale: keyof Text): string {
  if (error instanceof ExitError) return error.message;
  if (error instanceof Failures) return error.errors.map(lineOf).join("\n");
  if (error instanceof StatusError)
    return error.status.reason === "Invalid" ? invalidText(error.status) : lineOf(error);
  if (error instanceof ConnectionError) return `Unable to connect to the server: ${error.message}`;
  return `error: ${error instanceof ExplainedError ? error.text[locale] : messageOf(error)}`;
}
