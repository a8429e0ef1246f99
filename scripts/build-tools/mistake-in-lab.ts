import { NotUtf8Error } from "@/lib/contract/utf8";
import { LabError } from "@/lib/grader/publish/lab-error";

/** Whether the message names the place in a lab's files, and so needs no stack trace. esbuild's errors do too. */
export function isMistakeInLab(error: unknown): error is Error {
  return (
    error instanceof LabError ||
    error instanceof NotUtf8Error ||
    (error instanceof Error && "errors" in error)
  );
}

/** Fails a build step with such a message alone. Node would print the step's minified source above it. */
export function failStep(error: unknown): void {
  console.error(isMistakeInLab(error) ? error.message : error);
  process.exitCode = 1;
}
