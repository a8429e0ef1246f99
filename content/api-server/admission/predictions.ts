import { secondRound } from "@/labs/admission-chain/public/predictions";

/** Lists the webhook calls for one pod, with their times, when `mirror` may be called twice. */
export async function waitForWebhooks(): Promise<string[]> {
  const { steps, took, error } = await secondRound.outcome({ reinvocationPolicy: "IfNeeded" });
  const calls = steps.filter(({ kind }) => kind !== "plugin");
  return [
    ...calls.map(({ from, to, name }) => `${from}-${to} ms ${name}`),
    error ?? `stored after ${took} ms`,
  ];
}
