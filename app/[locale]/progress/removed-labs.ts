import { breakItId } from "@/lib/contract/break-it";

/** Whether a draft's id is neither one of the course's labs nor an exercise "Break it" of one. */
export function isRemovedLab(id: string, labs: readonly string[]): boolean {
  return !labs.some((lab) => id === lab || id.startsWith(breakItId(lab)));
}
