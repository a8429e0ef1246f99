import { causeLine } from "../../contract/causes";
import type { Failure } from "../../contract/report";
import { describe } from "./print";
import { studentFrames, type Sources } from "./stack";

/** These limits keep a failure within the size that the host accepts. */
const limits = { causes: 5, causeLength: 400 };

/** A thrown value and then its causes, including an AggregateError's errors. Never throws. */
export function withCauses(thrown: unknown): unknown[] {
  const found = new Set([thrown]);
  try {
    for (const error of found) {
      if (!(error instanceof Error)) continue;
      const causes = [error.cause];
      if (error instanceof AggregateError)
        for (let i = 0; i < limits.causes; i++) causes.push(error.errors[i]);
      if (error.name === "SuppressedError")
        causes.push(Reflect.get(error, "error"), Reflect.get(error, "suppressed"));
      for (const cause of causes)
        if (cause !== undefined && found.size <= limits.causes) found.add(cause);
    }
  } catch {
    // A getter or a proxy threw. The causes before it are still worth showing.
  }
  return [...found];
}

/** An exception as a failure shows it: with its causes, and its place in the student's files. */
export function exceptionOf(
  thrown: unknown,
  sources: Sources,
): Pick<Failure, "at" | "frames"> & { readonly thrown: string } {
  const errors = withCauses(thrown);
  const stacks = errors.map((error) => studentFrames(error, sources));
  const lines = errors.map((error, i) =>
    i === 0
      ? describe(error)
      : causeLine(describe(error).slice(0, limits.causeLength), stacks[i]?.[0]),
  );
  const frames = stacks.find((stack) => stack.length > 0);
  return { thrown: lines.join(""), ...(frames?.[0] && { at: frames[0], frames }) };
}
