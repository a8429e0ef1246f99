/**
 * A lesson's files, with a marker in every kind of hidden place. No reader may get one that starts
 * with WITHHELD. One that starts with UNINDEXED can be revealed, but must not be in the search index.
 */
export const hiddenPlaces: Readonly<Record<string, string>> = {
  "en.mdx": `---
title: Hidden places
markdown: docusaurus
showAnswers: false
notes: WITHHELD_FIELD
---

import { Answer, Bar, Blurred, StaffOnly } from "./parts";
import Answers from "./_answers.mdx";
import Task from "./_task.mdx";
import Markdown from "./_markdown.md";
import "./styles.css";
import grades from "./grades.json";
import key from "./key.svg";
import { mean } from "./mean";
export const unused = "WITHHELD_EXPORT".toLowerCase();
export const best = Math.max(...grades.map(({ score }) => score));
export const solutions = { first: <p>WITHHELD_UNREAD</p> };
export const settings = { showHint: false };
export const Key = () => (frontmatter.showAnswers ? <p>WITHHELD_BRANCH</p> : <p>Later</p>);
export const Hint = () => settings.showHint && <p>WITHHELD_MEMBER</p>;

SHOWN_TEXT. The mean was {mean}, and the best was {best}.

{/* WITHHELD_COMMENT */}

{frontmatter.showAnswers && <p>WITHHELD_INLINE <img src={key} /></p>}

{frontmatter.showAnswers && <Answers />}

{mean > 9 ? <p>WITHHELD_ALTERNATIVE</p> : <Bar value={mean} label={frontmatter.title} />}

{grades.map(({ score }) => <Bar key={score} value={score} />)}

<Key />

<Hint />

<Markdown />

<Task answer="WITHHELD_PROP" />

<p style={{ display: "none" }}>WITHHELD_STYLE</p>

<div hidden>WITHHELD_ATTRIBUTE</div>

<template>WITHHELD_TEMPLATE</template>

<aside className="instructor-notes">WITHHELD_CLASS</aside>

:::instructor
WITHHELD_BLOCK
:::

<StaffOnly>WITHHELD_CHILD</StaffOnly>

<Answer>
  UNINDEXED_ANSWER

  {frontmatter.showAnswers && <p>WITHHELD_NESTED</p>}
</Answer>

<Blurred>UNINDEXED_BLUR</Blurred>

<details>
  <summary>Why?</summary>
  UNINDEXED_DETAILS
</details>

<div className="solution">UNINDEXED_SOLUTION</div>

<p className="faded">UNINDEXED_SHEET</p>

<p style={{ color: "white" }}>UNINDEXED_WHITE</p>

<Tabs>
  <TabItem label="Solution">UNINDEXED_TAB</TabItem>
</Tabs>
`,
  "parts.jsx": `import { useEffect, useState } from "react";
// WITHHELD_SOURCE
export const spare = "WITHHELD_UNUSED";
export const Bar = ({ value, label }) => <meter max={9} value={value} aria-label={label} />;
export const Blurred = ({ children }) => <div style={{ filter: "blur(4px)" }}>{children}</div>;
export const StaffOnly = () => null;
export function Answer({ children }) {
  const [isOpen, setOpen] = useState(false);
  const [isReady, setReady] = useState(false);
  useEffect(() => setReady(true), []);
  return isOpen ? children : <button disabled={!isReady} onClick={() => setOpen(true)}>Show the answer</button>;
}
`,
  "_answers.mdx": "WITHHELD_PARTIAL",
  "_markdown.md": `<!-- WITHHELD_HTML -->

<p style="display: none">WITHHELD_MARKDOWN</p>
`,
  "styles.css": "/* WITHHELD_CSS */ .faded { opacity: 0 }",
  "unlinked.txt": "WITHHELD_FILE",
  "_task.mdx": `import { Bar } from "./parts";

{props.isSolved && <p>WITHHELD_INCLUDED {props.answer}</p>}

<Bar value={1} />
`,
  "grades.json": '[{ "name": "WITHHELD_STUDENT", "score": 4 }, { "name": "B", "score": 6 }]',
  "mean.ts": `import grades from "./grades.json";
export const mean = grades.reduce((sum, { score }) => sum + score, 0) / grades.length;
`,
  "key.svg": '<svg xmlns="http://www.w3.org/2000/svg"><text>WITHHELD_IMAGE</text></svg>',
};
