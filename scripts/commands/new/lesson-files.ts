import { toWrite } from "@/lib/content/check/placeholders";

/** A lesson that can be opened, with everything that one needs and nothing said yet. `translated` is filled in afterwards. */
export function lessonFiles(
  lesson: string,
  today: string,
  title: { readonly en: string; readonly zh: string },
): Record<string, string> {
  const head = (name: string, summary: string, objective: string, more = "") =>
    `---\ntitle: ${JSON.stringify(name)}\nsummary: ${JSON.stringify(summary)}\nminutes: 5\nupdated: ${today}\nobjectives:\n  - ${JSON.stringify(objective)}\n${more}---\n`;
  const stamps =
    "# Leave this to `npm run stamp-translation`: it records which English text was translated.\ntranslated: {}\n";
  return {
    "en.mdx": `${head(title.en, `${toWrite.en} What the page is about, in one or two sentences.`, `${toWrite.en} What the reader can do afterwards`)}
${toWrite.en} Begin with something that the reader has seen go wrong.

## ${toWrite.en} The first idea {#first-idea}

${toWrite.en} Say it, then show it.

## In short {#summary}

- ${toWrite.en} What the reader should keep, in three to five lines.
`,
    "zh.mdx": `${head(title.zh, `${toWrite.zh}用一两句话说清这一课讲什么。`, `${toWrite.zh}读完以后能做到什么`, stamps)}
${toWrite.zh}从读者见过的一次故障讲起。

## ${toWrite.zh}第一个要点 {#first-idea}

${toWrite.zh}先说清楚，再演示。

## 小结 {#summary}

- ${toWrite.zh}读者该记住什么，三到五行。
`,
    "quiz.yaml": `questions:
  - id: first
    prompt:
      en: "${toWrite.en} What does ${lesson} do?"
      zh: "${toWrite.zh}${lesson} 做什么？"
    options:
      - id: right
        correct: true
        text: { en: "${toWrite.en} The right answer", zh: "${toWrite.zh}正确的选项" }
        explanation:
          en: "${toWrite.en} Why it is right."
          zh: "${toWrite.zh}为什么对。"
      - id: wrong
        text: { en: "${toWrite.en} What many people think", zh: "${toWrite.zh}很多人的误解" }
        explanation:
          en: "${toWrite.en} Which idea leads there, and where it goes wrong."
          zh: "${toWrite.zh}为什么会这样想，错在哪里。"
`,
  };
}
