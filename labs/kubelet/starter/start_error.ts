import type { Container, Pod } from "@reconcile/api";

/**
 * The reason that a container could not be started. `reason` and `message` appear in the
 * container's waiting status. Given.
 */
export class StartError extends Error {
  /** For example `CrashLoopBackOff`, `ErrImagePull` or `ImagePullBackOff`. */
  readonly reason: string;

  constructor(reason: string, message: string) {
    super(message);
    this.name = "StartError";
    this.reason = reason;
  }
}

export function isStartError(error: unknown): error is StartError {
  return error instanceof StartError;
}

/** @param delay in ms */
export function crashLoopError({ metadata }: Pod, { name }: Container, delay: number): StartError {
  const [minutes, seconds] = [Math.floor(delay / 60_000), (delay % 60_000) / 1_000];
  const time = minutes > 0 ? `${minutes}m${seconds}s` : `${seconds}s`;
  const pod = `${metadata?.name}_${metadata?.namespace}(${metadata?.uid})`;
  return new StartError(
    "CrashLoopBackOff",
    `back-off ${time} restarting failed container=${name} pod=${pod}`,
  );
}
