import { frozen } from "@/labs/world/testing/given";
import { showState } from "../../world/show-state";
import { textOf } from "../observe";
import type { Item, Post, Section, Sentence } from "../starter/post";
import type { Context } from "./student";

const strings = (list: unknown) => (Array.isArray(list) ? list.map(String) : []);

export const fenced = (code: string) => `\`\`\`text\n${code}\n\`\`\``;

export const postOf = (post: Partial<Post>): Post => ({
  channel: "issue",
  title: "Pod problem",
  body: "",
  firstTime: false,
  comments: [],
  ...post,
});

export function expectSections(t: Context, text: string, ...expected: Partial<Section>[]): void {
  const sections = t.student.sections.parseSections(text);
  const kept = Array.isArray(sections)
    ? sections.flatMap((one) => [...strings(one?.prose), ...strings(one?.code)])
    : [];
  showState(t.sim(), "bot", { text, kept });
  t.expect(sections, {
    en: `parseSections returned the wrong sections for ${JSON.stringify(text)}`,
    zh: `parseSections 对 ${JSON.stringify(text)} 的分节结果不对`,
  }).toEqual(expected.map((one) => ({ heading: "", prose: [], code: [], ...one })));
}

export function expectMissing(t: Context, text: string, expected: Item[]): void {
  const missing = t.student.missing.findMissing(frozen(t.student.sections.parseSections(text)));
  showState(t.sim(), "bot", { text, missing: strings(missing) });
  t.expect(missing, {
    en: `findMissing returned the wrong items for ${JSON.stringify(text)}`,
    zh: `findMissing 对 ${JSON.stringify(text)} 返回的缺失项不对`,
  }).toEqual(expected);
}

export function expectVerdict(
  t: Context,
  fields: Partial<Post>,
  labels: string[],
  reply: Sentence[],
): void {
  const post = frozen(postOf(fields));
  const verdict = t.student.triage.triage(post);
  showState(t.sim(), "bot", {
    text: textOf(post),
    labels: strings(verdict?.labels),
    reply: strings(verdict?.reply),
  });
  const given = JSON.stringify(fields);
  const returned = verdict?.labels;
  t.expect(Array.isArray(returned) ? [...returned].sort() : returned, {
    en: `triage returned the wrong labels for ${given}`,
    zh: `triage 给 ${given} 打的标签不对`,
  }).toEqual(labels);
  t.expect(verdict?.reply, {
    en: `triage returned the wrong reply for ${given}`,
    zh: `triage 对 ${given} 的回复不对`,
  }).toEqual(reply);
}
