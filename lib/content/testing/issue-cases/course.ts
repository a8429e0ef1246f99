import { stampedProject } from "../stamped";
import { course, en, quiz, zh, type Case } from "./case";

/** Mistakes in ids, references, tracks, quizzes and translations. */
export const courseCases: readonly Case[] = [
  {
    code: "id-duplicate",
    spoil: [course, "id: later", "id: loop"],
    at: `${course}:8`,
    says: /duplicate lesson id/,
    also: ["file-unexpected"],
  },
  {
    code: "id-duplicate",
    spoil: [en, "{#second}", "{#first}"],
    at: `${en}:16`,
    says: /duplicate heading id/,
    also: ["reference-unknown", "translation-missing", "translation-order", "translation-stale"],
  },
  {
    code: "id-duplicate",
    spoil: [quiz, "id: that", "id: this"],
    at: `${quiz}:9`,
    says: /same id or text as an earlier one/,
  },
  {
    code: "reference-unknown",
    spoil: [en, "#second)", "#third)"],
    at: `${en}:14`,
    says: /#third/,
    also: ["translation-stale"],
  },
  {
    code: "reference-unknown",
    spoil: [en, "lesson:later", "lesson:never"],
    at: `${en}:14`,
    says: /"never"/,
    also: ["translation-stale"],
  },
  {
    code: "reference-unknown",
    spoil: [en, "lesson:later", "lesson:loop#third"],
    at: `${en}:14`,
    says: /no heading "third"/,
    also: ["translation-stale"],
  },
  {
    code: "reference-unknown",
    spoil: [en, "lab:loop-lab", "lab:lost"],
    at: `${en}:14`,
    says: /"lost"/,
    also: ["translation-stale"],
  },
  {
    code: "reference-unknown",
    spoil: [en, "lesson:later", "../later"],
    at: `${en}:14`,
    says: /invalid link target/,
    also: ["translation-stale"],
  },
  {
    code: "reference-unknown",
    spoil: [zh, 'id="key"', 'id="door"'],
    at: `${zh}:15`,
    says: /glossary/,
  },
  {
    code: "reference-unknown",
    spoil: [course, "[loop-lab]", "[lost]"],
    at: `${course}:6`,
    says: /labs\/lost/,
    also: ["lab-unnamed"],
  },
  {
    code: "lab-unnamed",
    spoil: [course, "        labs: [loop-lab]\n", ""],
    at: "labs/loop-lab/lab.ts:1",
    says: /labs: \[loop-lab\]/,
  },
  {
    code: "track-prerequisite",
    spoil: [
      course,
      "      - id: later\n        planned: { en: Later, zh: 以后 }\n",
      `        assumes: [later]
      - { id: later, planned: { en: Later, zh: 以后 } }
tracks:
  - id: tour
    title: { en: Tour, zh: 速览 }
    audience: { en: Anyone, zh: 所有人 }
    steps: [{ lesson: loop }]
`,
    ],
    at: `${course}:14`,
    says: /assumes lesson "later"/,
  },
  {
    code: "track-finished-early",
    spoil: [
      course,
      "      - id: later\n        planned: { en: Later, zh: 以后 }\n",
      `      - { id: later, planned: { en: Later, zh: 以后 } }
tracks:
  - id: tour
    title: { en: Tour, zh: 速览 }
    audience: { en: Anyone, zh: 所有人 }
    steps: [{ lesson: loop }, { lesson: loop }]
formerTracks: [{ id: tour, steps: [{ lesson: loop }] }]
`,
    ],
    at: `${course}:13`,
    says: /counts as finished/,
    // The project has only one usable step, so the track repeats it.
    also: ["id-duplicate"],
  },
  {
    code: "quiz-answer",
    spoil: [quiz, "        correct: true\n", ""],
    at: `${quiz}:2`,
    says: /no correct/,
  },
  {
    code: "quiz-guessable",
    spoil: [quiz, "en: This,", "en: This one for a good reason,"],
    at: `${quiz}:2`,
    says: /can be guessed/,
  },
  {
    code: "quiz-answer",
    spoil: [
      quiz,
      "        explanation: { en: No.",
      "        correct: true\n        explanation: { en: No.",
    ],
    at: `${quiz}:2`,
    says: /multiple/,
  },
  {
    code: "translation-order",
    spoil: [zh, "{#second}", "{#third}"],
    at: `${zh}:21`,
    says: /third/,
    also: ["translation-missing", "reference-unknown"],
  },
  {
    code: "translation-missing",
    spoil: [zh, "## 第二 {#second}\n\n完。\n", ""],
    at: `${zh}:1`,
    says: /"second"/,
    also: ["reference-unknown"],
  },
  {
    code: "translation-unstamped",
    spoil: [zh, /translated:\n(?: .*\n)+/.exec(stampedProject()[zh] ?? "")?.[0] ?? "", ""],
    at: `${zh}:1`,
    says: /stamp-translation/,
  },
  {
    code: "translation-stale",
    spoil: [en, "func main() {}", "func run() {}"],
    at: `${zh}:21`,
    says: /"second"/,
  },
  {
    code: "text-unwritten",
    spoil: [quiz, "questions:", "# (to be written)\n\n# (to be written)\nquestions:"],
    at: `${quiz}:1`,
    says: /remove "\(to be written\)" on line 1, 3$/,
  },
  {
    code: "text-unwritten",
    spoil: [zh, "## 第二 {#second}\n\n完。\n", "## 第二 {#second}\n\n（待写）完。\n"],
    at: `${zh}:23`,
    says: /remove "（待写）" on line 23$/,
  },
];
