import { rmSync } from "node:fs";
import path from "node:path";
import { writeFileAtomic } from "@/lib/files";
import type { Locale } from "@/lib/i18n/locales";
import { root } from "@/scripts/launcher/root.mjs";
import { readTree } from "@/scripts/shared/course/mirror";
import { inLanguages } from "@/scripts/shared/templates/one-language";

const lab = "labs/bank-account";

/** Replaces a new course's sample lab with the same lab in the full form, which has a tests.ts. */
export function writeSuiteLab(course: string, locale: Locale): void {
  const files = readTree(path.join(root, "tests/helpers"), [lab]);
  const texts = Object.fromEntries([...files].map(([file, bytes]) => [file, String(bytes)]));

  rmSync(path.join(course, lab), { recursive: true });
  for (const [file, text] of Object.entries(inLanguages(texts, [locale]))) {
    writeFileAtomic(path.join(course, file), text);
  }
}
