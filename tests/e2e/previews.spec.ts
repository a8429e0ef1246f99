/** Every preview shows a mistake in any of the course's files with its place, and recovers when it is repaired. */
import { existsSync, readFileSync, rmSync } from "node:fs";
import path from "node:path";
import { expect, test } from "@playwright/test";
import { writeFileAtomic } from "@/lib/files";
import { freePort } from "@/scripts/shared/free-port";
import { copyCheckout } from "./helpers/checkout-copy";
import { startCommand, stopCommands } from "./helpers/command";
import { fillPlaceholders } from "./helpers/placeholders";

const lesson = "content/extras/limits";
const badYaml = "\nbroken: [\n";
const badMdx = "\nAn { unclosed brace.\n";
const badCode = "\nconst = 1;\n";

/** For each page, the files that get a mistake while it is open. */
const mistakes: Record<string, Record<string, string>> = {
  "learn/limits": {
    "content/course.yaml": badYaml,
    "content/glossary.yaml": badYaml,
    [`${lesson}/en.mdx`]: badMdx,
    [`${lesson}/zh.mdx`]: badMdx,
    [`${lesson}/quiz.yaml`]: badYaml,
    [`${lesson}/predictions.ts`]: badCode,
    [`${lesson}/gauge.tsx`]: badCode,
    [`${lesson}/generators/sums.ts`]: badCode,
    [`${lesson}/missions/outage/mission.yaml`]: badYaml,
  },
  "labs/quotas": {
    "content/course.yaml": badYaml,
    "labs/quotas/README.md": "\nA [link](lesson:no-such-lesson).\n",
    "labs/quotas/1-basics.test.ts": badCode,
    "labs/quotas/solution/quotas.ts": badCode,
    "labs/quotas/starter/quotas.ts": badCode,
    "labs/quotas/mutants.yaml": badYaml,
  },
  "missions/outage": {
    "content/course.yaml": badYaml,
    [`${lesson}/missions/outage/mission.yaml`]: badYaml,
    [`${lesson}/missions/outage/en.mdx`]: badMdx,
  },
  course: { [`${lesson}/quiz.yaml`]: badYaml },
};

/** Both kinds report the mistakes with the same code. A checkout has other watchers, and this has a file for each. */
const mistakesInCheckout: typeof mistakes = {
  "learn/limits": {
    "content/course.yaml": badYaml,
    [`${lesson}/en.mdx`]: badMdx,
    [`${lesson}/gauge.tsx`]: badCode,
  },
  "labs/quotas": { "labs/quotas/1-basics.test.ts": badCode },
  "missions/outage": { [`${lesson}/missions/outage/mission.yaml`]: badYaml },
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

test.afterEach(stopCommands);

for (const kind of ["course", "checkout"]) {
  test(`the preview of a ${kind} shows each mistake, and recovers`, async ({ page }) => {
    test.skip(Boolean(process.env.E2E_BASE_URL), "It needs a checkout.");
    const checkout = copyCheckout();
    const folder = kind === "course" ? path.join(checkout, "my course") : checkout;
    const program = path.join(checkout, "scripts", "reconcile.mjs");
    const run = (line: string) => startCommand(program, line.split(" "), folder);
    const inFolder = (file: string) => path.join(folder, file);

    /** Adds a text to a file, which may be new. Returns a function that undoes that. */
    function append(file: string, text: string): () => void {
      const before = existsSync(inFolder(file)) ? readFileSync(inFolder(file), "utf8") : undefined;
      writeFileAtomic(inFolder(file), (before ?? "") + text);
      return () =>
        before === undefined ? rmSync(inFolder(file)) : writeFileAtomic(inFolder(file), before);
    }

    if (kind === "course")
      await startCommand(program, ["new", "course", folder], checkout).ends(0, "Created");
    await run("new lab quotas --lesson limits --module extras --example").ends(0, "Created");
    await run("new mission outage --lesson limits").ends(0, "Created");
    // The warnings about placeholders would name the same files.
    fillPlaceholders(folder, [lesson, "labs/quotas", "content/course.yaml"]);
    for (const [name, text] of Object.entries(additions)) append(`${lesson}/${name}`, text);
    for (const name of ["en.mdx", "zh.mdx"]) append(`${lesson}/${name}`, usesOfAdditions);
    const port = await freePort();
    const preview = run(`dev --content --port ${port}`);
    await preview.prints("The preview is ready");

    for (const [url, files] of Object.entries(kind === "course" ? mistakes : mistakesInCheckout)) {
      await page.goto(`http://localhost:${port}/en/${url}`);
      const heading = page.getByRole("heading", { level: 1 }).first();
      const title = (await heading.textContent())!;

      for (const [file, mistake] of Object.entries(files)) {
        await test.step(`${file}, on ${url}`, async () => {
          const place = page.getByText(new RegExp(`${file}:\\d+`)).filter({ visible: true });
          const repair = append(file, mistake);
          await expect(place.first()).toBeVisible();
          // A mission that was still loading shows the error too, until the refresh replaces it.
          await expect(page.getByText("The mission couldn't be loaded")).toHaveCount(0);

          repair();
          await expect(place).toHaveCount(0);
          await expect(heading).toHaveText(title);
        });
      }
    }

    await preview.stop();
    rmSync(checkout, { recursive: true });
  });
}
