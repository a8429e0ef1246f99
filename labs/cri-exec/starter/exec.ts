import {
  RpcError,
  rpcCodeOf,
  type Clock,
  type CommandRunner,
  type ExecSyncResponse,
  type OCIRuntime,
  type Probe,
} from "@reconcile/api";

/**
 * Runs a command in a running container, and returns its output and exit code. Kills the command
 * after `timeout` ms. A `timeout` of 0 means no limit.
 */
export async function execSync(
  oci: OCIRuntime,
  clock: Clock,
  containerId: string,
  command: readonly string[],
  timeout: number,
): Promise<ExecSyncResponse> {
  throw new Error("not written yet: execSync");
}

/** The kubelet's side: runs an exec probe, and returns its result. */
export async function execProbe(
  runtime: CommandRunner,
  containerId: string,
  probe: Probe,
): Promise<"success" | "failure"> {
  throw new Error("not written yet: execProbe");
}
