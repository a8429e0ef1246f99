/** Opens a course that was remixed with release 1.2. */
import { describe, expect, it } from "vitest";
import { readyLessons } from "@/lib/content";
import { formatIssue } from "@/lib/content/issues/issue";
import { renumberStages } from "@/lib/content/read/former-numbers";
import { readLabTexts, splitHints } from "@/lib/content/read/lab-texts";
import { stepsFor } from "@/lib/content/course/tracks";
import { passesOf } from "@/lib/contract/testing";
import { isStepDone } from "@/lib/contract/track";
import { locales } from "@/lib/i18n/locales";
import { hintStages } from "@/lib/ui/workspace/hint-stages";
import { pagesOfSections } from "@/lib/ui/workspace/task-pages";
import { remixCourse } from "./remixed-course";
import { partsOf, type RecutLab, recutLabs, releasedCourse } from "./v1.2/labs";

const { course, tracks, files, known, checkOwnTracks } = await remixCourse(releasedCourse);

it("passes the check of its tracks", checkOwnTracks);

it.each(tracks)("covers the same tests with the track $id", ({ steps }) => {
  const resolved = stepsFor("en", steps, readyLessons(course));
  expect(resolved).toHaveLength(steps.length);
  for (const [index, step] of resolved.entries()) {
    const lab = recutLabs.find(({ id }) => step.kind === "lab" && id === step.id);
    if (!lab) continue;
    const { released, current } = lab;
    const before = steps[index]?.stages ?? released.stages;
    const now = (step.stages ?? current.groups).map(({ id }) => id);
    const covered = current.tests.filter(({ group }) => now.includes(group)).map(({ id }) => id);
    expect(released.tests.filter(({ id }) => covered.includes(id))).toEqual(
      released.tests.filter(({ group }) => before.includes(group)),
    );
    if (!step.stages) continue;
    const stages = before.map((stage) => `${lab.id}/${stage}`);
    const progressWith = (passed: string[]) => ({
      lessons: [],
      evidence: passesOf({ stages: passed }),
    });
    expect(isStepDone(step, progressWith(stages))).toBe(true);
    expect(isStepDone(step, progressWith(stages.slice(1)))).toBe(false);
  }
});

/** The ids that the numbers in a heading such as "Stages 3 and 4: Why?" refer to. */
function readStages(heading: string, ids: readonly string[]): string[] {
  const numbers = /^(?:Stages?|阶段) ([^:：·]+)/.exec(heading)?.[1]?.match(/\d+/g) ?? [];
  return numbers.map((number) => ids[Number(number) - 1]!);
}

const listHeadings = (text = ""): string[] => splitHints(text).map(({ title }) => title);

/** The current stages that a heading of 1.2 is about. */
const partsNamedBy = (lab: RecutLab, heading: string): string[] =>
  partsOf(lab, readStages(heading, lab.released.stages));

describe.each(recutLabs)("the lab $id", (lab) => {
  const { released, current } = lab;
  const ids = current.groups.map(({ id }) => id);

  it("has every stage of 1.2, and each of its tests in a part of the same stage", () => {
    expect(current.formerOrder).toEqual(released.stages);
    expect(ids).toEqual(expect.arrayContaining([...released.stages]));
    expect(partsOf(lab, released.stages)).toEqual(ids);
    const lost = released.tests.filter(({ id, group }) => {
      const now = current.tests.find((test) => test.id === id);
      return !now || !partsOf(lab, [group]).includes(now.group);
    });
    expect(lost).toEqual([]);
  });

  it("knows the sections of the hints of 1.2", () => {
    const sections = hintStages(splitHints(released.texts["hints/en.mdx"]!));
    expect(current.formerHints ?? released.stages.map((id) => [id])).toEqual(
      sections.map(({ title }) => readStages(title, released.stages)),
    );
  });

  it.each(locales)(
    "shows the replaced texts in %s at the stages that they cover",
    async (locale) => {
      const read = (await readLabTexts(files, lab.id, locale, known))!;
      expect(read.issues.map(formatIssue)).toEqual([]);
      const hints = read.ok ? read.value.hints : [];
      expect(hints.map(({ title }) => readStages(title, ids))).toEqual(
        listHeadings(released.texts[`hints/${locale}.mdx`]).map((each) => partsNamedBy(lab, each)),
      );

      const instructions = released.texts[`instructions/${locale}.mdx`]!;
      const pages = pagesOfSections(
        listHeadings(renumberStages(instructions, current)),
        current.groups,
      );
      const expected = listHeadings(instructions).map((heading) => partsNamedBy(lab, heading));
      expect(pages.filter((_, index) => expected[index]!.length > 0)).toEqual(
        released.stages.map((stage) => partsOf(lab, [stage])),
      );
    },
  );
});
