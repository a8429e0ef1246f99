import { renderToStaticMarkup } from "react-dom/server";
import { expect, test } from "vitest";
import { missionMarkup } from "@/cluster/ui/common/mission-markup";
import type { DailyReviewQuestion } from "../model/types";
import { parseMdxText } from "../document/lesson-document";
import { parseQuiz, quizFor } from "./quiz";
import { dailyReviewQuestionsOf, dailyReviewMaterialOf } from "./daily-review";

const prediction = (properties: string) => `<Predict ${properties} answer="1" run="count">

How many <Term id="pod">pods</Term> run?

<Choice value="1" label="One">See [above](#pods).</Choice>
<Choice value="2" />

\`\`\`text
1
\`\`\`

It's \`one\`.

<Scene name="lab/scene" caption="A figure" />

</Predict>
`;
const document = parseMdxText(
  "en.mdx",
  [
    "## Pods {#pods}",
    '<Fold id="more" title="More">\n\nText.\n\n</Fold>',
    prediction('id="alone" recap="A node\'s `cpu` is full."'),
    prediction('id="in-context"'),
    prediction('id="concluded" recap="Again." takeaway="It is one."'),
  ].join("\n\n"),
).document!;

test("a prediction comes back only with a recap, and without its links and figures", async () => {
  expect(dailyReviewQuestionsOf(document, undefined)).toEqual([
    { id: "predict:alone", topic: "pods" },
    { id: "predict:concluded", topic: "pods" },
  ]);
  const { sections, predictions } = await dailyReviewMaterialOf(document);
  expect(sections).toEqual({ pods: "Pods", more: "More" });
  expect(predictions).toMatchObject([
    {
      section: "pods",
      recap: "A node’s `cpu` is full.",
      question: [{ tag: "p", children: ["How many ", "pods", " run?"] }],
      choices: [{ label: "One" }, { label: "2" }],
      replies: [{ to: "1", text: ["See ", "above", "."] }],
      output: "1",
      explanation: [{ tag: "p", children: ["It’s ", { tag: "code" }, "."] }],
    },
    { takeaway: "It is one.", explanation: [] },
  ]);
});

test("a prediction keeps its images, and its formulas with the lesson's commands", async () => {
  const asked = prediction('id="a" recap="A."').replace("How many", "$\\half$ ![Ring](a.svg)");
  const lesson = parseMdxText("en.mdx", `$$\n\\def\\half{n/2}\n$$\n\n${asked}`).document!;
  const image = { file: "a.svg", address: "/ring.svg", width: 4, height: 2 };
  const { predictions } = await dailyReviewMaterialOf(lesson, { "a.svg": image });
  const html = renderToStaticMarkup(missionMarkup(predictions[0]!.question, "en"));
  expect(html).toContain("<mn>2</mn>");
  expect(html).toMatch(/<img [^>]*width="4"[^>]* src="\/ring.svg" alt="Ring"/);
});

test("a question's unknown section is a warning", () => {
  const quiz = `questions:
  - id: q
    section: gone
    prompt: Why?
    options:
      - { id: a, text: One, explanation: Yes., correct: true }
      - { id: b, text: Two, explanation: No. }
`;
  expect(parseQuiz(quiz, "quiz.yaml", ["gone"]).issues).toEqual([]);
  expect(parseQuiz(quiz, "quiz.yaml", ["pods"]).issues).toMatchObject([
    { code: "reference-unknown", level: "warning", line: 3 },
  ]);
});

test("a question has the topic of the prediction that it repeats, or is an ordinary one if that is gone", () => {
  const source = `questions:
  - id: q
    section: more
    repeats: alone
    prompt: Why?
    options:
      - { id: a, text: One, explanation: Yes., correct: true }
      - { id: b, text: Two, explanation: No. }
`;
  const read = (...predictions: string[]) => {
    const { value, issues } = parseQuiz(source, "quiz.yaml", ["more"], predictions);
    const [{ topic }] = dailyReviewQuestionsOf(document, value) as [DailyReviewQuestion];
    return { topic, isRepeat: quizFor(value!, "pods", "en")[0]?.isRepeat, issues };
  };
  expect(read("alone")).toEqual({ topic: "pods", isRepeat: true, issues: [] });
  expect(read()).toMatchObject({
    topic: "more",
    isRepeat: undefined,
    issues: [{ level: "warning", line: 4 }],
  });
});
