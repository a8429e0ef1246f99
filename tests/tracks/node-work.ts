/** The work of a student who has done only the stages of the track on the node. */
import path from "node:path";
import { labSources } from "@/lib/lab-folder/sources";
import { readManifest, root } from "@/scripts/shared/built-labs";
import type { TrackLab } from "@/tests/first-track/track";
import { deriveSolution } from "./derive-solution";
import { course, listLabSteps, listPassedStages, readWrittenFiles } from "./steps";

export const nodeTrack = course.tracks.find(({ id }) => id === "node")!;

/** A lab's last step includes the stages of its earlier ones. */
const lastSteps = new Map(listLabSteps(nodeTrack.steps).map((step) => [step.lab, step]));

export const nodeLabs: readonly TrackLab[] = [...lastSteps].map(([id, step]) => {
  const manifest = readManifest(id)!;
  const sources = labSources(path.join(root, "labs", id), manifest);
  const { files } = deriveSolution(manifest, sources.solution, step.stages);
  const written = { ...files, ...readWrittenFiles(step) };
  return { id, manifest, sources, stages: step.stages, passed: listPassedStages(step), written };
});
