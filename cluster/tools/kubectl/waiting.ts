import { isNotFound, type KubernetesObject } from "@reconcile/api";
import type { Invocation } from "./command";
import { duration } from "@/cluster/basics/duration";
import type { Target } from "./targets";

/** Checks until `isDone` holds or `--timeout` runs out. */
export async function poll(
  call: Invocation,
  isDone: () => Promise<boolean>,
  { period = 500, timeout = "0", subject = "" } = {},
): Promise<void> {
  const deadline = call.now() + (duration(call.flag("timeout") ?? timeout) || Infinity);
  while (!(await isDone())) {
    if (call.now() >= deadline)
      throw new Error(`timed out waiting for the condition${subject && ` on ${subject}`}`);
    await call.sleep(period);
  }
}

/** The object as it is now, if it exists. */
export async function getCurrentObject(
  { api }: Invocation,
  { path }: Pick<Target, "path">,
): Promise<KubernetesObject | undefined> {
  try {
    return await api.json("GET", path);
  } catch (error) {
    if (isNotFound(error)) return undefined;
    throw error;
  }
}

export const untilGone = (call: Invocation, target: Target) =>
  poll(
    call,
    async () =>
      (await getCurrentObject(call, target))?.metadata?.uid !== target.object.metadata?.uid,
  );
