import type { ContainerStateTerminated } from "@reconcile/api";
import type { Cause, Clues, Diagnosis } from "./diagnosis";
import { messagesOf, quote, timeOf } from "./events";
import { execErrors, recognize, shellErrors, startErrors } from "./patterns";

const exitCodes: Readonly<Record<number, Cause>> = {
  0: "app.finished",
  126: "command.notExecutable",
  127: "command.notFound",
  137: "app.killed",
  143: "app.killed",
};

/**
 * Stage 2. Explains why a container that was started has exited or isn't ready. Returns undefined
 * if there is no sign of a problem.
 */
export function diagnoseExit(clues: Clues): Diagnosis | undefined {
  const { state, lastState, ready } = clues.status;
  if (state?.terminated?.exitCode === 0 && !clues.longRunning) return undefined;
  const exit = state?.terminated ?? lastState?.terminated;
  if (exit?.reason === "OOMKilled") return { cause: "app.outOfMemory", evidence: describe(exit) };
  const killed = exit && killedByKubelet(exit, clues);
  if (killed) return killed;
  if (ready) return undefined;

  const probe = messagesOf(clues.events, "Unhealthy").find((text) => text.startsWith("Readiness"));
  if (state?.running && probe) return { cause: "app.readiness", evidence: probe };
  return exit && diagnoseCode(exit, clues.log);
}

function killedByKubelet(
  exit: ContainerStateTerminated,
  { status, events }: Clues,
): Diagnosis | undefined {
  // An event from before this run explains an earlier exit.
  const start = exit.startedAt ? Date.parse(exit.startedAt) : 0;
  const recent = events.filter((event) => timeOf(event) >= start);
  const [hook] = messagesOf(recent, "FailedPostStartHook");
  if (hook !== undefined) return { cause: "app.hook", evidence: hook };
  const kill = messagesOf(recent, "Killing").find((text) =>
    text.startsWith(`Container ${status.name} failed`),
  );
  return kill === undefined ? undefined : { cause: "app.liveness", evidence: kill };
}

function diagnoseCode(exit: ContainerStateTerminated, log: string): Diagnosis {
  if (exit.reason && exit.reason !== "Error" && exit.reason !== "Completed")
    return recognize(startErrors, quote(exit)) ?? { cause: "unknown", evidence: quote(exit) };

  const lastLine = (exit.message || log).trim().split("\n").at(-1) ?? "";
  // A program can print "not found" too, so only trust it along with a shell's exit code.
  const fromShell = exit.exitCode === 126 || exit.exitCode === 127;
  return (
    recognize(fromShell ? [...execErrors, ...shellErrors] : execErrors, lastLine) ?? {
      cause: exitCodes[exit.exitCode] ?? "app.error",
      evidence: quote({ reason: describe(exit), message: lastLine }),
    }
  );
}

function describe({ reason = "Terminated", exitCode }: ContainerStateTerminated): string {
  return `${reason} (exit code ${exitCode})`;
}
