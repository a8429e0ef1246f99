import type {
  CycleState,
  Diagnosis,
  Pod,
  PostFilterPlugin,
  PostFilterReturn,
} from "@reconcile/api";
import { blame } from "./blame";
import { isRejected, isSuccess, newStatus } from "./status";

/**
 * Runs the PostFilter plugins until one makes room for the pod (RunPostFilterPlugins in
 * framework/runtime/framework.go).
 */
export async function runPostFilterPlugins(
  plugins: readonly PostFilterPlugin[],
  state: CycleState,
  pod: Pod,
  diagnosis: Diagnosis,
): Promise<PostFilterReturn> {
  const reasons: string[] = [];
  let rejector: string | undefined;
  let nominating: PostFilterReturn["nominatingInfo"];
  for (const plugin of plugins) {
    const { status, nominatingInfo } = await plugin.postFilter(state, pod, diagnosis);
    const said = nominatingInfo === undefined ? {} : { nominatingInfo };
    if (isSuccess(status)) return { status, ...said };
    if (status.code === "UnschedulableAndUnresolvable")
      return { status: blame(plugin, "PostFilter", status), ...said };
    if (!isRejected(status)) return { status: blame(plugin, "PostFilter", status) };
    // A plugin can change the nomination even if it found no room. The mode "noop" leaves it
    // unchanged.
    if (nominatingInfo?.nominatingMode === "override") nominating = nominatingInfo;
    reasons.push(...status.reasons);
    rejector ??= plugin.name;
  }
  const status = {
    ...newStatus("Unschedulable", ...reasons),
    ...(rejector === undefined ? {} : { plugin: rejector }),
  };
  return nominating === undefined ? { status } : { status, nominatingInfo: nominating };
}
