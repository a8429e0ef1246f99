import { processState } from "@/lib/config/process-state";

/** Whether pages follow an author's edits: under `next dev`, or in the preview of a course. */
export function isAuthoring(): boolean {
  return process.env.NODE_ENV === "development" || processState.preview !== undefined;
}
