import { expect, type Page, test } from "@playwright/test";
import { type Author, lab, lesson, lessonFolder, mainFile, mission } from "./author";

const badYaml = "\nbroken: [\n";
const badMdx = "\nAn { unclosed brace.\n";
const badCode = "\nconst = 1;\n";

/** For each page, the files that get a mistake while it is open. */
const mistakes: Record<string, Record<string, string>> = {
  [`learn/${lesson}`]: {
    "content/course.yaml": badYaml,
    "content/glossary.yaml": badYaml,
    [`${lessonFolder}/en.mdx`]: badMdx,
    [`${lessonFolder}/zh.mdx`]: badMdx,
    [`${lessonFolder}/quiz.yaml`]: badYaml,
    [`${lessonFolder}/predictions.ts`]: badCode,
    [`${lessonFolder}/gauge.tsx`]: badCode,
    [`${lessonFolder}/generators/sums.ts`]: badCode,
    [`${lessonFolder}/missions/${mission}/mission.yaml`]: badYaml,
  },
  [`labs/${lab}`]: {
    "content/course.yaml": badYaml,
    [`labs/${lab}/README.md`]: "\nA [link](lesson:no-such-lesson).\n",
    [`labs/${lab}/1-basics.test.ts`]: badCode,
    [`labs/${lab}/solution/${mainFile}`]: badCode,
    [`labs/${lab}/starter/${mainFile}`]: badCode,
    [`labs/${lab}/mutants.yaml`]: badYaml,
  },
  [`missions/${mission}`]: {
    "content/course.yaml": badYaml,
    [`${lessonFolder}/missions/${mission}/mission.yaml`]: badYaml,
    [`${lessonFolder}/missions/${mission}/en.mdx`]: badMdx,
  },
  course: { [`${lessonFolder}/quiz.yaml`]: badYaml },
};

/** Both kinds report the mistakes with the same code. A checkout has other watchers, and this has a file for each. */
const mistakesInCheckout: typeof mistakes = {
  [`learn/${lesson}`]: {
    "content/course.yaml": badYaml,
    [`${lessonFolder}/en.mdx`]: badMdx,
    [`${lessonFolder}/gauge.tsx`]: badCode,
  },
  [`labs/${lab}`]: { [`labs/${lab}/1-basics.test.ts`]: badCode },
  [`missions/${mission}`]: { [`${lessonFolder}/missions/${mission}/mission.yaml`]: badYaml },
};

const additions = {
  "gauge.tsx": "export default () => <p>A gauge.</p>;\n",
  "predictions.ts": 'export const count = () => ["1"];\n',
};
const usesOfAdditions = `
import Gauge from "./gauge";

<Gauge />

<Predict id="count" kind="number" answer="1" run="count">

How many?

~~~text
1
~~~

</Predict>
`;

/** Expects the preview to show a mistake in any of the course's files with its place, and to recover when it is repaired. */
export async function expectMistakesShown(
  author: Author,
  page: Page,
  previewUrl: string,
): Promise<void> {
  const removals = [
    ...Object.entries(additions).map(([name, text]) =>
      author.append(`${lessonFolder}/${name}`, text),
    ),
    ...["en.mdx", "zh.mdx"].map((name) =>
      author.append(`${lessonFolder}/${name}`, usesOfAdditions),
    ),
  ];

  const byPage = author.kind === "course" ? mistakes : mistakesInCheckout;
  for (const [url, files] of Object.entries(byPage)) {
    await page.goto(`${previewUrl}/en/${url}`);
    const heading = page.getByRole("heading", { level: 1 }).first();
    const title = (await heading.textContent())!;

    for (const [file, mistake] of Object.entries(files)) {
      await test.step(`${file}, on ${url}`, async () => {
        const place = page.getByText(new RegExp(`${file}:\\d+`)).filter({ visible: true });
        const repair = author.append(file, mistake);
        await expect(place.first()).toBeVisible();
        // A mission that was still loading shows the error too, until the refresh replaces it.
        await expect(page.getByText("The mission couldn't be loaded")).toHaveCount(0);

        repair();
        await expect(place).toHaveCount(0);
        await expect(heading).toHaveText(title);
      });
    }
  }

  for (const remove of removals.toReversed()) remove();
}
