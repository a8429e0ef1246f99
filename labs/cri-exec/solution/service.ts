import type { CommandRunner, ExecSyncResponse } from "@reconcile/api";
import { execSync } from "./exec";
import { ContainerRuntime } from "./runtime";

/**
 * The runtime from the "cri" lab, extended to run commands in containers. The kubelet calls it
 * through the CRI.
 */
export class CRIService extends ContainerRuntime implements CommandRunner {
  async execSync(
    id: string,
    command: readonly string[],
    timeout: number,
  ): Promise<ExecSyncResponse> {
    return execSync(this.container(id).sandbox.oci, this.parts.clock, id, command, timeout);
  }
}
