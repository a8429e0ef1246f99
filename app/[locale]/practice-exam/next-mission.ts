import type { CourseMission } from "@/lib/content";
import type { ExamResults } from "@/lib/contract/exam";
import { difficulties } from "@/lib/contract/mission";

export type Suggestion = Pick<CourseMission, "id" | "title" | "difficulty">;

/** The first of the missions whose difficulty is closest to what the score calls for. */
export function missionAfter(
  { score, maximum }: Pick<ExamResults, "score" | "maximum">,
  missions: readonly Suggestion[],
): Suggestion | undefined {
  const share = score / maximum;
  // An index into `difficulties`. A better score calls for a harder mission.
  const wantedLevel = share >= 0.85 ? 2 : share >= 0.5 ? 1 : 0;
  const distance = ({ difficulty }: Suggestion) =>
    Math.abs(difficulties.indexOf(difficulty) - wantedLevel);
  return missions.toSorted((a, b) => distance(a) - distance(b))[0];
}
