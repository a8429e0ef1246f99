import { environment } from "@/lib/config";
import type { Course } from "@/lib/content";
import { publicUrl } from "./public-url";

/** Where "Report a problem" leads for a lesson or stage. Undefined if neither the host nor the course has an address. */
export function reportUrl(course: Course, title: string, path: string): string | undefined {
  return (environment().REPORT_URL ?? course.report)
    ?.replaceAll("{title}", encodeURIComponent(title))
    .replaceAll("{page}", encodeURIComponent(publicUrl(path) ?? path));
}
