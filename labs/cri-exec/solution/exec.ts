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
 * Runs a command and returns its result, whatever the exit code. Throws if it times out
 * (containerd, internal/cri/server, ExecSync).
 */
export async function execSync(
  oci: OCIRuntime,
  clock: Clock,
  containerId: string,
  command: readonly string[],
  timeout: number,
): Promise<ExecSyncResponse> {
  const process = await oci.exec(containerId, command);
  const tooLate = () => clock.sleep(timeout).then(() => undefined);
  const exitCode = await (timeout > 0 ? Promise.race([process.wait(), tooLate()]) : process.wait());
  if (exitCode === undefined) {
    await process.kill();
    throw new RpcError("DEADLINE_EXCEEDED", `"${command.join(" ")}" took more than ${timeout} ms`);
  }
  return { stdout: process.stdout, stderr: process.stderr, exitCode };
}

/**
 * Runs an exec probe. An exit code or a timeout describes the program's health. Other errors do
 * not, so they are rethrown, and the kubelet keeps the previous result (pkg/probe/exec,
 * pkg/kubelet/prober).
 */
export async function execProbe(
  runtime: CommandRunner,
  containerId: string,
  { exec, timeoutSeconds = 1 }: Probe,
): Promise<"success" | "failure"> {
  try {
    const { exitCode } = await runtime.execSync(
      containerId,
      exec?.command ?? [],
      timeoutSeconds * 1_000,
    );
    return exitCode === 0 ? "success" : "failure";
  } catch (error) {
    if (rpcCodeOf(error) === "DEADLINE_EXCEEDED") return "failure";
    throw error;
  }
}
