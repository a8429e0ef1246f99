import {
  difficulties,
  labOfBug,
  type Answer,
  type MarkupText,
  type Mission,
  type MissionAnswer,
  type MissionHint,
  type MissionListing,
} from "@/lib/contract/mission";
import type { PossibleCause } from "@/lib/contract/mission-diagnosis";
import { locales, type Locale } from "@/lib/i18n/locales";
import { errorAt, hasErrors, warningAt } from "../issues/issue";
import { digestKnownIds, type KnownIds } from "../model/known-ids";
import { checkMission } from "../check/mission";
import { checkPlaceholders } from "../check/placeholders";
import { checkTranslated } from "../check/untranslated";
import type { ContentFiles } from "../files/files";
import { reuseSaved } from "../files/reuse";
import { parseYaml } from "../files/yaml";
import { missionSchema, type MissionFile } from "../schema/mission";
import { idPattern } from "../schema/text";
import type { CourseManifest, Loaded, MissionParts } from "../model/types";
import { readTextFiles } from "../course/languages";
import { hasMutant } from "../course/mutants";
import {
  asUntranslated,
  causeSection,
  debriefSection,
  isHintSection,
  preventionSection,
  realOutageSection,
  readMissionText,
  type MissionText,
} from "./mission-text";
import { hashText } from "../document/outline";
import { textFileNames } from "../files/text-file";
import { readTryIt } from "./try-it";
import type { PublicFile } from "../model/assets";

export interface MissionPlace {
  readonly id: string;
  readonly lesson: string;
  readonly module: string;
  /** These three are paths from the project's root. */
  readonly lessonFolder: string;
  readonly folder: string;
  readonly file: string;
}

export type MissionFolder = Loaded<MissionParts> & {
  readonly place: MissionPlace;
  /** The files that belong in it. */
  readonly files: readonly string[];
  /** The scripts, style sheets and assets of its texts. */
  readonly bundled?: readonly PublicFile[];
  readonly order?: number | undefined;
};

type Texts = Partial<Record<Locale, MissionText>>;

/** With the prefix `cluster-`, an id has to fit where a lab's id is stored. */
const longestId = 48;

/** Every `missions/<id>/mission.yaml` in the folder of a written lesson, in the order of the lessons. */
export async function findMissions(
  files: ContentFiles,
  { modules }: CourseManifest,
): Promise<MissionPlace[]> {
  const all = (await files.list("content")).filter((file) => file.endsWith("/mission.yaml"));
  return modules.flatMap((module) =>
    module.lessons
      .filter(({ planned }) => !planned)
      .flatMap((lesson) =>
        all.flatMap((file) => {
          const [, folder = "", lessonFolder = "", id = ""] =
            /^((.+)\/missions\/([^/]+))\/mission\.yaml$/.exec(file) ?? [];
          return lessonFolder === `content/${lesson.path}`
            ? [{ id, lesson: lesson.id, module: module.id, lessonFolder, folder, file }]
            : [];
        }),
      ),
  );
}

/**
 * Reads and checks missions, and puts those of each lesson in order.
 * @param places all of the course's missions
 */
export async function readMissions(
  files: ContentFiles,
  places: readonly MissionPlace[],
  known: KnownIds,
  isWanted: (place: MissionPlace) => boolean,
): Promise<MissionFolder[]> {
  const knownDigest = digestKnownIds(known);
  const folders = await Promise.all(
    places.filter(isWanted).map(async (place): Promise<MissionFolder> => {
      const folder = await reuseSaved(
        files,
        `mission ${place.folder}`,
        (files) => readMission(files, place, known),
        JSON.stringify([place, knownDigest]),
      );
      const issue = idIssue(place, places);
      return issue ? { ...folder, ok: false, issues: [issue, ...folder.issues] } : folder;
    }),
  );
  const lessonOf = ({ place }: MissionFolder) =>
    places.findIndex(({ lesson }) => lesson === place.lesson);
  // Missions with an `order` come first. The others follow, easiest first.
  const rankOf = (one: MissionFolder) =>
    one.order ?? 1e6 + (one.ok ? difficulties.indexOf(one.value.mission.difficulty) : 0);
  return folders.sort((a, b) => lessonOf(a) - lessonOf(b) || rankOf(a) - rankOf(b));
}

export function listMissions(folders: readonly MissionFolder[]): MissionListing[] {
  return folders.flatMap((folder) => {
    if (!folder.ok) return [];
    const { id, kind, lesson, module, title, summary, minutes, difficulty } = folder.value.mission;
    const { sourceLabs, hasDiagnosis, examOnly, outage } = folder.value.mission;
    const listing = { id, kind, lesson, module, title, summary, minutes, difficulty };
    return [
      {
        ...listing,
        ...(sourceLabs && { sourceLabs }),
        ...(hasDiagnosis && { hasDiagnosis }),
        ...(examOnly && { examOnly }),
        ...(outage && { outage }),
      },
    ];
  });
}

function idIssue({ id, file }: MissionPlace, places: readonly MissionPlace[]) {
  const other = places.find((one) => one.id === id && one.file !== file);
  if (other) return errorAt("id-duplicate", file, 1, `${other.folder} has the same id`);
  if (idPattern.test(id) && id.length <= longestId) return undefined;
  const message = `the folder name is the mission's id, so it must be lower-case words joined by hyphens, at most ${longestId} characters`;
  return errorAt("field-invalid", file, 1, message);
}

async function readMission(
  files: ContentFiles,
  place: MissionPlace,
  known: KnownIds,
): Promise<MissionFolder> {
  const { file, folder } = place;
  const source = (await files.read(file)) ?? "";
  const parsed = parseYaml(missionSchema, source, { file });
  const { value: written, issues: yamlIssues, lineOf } = parsed;
  const textLocales = written?.kind === "try-it" ? [] : locales;
  const found = {
    place,
    files: [file, ...textLocales.flatMap((one) => textFileNames(folder, one))],
  };
  if (!written) return { ...found, ok: false, issues: yamlIssues };
  const issues = [
    ...yamlIssues,
    ...checkMission(written, file, lineOf),
    ...checkPlaceholders(file, source),
  ];
  for (const { index } of source.matchAll(/\bfrom: *0\d/g)) {
    const message =
      "a range gives numbers without leading zeros. To keep them, list the values: [08, 09, 10]";
    issues.push(
      warningAt("field-invalid", file, source.slice(0, index).split("\n").length, message),
    );
  }
  issues.push(...(await checkTranslated(files, file, written)));

  for (const [i, { bug }] of [written, ...written.causes].entries()) {
    if (!bug) continue;
    // The course need not list the lab: the cluster runs its reference anyway.
    const hasLab = (await files.read(`labs/${labOfBug(bug)}/lab.ts`)) !== null;
    if (hasLab && (await hasMutant(files, bug))) continue;
    const line = lineOf(i === 0 ? ["bug"] : ["causes", i - 1, "bug"]);
    issues.push(errorAt("reference-unknown", file, line, `the course has no mutant ${bug}`));
  }

  const texts: Texts = {};
  const bundled: PublicFile[] = [];

  if (written.kind === "mission") {
    const missing = (text: string) => errorAt("file-missing", file, 1, `the mission needs ${text}`);
    const textFiles = await readTextFiles(files, folder, missing);
    issues.push(...textFiles.issues);
    for (const each of textFiles.written) {
      const read = await readMissionText(files, each, written, known);
      found.files.push(...(read.inputs ?? []));
      bundled.push(...(read.published ?? []));
      issues.push(...read.issues, ...checkPlaceholders(each.file, each.source));
      texts[each.locale] = read.text;
    }
    const original = textFiles.written[0]?.locale;
    const text = original && texts[original];
    for (const locale of locales)
      if (text) texts[locale] ??= asUntranslated(text, original, locale);
    const [en, zh] = [texts.en, texts.zh].map((each) => each && hintIds(each).join(", "));
    const chinese = textFiles.written.find(({ locale }) => locale === "zh");
    if (chinese && en && zh && en !== zh) {
      const message = `the hints must match those in the English text: ${en}`;
      issues.push(errorAt("translation-order", chinese.file, 1, message));
    }
  }

  const tryIt = written.kind === "try-it" ? await readTryIt(files, place) : undefined;
  // A text that replaces a built-in lesson may change or drop its try-it.
  if (!known.inherited?.has(file)) issues.push(...(tryIt?.issues ?? []));
  if (hasErrors(issues)) return { ...found, ok: false, issues };

  const value = toParts(
    { ...written, solution: tryIt?.solution ?? written.solution },
    place,
    texts,
  );
  return { ...found, ok: true, value, issues, bundled, order: written.order };
}

const hintIds = ({ sections }: MissionText) => [...sections.keys()].filter(isHintSection);

const anyOf = (patterns: string | readonly string[]): string => [patterns].flat().join("|");

function possibleCausesOf(
  causes: MissionFile["causes"],
  decoys: MissionFile["decoys"] = [],
): PossibleCause[] {
  return [
    ...causes.flatMap(({ id, label, evidence, sharedEvidence }) => {
      if (!label || !evidence) return [];
      const shared = sharedEvidence && { sharedEvidence: anyOf(sharedEvidence) };
      return [{ id, label, evidence: anyOf(evidence), ...shared }];
    }),
    // No cause's id has a colon.
    ...decoys.map((label, i) => ({ id: `decoy:${i + 1}`, label })),
  ];
}

function toParts(
  { examOnly, ...written }: Omit<MissionFile, "solution"> & Pick<Answer, "solution">,
  { id, lesson, module }: MissionPlace,
  { en, zh }: Texts,
): MissionParts {
  const section = (name: string): MarkupText => ({
    en: en?.sections.get(name)?.body ?? [],
    zh: zh?.sections.get(name)?.body ?? [],
  });

  // These three lines strip the listing's fields and the answers, and leave what the cluster needs to run the
  // mission.
  const { title, summary = title, minutes, difficulty, order: _, prevention, ...rest } = written;
  const { solution, wrongFixes, rightFixes, why, expectedErrors, patience, ...setting } = rest;
  const { causes, decoys, outage, ...situation } = setting;

  const playable = {
    ...situation,
    causes: causes.map(
      ({
        solution: _solution,
        wrongFixes: _wrongFixes,
        rightFixes: _rightFixes,
        why: _why,
        prevention: _prevention,
        label: _label,
        evidence: _evidence,
        sharedEvidence: _sharedEvidence,
        ...cause
      }) => cause,
    ),
  };

  const labs = [situation, ...causes].flatMap(({ bug }) => (bug ? labOfBug(bug) : []));
  // They have no effect on the cluster, so they are not part of the version.
  const possibleCauses = possibleCausesOf(causes, decoys);
  const mission: Mission = {
    id,
    lesson,
    module,
    title,
    summary,
    minutes,
    difficulty,
    ...(outage && { outage }),
    ...(labs.length > 0 && { sourceLabs: [...new Set(labs)].sort() }),
    ...(possibleCauses.length > 0 && { hasDiagnosis: true, possibleCauses }),
    ...(examOnly && { examOnly }),
    ...playable,
    version: hashText(JSON.stringify(playable)),
    story: { en: en?.story ?? [], zh: zh?.story ?? [] },
  };

  const hints = (en ? hintIds(en) : []).map((name): MissionHint => ({
    title: { en: en?.sections.get(name)?.title ?? "", zh: zh?.sections.get(name)?.title ?? "" },
    body: section(name),
  }));

  const answer: MissionAnswer = {
    solution,
    wrongFixes,
    rightFixes,
    why,
    expectedErrors,
    patience,
    debrief: section(debriefSection),
    prevention: prevention && {
      ...prevention,
      text: section(preventionSection),
      realOutage: section(realOutageSection),
    },
    causes: Object.fromEntries(
      causes.map(({ id, solution, wrongFixes, rightFixes, why, prevention }) => [
        id,
        { solution, wrongFixes, rightFixes, why, prevention, debrief: section(causeSection(id)) },
      ]),
    ),
  };
  return { mission, hints, answer };
}
