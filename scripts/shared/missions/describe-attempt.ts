import type { Player } from "@/cluster/session/player";

/** The end of the transcript, and the attempt's status. */
export function describeAttempt(player: Player): string {
  const lines = [...player.transcript.split("\n").slice(-30), ...player.status().split("\n")];
  return lines.map((line) => `\n      ${line}`).join("");
}
