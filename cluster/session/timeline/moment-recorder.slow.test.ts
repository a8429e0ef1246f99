import { expect, it } from "vitest";
import { drain } from "@/lib/sim/testing/drain";
import { readClusterBundle } from "@/scripts/shared/cluster/built";
import { Playback } from "../worker/playback";
import { RecordedSession } from "../recording";
import { commandMarks } from "./marks";
import { MomentRecorder } from "./moment-recorder";
import { extendHistory, noPast, outputAt, recordingUntil } from "./history";

const stage = { kit: readClusterBundle(), drain, nodes: 1 };
const opening = { seed: 5, locale: "en", lineup: { own: [], mistakes: [] } } as const;

it("notes the moment before a command, which a replay without a timeline reaches exactly", async () => {
  const live = new RecordedSession(stage, opening, {});
  const { session } = live;
  const recorder = new MomentRecorder(live);
  const observe = (): boolean => (recorder.observe(), true);
  await session.tick(0, observe);
  let before = { events: 0, objects: new Map<string, string>() };
  for (const line of ["kubectl run web --image=web; sleep 3", "kubectl delete pod web"]) {
    await session.live.sim.run({ until: session.live.sim.now });
    before = { events: session.live.sim.events, objects: session.live.stored.dump() };
    recorder.mark();
    await live.apply({ type: "run", lines: [line], isFast: true });
    await session.tick(1_000, observe);
  }
  const past = extendHistory(noPast, recorder.takeNews());
  const moment = commandMarks(past)[1]!.before!;
  expect([moment.pods, past.moments.at(-1)?.pods]).toEqual([
    { good: 1, bad: 0 },
    { good: 0, bad: 0 },
  ]);
  expect(outputAt(past, moment).at(-1)?.text).toMatch(/^Warning: .*\npod\/web created\n$/);

  const branch = new RecordedSession(stage, opening, {});
  const playback = new Playback(branch, recordingUntil(past, moment)!);
  while (!playback.isDone) await playback.step();
  const { sim, stored } = branch.session.live;
  expect({ events: sim.events, objects: stored.dump() }).toEqual(before);
});
