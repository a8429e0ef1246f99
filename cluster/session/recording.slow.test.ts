/** Release 1.1.0 made these recordings and printed their output. Never record them again. */
import { expect, it } from "vitest";
import released from "@/cluster/missions/recordings/v1.1-output.json";
import type { Recording } from "@/lib/contract/recording";
import { drain } from "@/lib/sim/testing/drain";
import { readClusterBundle } from "@/scripts/shared/cluster/built";
import { RecordedSession } from "./recording";

const stage = { kit: readClusterBundle(), drain, nodes: 2, causes: false } as const;

it.each(Object.entries(released))("keeps pods' names and the output after %s", async (_, run) => {
  const recording = run.recording as Recording;
  const resumed = new RecordedSession(stage, recording, {});
  await resumed.repeat(recording);
  const printed = resumed.session.takeOutput().filter(({ kind }) => kind !== "command");
  expect(printed.map(({ text }) => text).join("")).toBe(run.output.join("\n"));
  expect(resumed.recording.behaviorVersion).toBe(1);
});
