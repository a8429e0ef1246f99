import { toWrite } from "@/lib/content/check/placeholders";
import { builtInLessons } from "@/lib/content/schema/built-in";
import type { Text } from "@/lib/contract/text";

/** The least that makes a lesson: its title. */
export function lessonFiles(id: string, title: Text): Record<string, string> {
  // With a built-in lesson's id, an .mdx file would inherit that lesson's quiz and labs.
  const format = builtInLessons.has(id) ? "md" : "mdx";
  return { [`en.${format}`]: `# ${title.en}\n`, [`zh.${format}`]: `# ${title.zh}\n` };
}

/** A lesson with a prediction, a fold and a quiz. `translated` is filled in afterwards. */
export function exampleLessonFiles(title: Text, today: string): Record<string, string> {
  const frontMatter = (name: string, summary: string, objective: string, more = "") =>
    `---\ntitle: ${JSON.stringify(name)}\nsummary: ${JSON.stringify(summary)}\nupdated: ${today}\nobjectives:\n  - ${JSON.stringify(objective)}\n${more}---\n`;
  const stamps =
    "# Leave this to `npm run stamp-translation`: it records which English text was translated.\ntranslated: {}\n";

  return {
    "en.mdx": `${frontMatter(title.en, `${toWrite.en} What the page is about, in one or two sentences.`, `${toWrite.en} What the reader can do afterwards`)}
${toWrite.en} Begin with something that the reader has seen go wrong.

## ${toWrite.en} The first idea {#first-idea}

${toWrite.en} Try the obvious design, and show where it fails.

<Predict id="first-guess" kind="number" answer="1024">

${toWrite.en} Ask what will happen, where intuition is wrong. How many layers has a sheet of paper after ten folds?

<Reply to="20">${toWrite.en} Speak to the reader who answered 20.</Reply>

---

${toWrite.en} Explain the result. Each fold doubles the layers.

</Predict>

<Fold id="details" title="${toWrite.en} What is inside">

${toWrite.en} Constants, special cases and set-up. They do not count toward the reading time.

</Fold>

## In short {#summary}

- ${toWrite.en} What the reader should keep, in three to five lines.
`,
    "zh.mdx": `${frontMatter(title.zh, `${toWrite.zh}用一两句话说清这一课讲什么。`, `${toWrite.zh}读完以后能做到什么`, stamps)}
${toWrite.zh}从读者见过的一次故障讲起。

## ${toWrite.zh}第一个要点 {#first-idea}

${toWrite.zh}先试最容易想到的做法，再看它在哪里出问题。

<Predict id="first-guess" kind="number" answer="1024">

${toWrite.zh}在直觉容易出错的地方，请读者先猜。一张纸对折十次，一共有几层？

<Reply to="20">${toWrite.zh}写给回答 20 的读者。</Reply>

---

${toWrite.zh}解释这个结果。每对折一次，层数翻一倍。

</Predict>

<Fold id="details" title="${toWrite.zh}里面讲什么">

${toWrite.zh}常量、特殊情况和准备步骤，不计入阅读时间。

</Fold>

## 小结 {#summary}

- ${toWrite.zh}读者该记住什么，三到五行。
`,
    "quiz.yaml": `questions:
  - id: first
    prompt:
      en: "${toWrite.en} Which statement is true?"
      zh: "${toWrite.zh}哪种说法是对的？"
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
  - id: second
    prompt:
      en: "${toWrite.en} A sheet is 0.1 mm thick. How thick is it after ten folds?"
      zh: "${toWrite.zh}一张纸厚 0.1 mm，对折十次后有多厚？"
    answer: 102.4
    tolerance: 3%
    unit: mm
    explanation: { en: "${toWrite.en} It has 1024 layers.", zh: "${toWrite.zh}一共有 1024 层。" }
`,
  };
}
