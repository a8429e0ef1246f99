"use client";
import { pageItems } from "@/lib/progress/client/items/page-items";
import { Compare as CompareView, type CompareProps } from "@/lib/ui/exercise/compare";
import { Exercise, type ExerciseProps } from "@/lib/ui/exercise/exercise";
import { useSharedGrader, type ExerciseUrls } from "./grader.client";

export function Compare(props: Omit<CompareProps, "items">) {
  return <CompareView {...props} items={pageItems} />;
}

export interface GradedExerciseProps extends Omit<ExerciseProps, "grader" | "items"> {
  readonly urls: ExerciseUrls;
}

export function GradedExercise({ urls, ...rest }: GradedExerciseProps) {
  return <Exercise {...rest} items={pageItems} grader={useSharedGrader(urls)} />;
}
