import type { Stop } from "@/lib/contract/report";

/**
 * Groups the reasons why a run ended early. Each kind has its own icon and label, so that students
 * don't mistake a fault of the platform ("ours") for their own.
 */
export type StopKind = "compile" | "run" | "time" | "limit" | "ours" | "busy" | "stopped";

const kinds: Record<Stop["code"], StopKind> = {
  "compile-error": "compile",
  "load-error": "run",
  "too-slow": "time",
  timeout: "time",
  "out-of-memory": "limit",
  "too-much-output": "limit",
  tampered: "run",
  cancelled: "stopped",
  busy: "busy",
  outdated: "ours",
  withdrawn: "stopped",
  infrastructure: "ours",
};

export function stopKind(code: Stop["code"]): StopKind {
  return kinds[code];
}
