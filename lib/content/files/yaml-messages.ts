import type { YAMLError } from "yaml";

export type YamlFault = YAMLError["code"] | "COMMENT";

const indented = "this line is indented differently from its neighbours";

/** What to write instead, for each complaint of the YAML parser that an author can bring about. */
const advice: Partial<Record<YamlFault, string>> = {
  BAD_DQ_ESCAPE: 'in double quotes a backslash is written twice: "\\\\"',
  BAD_INDENT: indented,
  BAD_SCALAR_START:
    'a value that begins with `, @ or % needs double quotes around it: name: "`value`"',
  BLOCK_AS_IMPLICIT_KEY:
    'a value that has a colon and a space in it needs double quotes around it: name: "one: two"',
  BLOCK_IN_FLOW:
    'between { } or [ ] stand single values; one that has a sign of its own needs double quotes: { en: "- a" }',
  COMMENT:
    'from the # on, the value would be left out as a comment: put double quotes around it: name: "fixes #5"',
  DUPLICATE_KEY: "this field stands here twice: keep one",
  MULTIPLE_DOCS: "a line of --- ends the file's data: remove it",
  TAB_AS_INDENT: "indent with spaces, not with a tab",
  TAG_RESOLVE_FAILED: 'a value that begins with ! needs double quotes around it: name: "!value"',
  UNEXPECTED_TOKEN:
    "something stands behind a value's end: put double quotes around the whole value, and write \\\" for a quote in it",
};
const anchors = 'a value that begins with * or & needs double quotes around it: name: "*value*"';

const brackets =
  "a bracket or a comma is missing: { en: …, zh: … }, [one, two]; a value that has such signs in it needs double quotes";

/** A YAML parser's complaint in an author's words. `line`: the line that it is about. */
export function yamlMessage(code: YamlFault, message: string, line: string): string {
  if (/^\s*```/.test(line)) return "the file holds YAML alone: remove the line with ```";
  if (/^\s*(?:- )?[\w-]+：/.test(line))
    return "behind a field's name stands a half-width colon and a space: name: value";
  if (/^\s*(?:- )?[\w-]+:[^\s/]/.test(line))
    return "a space stands between a field's colon and its value: name: value";
  if (/ALIAS|ANCHOR|PROP/.test(code) || /alias/i.test(message)) return anchors;
  if (code === "BLOCK_AS_IMPLICIT_KEY" && !/: .*: /.test(line)) return indented;
  if (/flow/i.test(message)) return brackets;
  if (code === "MISSING_CHAR" || code === "MULTILINE_IMPLICIT_KEY") {
    if (message.includes("quote")) return "a value that begins with a quote must end with the same";
    if (/end with|comma|,/i.test(message)) return brackets;
    return "this line is neither a field (name: value) nor an item of a list (- value)";
  }
  return advice[code] ?? "cannot be read here: put double quotes around the value";
}
