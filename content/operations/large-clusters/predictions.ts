import { recover } from "@/labs/large-cluster/public/predictions";

/** Restarts the API server under each retry policy, and lists how long the agents take to recover, fastest first. */
export function recoveryTimes(): string[] {
  return (["fixed", "exponential", "jittered"] as const)
    .map((retry) => {
      const { recoveredAt = Infinity } = recover({ incident: "restart", retry, bookmarks: "on" });
      return { retry, recoveredAt };
    })
    .sort((a, b) => a.recoveredAt - b.recoveredAt)
    .map(({ retry, recoveredAt }) => `${retry} ${recoveredAt} s`);
}
