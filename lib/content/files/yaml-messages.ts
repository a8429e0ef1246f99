import type { YAMLError } from "yaml";

export type YamlFault = YAMLError["code"] | "COMMENT";

const indented = "this line is indented differently from the lines around it";

/** A message with a fix, for each YAML parser error that an author is likely to cause. */
const advice: Partial<Record<YamlFault, string>> = {
  BAD_DQ_ESCAPE: 'invalid escape sequence. Inside double quotes, write a backslash twice: "\\\\"',
  BAD_INDENT: indented,
  BAD_SCALAR_START:
    'a value that begins with `, @ or % needs double quotes around it: name: "`value`"',
  BLOCK_AS_IMPLICIT_KEY:
    'a value that contains a colon and a space needs double quotes around it: name: "one: two"',
  BLOCK_IN_FLOW:
    'inside { } or [ ], a value that contains YAML syntax needs double quotes: { en: "- a" }',
  COMMENT:
    'the text after # would be ignored as a comment. Put double quotes around the value: name: "fixes #5"',
  DUPLICATE_KEY: "duplicate field. Remove one of the two",
  MULTIPLE_DOCS: "--- starts a second YAML document, which is not supported. Remove the line",
  TAB_AS_INDENT: "indent with spaces, not with a tab",
  TAG_RESOLVE_FAILED: 'a value that begins with ! needs double quotes around it: name: "!value"',
  UNEXPECTED_TOKEN:
    'unexpected text after the value. Put double quotes around the whole value, and write \\" for a quote inside it',
};
const anchors = 'a value that begins with * or & needs double quotes around it: name: "*value*"';

const brackets =
  "a bracket or a comma is missing: { en: …, zh: … }, [one, two]; a value that contains these characters needs double quotes";

/** Rewords a YAML parser error for authors. `line` is the text of the line with the error. */
export function yamlMessage(code: YamlFault, message: string, line: string): string {
  if (/^\s*```/.test(line)) return "this file must contain only YAML. Remove the line with ```";
  if (/^\s*(?:- )?[\w-]+：/.test(line))
    return "use a half-width colon and a space after the field name: name: value";
  if (/^\s*(?:- )?[\w-]+:[^\s/]/.test(line)) return "add a space after the colon: name: value";
  if (/ALIAS|ANCHOR|PROP/.test(code) || /alias/i.test(message)) return anchors;
  if (code === "BLOCK_AS_IMPLICIT_KEY" && !/: .*: /.test(line)) return indented;
  if (/flow/i.test(message)) return brackets;
  if (code === "MISSING_CHAR" || code === "MULTILINE_IMPLICIT_KEY") {
    if (message.includes("quote"))
      return "the closing quote is missing. End the value with the quote that it starts with";
    if (/end with|comma|,/i.test(message)) return brackets;
    return "this line is neither a field (name: value) nor a list item (- value)";
  }
  return advice[code] ?? "invalid YAML. Try putting double quotes around the value";
}
