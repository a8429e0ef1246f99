import type { TraceEvent } from "@/lib/sim";
import type { TraceLens } from "@/lib/ui/trace-viewer/lens";
import { DayPicture } from "./day-picture";
import { gpusOf, Picture } from "./picture";

/** Whether a GPU has two holders. */
function isMistake({ kind, detail }: TraceEvent): boolean {
  return kind === "state" && gpusOf(detail).some(({ holders }) => holders.length > 1);
}

const lens: TraceLens = {
  isMistake,
  Picture,
  inlinePicture: true,
  pictureAtEnd: true,
  ScorePicture: DayPicture,
  translations: {
    zh: {
      scheduler: "调度器",
      allocator: "分配器",
      gpus: "GPU",
      pending: "等待中的 Pod",
      jobs: "作业",
    },
  },
};
export default lens;
