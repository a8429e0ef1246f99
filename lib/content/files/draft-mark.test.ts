import { expect, test } from "vitest";
import { isMarkedAsDraft } from "./draft-mark";

const withFields = (fields: string): string => `---\n${fields}\n---\n# A\n`;

test.each([
  ...["true", '"true"', "'yes'", "True", "on", "1", "是", "ture", "true # until May"].map((value) =>
    withFields(`title: A\ndraft: ${value}`),
  ),
  ...["Draft: TRUE", "draft:true", "draft： true", " draft: true", "draft:\n  true"].map(
    withFields,
  ),
  ...['"draft": true', "{ title: A, draft: true }", "published: false"].map(withFields),
  ...["private: true", "Hidden: yes", "unlisted: true", "public: false"].map(withFields),
  ...["visibility: private", 'status: "draft"', "password: abc"].map(withFields),
  "+++\nprivate = true\n[cover]\nimage = 'a.png'\n+++",
  withFields("title: [half written\n\ndraft: true"),
  "\n---\r\ndraft: true\r\n---\r\n# A",
  '+++\ntitle = "A"\ndraft = true\n+++',
  '{\n  "draft": true\n}\n\n# A',
  "---\ntitle: A\ndraft: true\n\n# The front matter is not closed",
  "draft: true\n\n# The fences are missing",
])("%j is a draft", (source) => {
  expect(isMarkedAsDraft(source)).toBe(true);
});

test.each([
  ...["false", '"false"', "No", "", "null", "# later"].map((value) =>
    withFields(`draft: ${value}\ntitle: A`),
  ),
  ...["# draft: true", "title: Why draft: true is private", "published: 2026-01-01"].map(
    withFields,
  ),
  ...["private: false", "public: true", "status: new", "password:", 'password: ""'].map(withFields),
  withFields("cover:\n  hidden: true"),
  "+++\n[cover]\nhidden = true\n+++",
  "hidden: true is an attribute of HTML.",
  withFields("summary: >\n  draft: the first version"),
  "# A\n\n```yaml\ndraft: true\n```",
  "---\ntitle: A\n---\ndraft: true",
  "Draft: the first version of a text.",
])("%j is no draft", (source) => {
  expect(isMarkedAsDraft(source)).toBe(false);
});
