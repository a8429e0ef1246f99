/** Checks a tour's run, and turns it into what the page draws and prints. */
import type { Frame } from "@/lib/contract/scene-script";
import { toText, type Text } from "@/lib/contract/text";
import type {
  RecordedTour,
  TourMoment,
  TourRecord,
  TourScript,
  TourStep,
} from "@/lib/contract/tour";
import { parsed } from "../scenes/lab-scene";
import { framesOf, scriptOf } from "../scenes/script";
import { settingSchema, stepSchema, type SceneStep } from "../schema/scene";
import { loadRecordedTour } from "./recorded";

export interface FinishedTour {
  readonly script: TourScript<Text>;
  readonly files: Readonly<Record<string, string>>;
  readonly steps: readonly {
    readonly id: string;
    readonly record: TourRecord<Text>;
    readonly failure?: TourRecord<Text> | undefined;
  }[];
}

export async function loadTour(name: string): Promise<FinishedTour> {
  return finishTour(await loadRecordedTour(name));
}

/** @throws if the run is not a valid scene, or a broken run does not stop at the step that it breaks */
export async function finishTour(recorded: RecordedTour): Promise<FinishedTour> {
  const { steps, files = {}, ...written } = recorded;
  const setting = parsed(settingSchema, written, "");
  steps.forEach(checkFailure);
  const normalSteps = steps.map((step) => stepOf(step, step.id));
  const scene = await scriptOf({ setting, steps: async () => normalSteps });
  // Each broken run adds only its last frame. Together they form an extra run of the scene.
  const failures: Frame<Text>[] = [];
  const places = Object.keys(setting.places);
  const scriptSteps = steps.map(({ id, label, failure }, index) => {
    if (!failure) return { id, label: toText(label) };
    const upToFailure = [...normalSteps.slice(0, index + 1), stepOf(failure, id)];
    failures.push(framesOf(upToFailure, places).at(-1)!);
    return { id, label: toText(label), failure: failures.length - 1 };
  });
  return {
    files,
    script: {
      scene: { ...scene, runs: [...scene.runs, { chosen: [], frames: failures }] },
      steps: scriptSteps,
    },
    steps: steps.map(({ id, failure, ...step }) => ({
      id,
      record: recordOf(step),
      failure: failure && { ...recordOf(failure), action: toText(failure.action) },
    })),
  };
}

function checkFailure({ id, failure }: TourStep): void {
  if (!failure || failure.stopsAt === id) return;
  const outcome = failure.stopsAt ? `stops at "${failure.stopsAt}"` : "reaches the end";
  throw new Error(`the run that breaks the step "${id}" ${outcome} instead`);
}

function stepOf({ say, places, send, time }: TourMoment, id: string): SceneStep {
  return parsed(stepSchema, { say, places, send, time }, `step "${id}": `);
}

function recordOf({ say, details = [], time, transcript }: TourMoment): TourRecord<Text> {
  return { say: toText(say), details: details.map(toText), time, transcript };
}
