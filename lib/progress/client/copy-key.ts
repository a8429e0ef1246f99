import { randomId } from "@/lib/browser/random-id";

/** A copy's key. It begins with the lab, so that one key range holds a lab's history. */
export function copyKey(lab: string, savedAt: number, suffix = randomId()): string {
  return `${lab}\n${String(savedAt).padStart(15, "0")}\n${suffix}`;
}
