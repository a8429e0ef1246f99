import { renderToStaticMarkup } from "react-dom/server";
import { describe, expect, test, vi } from "vitest";
import { locales } from "@/lib/i18n/locales";
import { momentAt } from "@/lib/ui/trace-viewer/model/moment";
import { modelOf } from "@/lib/ui/trace-viewer/model/trace-model";
import type { ScenarioFigureProps, Story } from "@/lib/ui/trace-viewer/scenario-figure";
import { MomentPicture } from "@/lib/ui/trace-viewer/scenario/step-picture";
import { compare, narrate } from "@/lib/ui/trace-viewer/scenario/steps";
import { views } from "./views";

const { rendered } = vi.hoisted(() => ({ rendered: [] as ScenarioFigureProps[] }));

vi.mock("@/lib/ui/trace-viewer/scenario-figure", () => ({
  ScenarioFigure(props: ScenarioFigureProps): null {
    rendered.push(props);
    return null;
  },
}));

const simulations = new Map<string, ScenarioFigureProps>();
for (const [name, view] of Object.entries(views)) {
  if (view.figure === undefined) continue;
  const { default: Figure } = await view.figure();
  renderToStaticMarkup(<Figure locale="en" />);
  const props = rendered.pop();
  if (props !== undefined) simulations.set(name, props);
}

/** A trace line shows data, the delay of a message, or the fields of a state. */
const traceLine = /[{}[\]]|\d\.\d+ ms|\bms earlier|\bis now\b|状态变为/;
const sentenceEnd = { en: /\.$/, zh: /\p{sc=Han}.*。$/u };

test("finds the lessons' simulations", () => {
  expect([...simulations.keys()]).toEqual(expect.arrayContaining(["informer", "raft-log"]));
});

describe.each([...simulations])("%s", (_name, figure) => {
  const { run, lens, buttons, limit = 10_000 } = figure;
  const stories = figure.stories.map((story): [string, Story] => [story.id, story]);

  test.each(stories)("tells %s in sentences, each with a new picture", async (_id, story) => {
    const model = modelOf(await run(story.actions, limit));
    const plan = { story, actions: story.actions };

    for (const locale of locales) {
      const written = narrate(model, plan, { locale, lens, buttons });
      // From a reader's first action on, the figure makes its own sentences.
      const takenOver = narrate(model, { ...plan, takenOverAt: 0 }, { locale, lens, buttons });
      for (const { text } of [...written.steps, ...takenOver.steps]) {
        expect(text).not.toMatch(traceLine);
        expect(text).toMatch(sentenceEnd[locale]);
      }
    }

    const { steps, isWritten, opening } = narrate(model, plan, { locale: "en", lens });
    expect(isWritten).toBe(true);
    expect(steps.length).toBeLessThanOrEqual(6);
    expect(steps.toSorted(compare)).toEqual(steps);
    expect(opening.time).toBeGreaterThan(0);

    // A step that changes nothing has the wrong time, or tells something that the picture lacks.
    const pictures = steps.map(({ at, time }) =>
      renderToStaticMarkup(
        <MomentPicture
          of={lens!.Picture!}
          moment={momentAt(model, at, time)}
          before={undefined}
          locale="en"
        />,
      ),
    );
    const unchanged = steps.filter((_step, index) => pictures[index] === pictures[index - 1]);
    expect(unchanged.map((step) => step.text)).toEqual([]);
  });
});
