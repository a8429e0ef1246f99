/**
 * Reads and writes a syllabus as YAML, in the instructor's browser. Its steps are written like a
 * track's. The planner imports this file on demand, because the parser is large.
 */
import { isMap, isSeq, stringify } from "yaml";
import { closestId } from "@/lib/content/issues/suggest";
import { decodeUtf8 } from "@/lib/contract/utf8";
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/class-syllabus";
import { parseTyped, textCutAtComma, typedText } from "@/lib/yaml/document";
import { type Fault, mistypedField } from "@/lib/yaml/faults";
import { plainValue } from "@/lib/yaml/values";
import { labPartItem, parseItem, parseLabPart, stageItem } from "@/lib/classes/model/item";
import { maxWeeks } from "./draft";
import type { PlanItem } from "./plan-items";
import {
  type MissingItem,
  type PlanSyllabus,
  planSyllabus,
  type Syllabus,
  type SyllabusStep,
} from "./syllabus";

const maxKilobytes = 100;
const maxPoints = 1000;
/** A file with more unknown ids than this is for another course, and comparing them all is slow. */
const maxSuggestions = 20;
const kinds = ["lesson", "lab", "mission", "break-it"];

/** A problem with the file. Its message is in the instructor's language. */
export class SyllabusError extends Error {}

/** A field without a value, or one that is left out. */
const isEmpty = (node: unknown): boolean => !node || typedText(node) === "";

/**
 * @param suggested the kinds of steps that error messages name
 * @throws SyllabusError for the first problem in the text
 */
export function parseSyllabus(source: string, locale: Locale, suggested = kinds): Syllabus {
  const t = messages[locale].errors;
  const { document, errors, doubts, lineOf } = parseTyped(source);
  const remedies: Partial<Record<Fault, string>> = messages[locale].yaml;
  const errorAt = (node: unknown, problem: string) =>
    new SyllabusError(t.atLine(lineOf(node), problem));
  const error = errors[0] ?? doubts.find(({ isError }) => isError);
  if (error) throw new SyllabusError(t.atLine(error.line, remedies[error.fault] ?? t.syntax));

  /** The remedy, if this text is a field with the wrong colon or indentation. */
  function mistyped(node: unknown): string | undefined {
    const fault = mistypedField(typedText(node) ?? "");
    return fault && remedies[fault];
  }

  function fieldsOf(node: unknown, names: readonly string[], problem: string) {
    if (!isMap(node)) throw errorAt(node, mistyped(node) ?? problem);
    const fields = new Map<string, unknown>();
    for (const { key, value } of node.items) {
      const name = typedText(key) ?? "";
      if (!names.includes(name)) {
        const whole = textCutAtComma(node, name)?.slice(0, 200);
        const known = names.filter((each) => !kinds.includes(each) || suggested.includes(each));
        const unknown = whole ? t.comma(whole) : t.unknownField(name.slice(0, 40), known);
        throw errorAt(key, mistyped(key) ?? unknown);
      }
      fields.set(name, value);
    }
    return fields;
  }

  function listOf(node: unknown, problem: string): readonly unknown[] {
    if (!isSeq(node) || node.items.length === 0) throw errorAt(node, problem);
    return node.items;
  }

  function textOf(node: unknown, pattern: RegExp, problem: string): string {
    const text = typedText(node);
    if (text === undefined || !pattern.test(text)) throw errorAt(node, problem);
    return text;
  }

  function isTrue(node: unknown, problem: string): boolean {
    const value = plainValue(node);
    if (typeof value !== "boolean") throw errorAt(node, problem);
    return value;
  }

  function pointsOf(node: unknown): number {
    const value = plainValue(node);
    if (typeof value !== "number" || !Number.isInteger(value) || value < 0 || value > maxPoints)
      throw errorAt(node, t.points(maxPoints));
    return value;
  }

  const idOf = (node: unknown) => textOf(node, /^[^\s:]{1,100}$/, t.id);
  const firstLines = new Map<string, number>();

  function stepsOf(node: unknown): SyllabusStep[] {
    const fields = fieldsOf(node, [...kinds, "stages", "combined", "points"], t.step(suggested));
    const [kind, ...others] = kinds.filter((each) => fields.has(each));
    if (!kind || others.length > 0) throw errorAt(node, t.step(suggested));
    const id = idOf(fields.get(kind));
    if (fields.has("stages") && kind !== "lab") throw errorAt(node, t.stages);
    const stages = fields.has("stages") ? listOf(fields.get("stages"), t.stages).map(idOf) : [];
    const named = stages.length > 0 ? stages.map((each) => stageItem(id, each)) : [`${kind}:${id}`];
    for (const item of named) {
      const first = firstLines.get(item);
      if (first) throw errorAt(node, t.repeated(messages[locale].item(item), first));
      firstLines.set(item, lineOf(node));
    }
    const isCombined = fields.has("combined") && isTrue(fields.get("combined"), t.combined);
    if (isCombined && stages.length === 0) throw errorAt(node, t.combined);
    const items = isCombined ? [labPartItem(id, stages)] : named;
    if (!fields.has("points")) return items.map((item) => ({ item }));
    if (kind === "lesson") throw errorAt(node, t.lessonPoints);
    const points = pointsOf(fields.get("points"));
    return items.map((item) => ({ item, points }));
  }

  const top = fieldsOf(document.contents, ["weeks"], t.weeks(maxWeeks));
  const weeks = listOf(top.get("weeks"), t.weeks(maxWeeks));
  if (weeks.length > maxWeeks) throw errorAt(weeks[maxWeeks], t.weeks(maxWeeks));

  return weeks.map((week) => {
    if (isEmpty(week)) return { topic: "", work: [] };
    const fields = fieldsOf(week, ["topic", "work", "problemSet"], t.week);
    const topic = fields.get("topic");
    const work = fields.get("work");
    if (!isEmpty(work) && !isSeq(work)) throw errorAt(work, t.week);
    const text = isEmpty(topic) ? "" : textOf(topic, /^[^]{1,200}$/, t.topic).trim();
    const doubt = topic ? doubts.find(({ line }) => line === lineOf(topic)) : undefined;
    const remedy = doubt && remedies[doubt.fault];
    const hasSet = fields.has("problemSet") && isTrue(fields.get("problemSet"), t.problemSet);
    return {
      topic: text,
      ...(hasSet && { problemSet: true }),
      work: isSeq(work) ? work.items.flatMap(stepsOf) : [],
      ...(remedy && { note: t.atLine(doubt.line, messages[locale].readAs(text, remedy)) }),
    };
  });
}

async function readText(file: File, locale: Locale): Promise<string> {
  const t = messages[locale].errors;
  if (file.size > maxKilobytes * 1024) throw new SyllabusError(t.tooLarge(maxKilobytes));
  const bytes = new Uint8Array(await file.arrayBuffer());
  try {
    return decodeUtf8(bytes, file.name);
  } catch {
    throw new SyllabusError(t.encoding);
  }
}

/** Looks among the items of the same kind, or among the stages of the same lab. */
function withSuggestion(missing: MissingItem, assignable: readonly PlanItem[]): MissingItem {
  const prefix = missing.item.slice(0, missing.item.lastIndexOf(":") + 1);
  const ids = assignable.flatMap(({ item }) =>
    item.startsWith(prefix) ? [item.slice(prefix.length)] : [],
  );
  return { ...missing, similar: closestId(missing.item.slice(prefix.length), ids) };
}

/** @throws SyllabusError if the file is not a syllabus, or has no work that the course can assign */
export async function loadSyllabus(
  file: File,
  assignable: readonly PlanItem[],
  locale: Locale,
): Promise<PlanSyllabus> {
  const t = messages[locale];
  const courseKinds = new Set<string>(assignable.map(({ item }) => parseItem(item).kind));
  // A syllabus names a stage as a part of its lab.
  if (courseKinds.has("stage")) courseKinds.add("lab");
  const inCourse = kinds.filter((kind) => courseKinds.has(kind));
  const syllabus = parseSyllabus(await readText(file, locale), locale, inCourse);
  const plan = planSyllabus(
    { id: "syllabus:file", title: file.name },
    syllabus,
    assignable,
    locale,
  );
  const missing = plan.missing.map((each, index) =>
    index < maxSuggestions ? withSuggestion(each, assignable) : each,
  );
  if (plan.lessons.length > 0) return { ...plan, missing };
  const [first] = missing;
  throw new SyllabusError(
    first ? t.errors.otherCourse(t.item(first.item, first.similar)) : t.errors.noWork,
  );
}

interface WrittenStep {
  readonly kind: string;
  readonly id: string;
  readonly stages?: string[];
  readonly combined?: true;
  readonly points: number | undefined;
}

/** Consecutive stages of a lab become one step, if they have the same points. */
function formatWork(work: readonly SyllabusStep[]): object[] {
  const steps: WrittenStep[] = [];
  for (const { item, points } of work) {
    const [kind = "", id = "", stage] = item.split(":");
    const last = steps.at(-1);
    const part = parseLabPart(item);
    if (part) steps.push({ kind, id, stages: [...part.stages], combined: true, points });
    else if (!stage) steps.push({ kind, id, points });
    else if (last?.stages && !last.combined && last.id === id && last.points === points)
      last.stages.push(stage);
    else steps.push({ kind: "lab", id, stages: [stage], points });
  }
  return steps.map(({ kind, id, ...details }) => ({ [kind]: id, ...details }));
}

export function formatSyllabus(syllabus: Syllabus): string {
  return stringify({
    weeks: syllabus.map(({ topic, work, problemSet }) => ({
      ...(topic && { topic }),
      work: formatWork(work),
      problemSet,
    })),
  });
}
