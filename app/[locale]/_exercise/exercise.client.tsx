"use client";
import { pageItems } from "@/lib/progress/client/items/page-items";
import { Exercise, type ExerciseProps } from "@/lib/ui/exercise/exercise";
import { useSharedGrader, type ExerciseUrls } from "./grader.client";

export { Compare } from "@/lib/ui/exercise/compare";

export interface GradedExerciseProps extends Omit<ExerciseProps, "grader" | "items"> {
  readonly urls: ExerciseUrls;
}

export function GradedExercise({ urls, ...rest }: GradedExerciseProps) {
  return <Exercise {...rest} items={pageItems} grader={useSharedGrader(urls)} />;
}
