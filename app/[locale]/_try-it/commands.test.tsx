import { renderToStaticMarkup } from "react-dom/server";
import { expect, test } from "vitest";
import { compileMdx } from "@/lib/content/compile/compile";
import { renderMdxSections } from "@/lib/content/compile/render";
import * as lesson from "@/lib/i18n/messages/lesson";
import { en } from "@/lib/i18n/messages/missions";
import type { MdxMessages } from "@/lib/ui/mdx/messages";
import { predictionView, type PredictProps } from "@/lib/ui/predict/view";
import { withRunButtons } from "./commands";

function Predict(props: PredictProps) {
  const { question, outcome } = predictionView(props, {
    predict: lesson.en.mdx.predict,
  } as MdxMessages);
  return (
    <>
      {question}
      <hr />
      {outcome}
    </>
  );
}

/** The markup of a try-it, before and after the place where the reader answers its prediction. */
async function render(...blocks: string[]): Promise<string[]> {
  const text = await compileMdx(blocks.join("\n\n"), { heading: "Notes", back: "Back" });
  const body = renderMdxSections(text, { Predict }).map((section) => section.body);
  return renderToStaticMarkup(withRunButtons(body, "en")).split("<hr/>");
}

const buttonsIn = (markup: string): string[] =>
  [...markup.matchAll(/data-command="([^"]+)"/g)].map(([, command]) => command!);

test("a prediction's Run buttons follow its recorded output, in the order of the check", async () => {
  const [before, after] = await render(
    "```sh\necho first\n```",
    '<Predict id="p" kind="number" answer="2">',
    "How many?",
    "```console\n$ touch a b\n$ ls | wc -l\n2\n```",
    "Look at them:",
    "```sh\nls\n```",
    "</Predict>",
    "```sh\nrm a\n```",
  );

  expect(buttonsIn(before!)).toEqual(["echo first"]);
  expect(before).toContain("touch a b");
  const [output, rest] = after!.split(en.tryIt.runPredicted);
  expect(output).toContain('data-copy="touch a b');
  expect(buttonsIn(rest!)).toEqual(["touch a b", "ls | wc -l", "ls", "rm a"]);
});

test("a prediction without commands asks the reader to run nothing", async () => {
  const [, after] = await render(
    '<Predict id="p" kind="number" answer="2">',
    "How many?",
    "---",
    "Two.",
    "</Predict>",
  );

  expect(after).toContain("Two.");
  expect(after).not.toContain(en.tryIt.runPredicted);
});
