import { createTwoFilesPatch } from "diff";
import { merge } from "node-diff3";
import { builtInLabs, builtInLessons } from "@/lib/content/schema/built-in";
import { formatIssue, hasErrors } from "@/lib/content/issues/issue";
import { didYouMean } from "@/lib/content/issues/suggest";
import { manifestFile, parseManifest } from "@/lib/content/course/manifest";
import { locales } from "@/lib/i18n/locales";
import { textIn, type Tree } from "../../shared/course/mirror";
import {
  overrideCommand,
  overrideState,
  replaceableFiles,
  type Replaceable,
} from "../../shared/course/overrides";
import { remixOf } from "../../shared/course/remix";
import { CourseError } from "../../shared/course/course-entry";
import { alignStamps } from "../../shared/stamp-merge";

export type Action = "copy" | "diff" | "merge" | "accept";

export interface Request {
  readonly action: Action;
  /** A lesson or lab. Without it, every file that the course replaces. */
  readonly id?: string | undefined;
  /** Files of that lesson or lab. The extension and the language may be omitted. */
  readonly names?: readonly string[];
}

export interface OverridePlan {
  /** The files to write into the course's folder. */
  readonly writes: Tree;
  readonly lines: string[];
  /** A merge needs the author's help. */
  failed: boolean;
}

/**
 * Works out what `npm run override` writes and prints.
 * @throws CourseError
 */
export function planOverride(platform: Tree, course: Tree, request: Request): OverridePlan {
  const outcome: OverridePlan = { writes: new Map(), lines: [], failed: false };
  const write = (file: string, text: string) => outcome.writes.set(file, Buffer.from(text));
  for (const override of selectFiles(platform, course, request)) {
    const { file, record } = override;
    const original = textIn(platform, override.original);
    const courseText = textIn(course, file);
    const recorded = textIn(course, record);
    const state = overrideState(platform, course, override);
    const say = (text: string) => outcome.lines.push(`${file}: ${text}`);

    if (!course.has(file)) {
      write(file, original);
      write(record, original);
      say("copied from the built-in course. Edit it, or delete it to get the original back.");
    } else if (request.action === "copy") {
      say(`you have replaced this file. ${stateNotes[state]}`);
    } else if (request.action === "accept") {
      write(record, original);
      say("the current original is recorded. Your file is unchanged.");
    } else if (state === "current") {
      say(stateNotes.current);
    } else if (state === "unrecorded") {
      say(stateNotes.unrecorded);
      if (request.action === "merge") outcome.failed = true;
      else
        outcome.lines.push(createTwoFilesPatch("the original", "your file", original, courseText));
    } else if (request.action === "diff") {
      say(stateNotes.outdated);
      outcome.lines.push(
        createTwoFilesPatch("the original that you copied", "the original now", recorded, original),
      );
    } else {
      const versions = alignStamps([courseText, recorded, original]);
      const { conflict, result } = merge(...versions, { stringSeparator: "\n" });
      if (conflict) {
        outcome.failed = true;
        say(
          `not merged, because you edited the same lines. See the change with \`${overrideCommand(override)} --diff\`, edit your file, then use --accept.`,
        );
        continue;
      }
      write(file, result.join("\n"));
      write(record, original);
      say("now has the changes to the original.");
    }
  }
  if (outcome.lines.length === 0) outcome.lines.push("This course replaces no built-in file.");
  return outcome;
}

const stateNotes = {
  current: "The original has not changed since.",
  outdated: "The original has changed since.",
  unrecorded: "Its original is not recorded, so changes to it go unnoticed. Use --accept.",
};

function selectFiles(
  platform: Tree,
  course: Tree,
  { action, id, names = [] }: Request,
): Replaceable[] {
  const { issues } = parseManifest(textIn(course, manifestFile));
  if (hasErrors(issues)) throw new CourseError(issues.map(formatIssue).join("\n"));
  const remix = remixOf(platform, course);
  const all = replaceableFiles(platform, course, remix?.lessons ?? []);
  const isReplaced = ({ file }: Replaceable) => course.has(file);
  if (id === undefined) return all.filter(isReplaced);

  const files = all.filter((each) => each.id === id);
  const isLesson = files.some(({ original }) => original.startsWith("content/"));
  const wantsLab = names.some((name) => /^(instructions|hints)/.test(name));
  const labs = builtInLessons.get(id)?.labs ?? [];
  if (wantsLab && labs.length > 0 && !builtInLabs.has(id)) {
    throw new CourseError(
      `"${id}" is a lesson, which has no instructions or hints. Name its lab: ${labs.join(" or ")}.`,
    );
  }
  if (builtInLessons.has(id) && !isLesson && !wantsLab && (action === "copy" || !files[0])) {
    throw new CourseError(
      `Your course does not use the built-in lesson "${id}". List it in ${manifestFile} first.`,
    );
  }
  if (files.length === 0) {
    throw new CourseError(
      `There is no built-in lesson or lab "${id}"${didYouMean(id, [...builtInLessons.keys(), ...builtInLabs]) || "."}`,
    );
  }

  const languages = remix?.manifest.languages ?? locales;
  const findFiles = (name: string) => {
    const language = locales.find((each) => name.split(/[/.]/).includes(each));
    if (action === "copy" && language && !languages.includes(language)) {
      throw new CourseError(
        `"${language}" is not one of your course's languages, so nobody would see that file.`,
      );
    }
    const forms = [name, `${name}x`, `${name}.mdx`, `${name}.yaml`, `${name}.ts`];
    forms.push(...languages.map((language) => `${name}/${language}.mdx`));
    const found = files.filter((each) => forms.includes(each.name));
    if (found.length > 0) return found;
    const choices = files.map((each) => each.name).filter((each) => !each.startsWith("missions/"));
    throw new CourseError(`"${id}" has no file "${name}". It has ${choices.join(", ")}.`);
  };
  if (action === "copy")
    return (names.length > 0 ? names : isLesson ? languages : ["instructions"]).flatMap(findFiles);
  const replaced = (names.length > 0 ? names.flatMap(findFiles) : files).filter(isReplaced);
  if (replaced.length > 0) return replaced;
  throw new CourseError(
    `Your course has no such file of "${id}". To copy the original, run this without --${action}.`,
  );
}
