/** A repair scene begins where it parts from the failure above it. */
import { isDeepStrictEqual } from "node:util";
import type { Frame, SceneScript } from "@/lib/contract/scene-script";
import type { Text } from "@/lib/contract/text";

type Script = SceneScript<Text>;

/** Lets the run that plays by itself begin at the last frame that it shares with the earlier scene's. */
export function startAfter(earlier: Script | undefined, script: Script): Script {
  const [run, ...otherRuns] = script.runs;
  const seen = earlier?.runs[0]?.frames;
  if (!run || !seen) return script;

  const start = findFirstNew(seen, run.frames) - 1;
  return start > 0 ? { ...script, runs: [{ ...run, start }, ...otherRuns] } : script;
}

/**
 * Returns -1 if no frame is new. A place that differs from the first frame on shows the design,
 * such as an added route. It is in every frame, so it makes none of them new.
 */
function findFirstNew(seen: readonly Frame<Text>[], frames: readonly Frame<Text>[]): number {
  const isSameAtFirst = (id: string): boolean =>
    isDeepStrictEqual(seen[0]?.places[id], frames[0]?.places[id]);
  const storyOf = (frame: Frame<Text> | undefined): unknown =>
    frame && { ...frame, places: Object.entries(frame.places).filter(([id]) => isSameAtFirst(id)) };

  return frames.findIndex((frame, step) => !isDeepStrictEqual(storyOf(frame), storyOf(seen[step])));
}
