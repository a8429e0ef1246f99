import { cpSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import path from "node:path";
import { builtFile } from "@/lib/content/files/built-files";
import type { Course } from "@/lib/content/model/types";
import { locales } from "@/lib/i18n/locales";

/** Fills `folder` with the built course of `root`, `times` times over under new ids. A server takes it as RECONCILE_ROOT. */
export function multiplyCourse(root: string, folder: string, times: number): void {
  const at = (file: string) => path.join(folder, file);
  const read = <T>(file: string) => JSON.parse(readFileSync(path.join(root, file), "utf8")) as T;
  const copyAs = (from: string, to: string, id: string) =>
    writeFileSync(at(to), JSON.stringify({ ...read<object>(from), id }));
  for (const copied of ["build", "labs"])
    cpSync(path.join(root, copied), at(copied), { recursive: true });
  for (const linked of ["prisma", "node_modules", "package.json"])
    symlinkSync(path.join(root, linked), at(linked));

  for (const locale of locales) {
    const course = read<Course>(builtFile.course(locale));
    const copies = Array.from({ length: times - 1 }, (_, n) => `-copy-${n}`).flatMap((suffix) =>
      course.modules.map((module) => ({
        ...module,
        id: module.id + suffix,
        lessons: module.lessons.map((lesson) => {
          const id = lesson.id + suffix;
          copyAs(builtFile.lesson(lesson.id, locale), builtFile.lesson(id, locale), id);
          const labs = lesson.labs.map((lab) => {
            const id = lab.id + suffix;
            for (const parent of ["labs", "build/labs"])
              mkdirSync(at(`${parent}/${id}`), { recursive: true });
            writeFileSync(at(`labs/${id}/lab.ts`), "");
            copyAs(`build/labs/${lab.id}/manifest.json`, `build/labs/${id}/manifest.json`, id);
            copyAs(builtFile.labTexts(lab.id, locale), builtFile.labTexts(id, locale), id);
            return { ...lab, id };
          });
          return { ...lesson, id, labs };
        }),
      })),
    );
    const modules = [...course.modules, ...copies].map((each, n) => ({ ...each, number: n + 1 }));
    writeFileSync(at(builtFile.course(locale)), JSON.stringify({ ...course, modules }));
  }
}
