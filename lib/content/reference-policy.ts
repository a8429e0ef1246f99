import { environment } from "@/lib/config";
import type { ReferencePolicy } from "@/lib/config/references";
import type { Course } from "./model/types";

/** The policy on reference solutions is the host's setting, or else the course's choice. */
export function chooseReferencePolicy(course: Course): ReferencePolicy {
  return environment().REFERENCES ?? course.references ?? "always";
}
