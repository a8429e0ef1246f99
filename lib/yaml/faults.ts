/** The mistakes in YAML's syntax that people make, each with its remedy. */
import type { YAMLError } from "yaml";

export const faultMessages = {
  afterValue:
    'unexpected text after the value. Put double quotes around the whole value, and write \\" for a quote inside it',
  anchor: 'a value that begins with * or & needs double quotes around it: name: "*value*"',
  blockInFlow:
    'inside { } or [ ], a value that contains YAML syntax needs double quotes: { en: "- a" }',
  brackets:
    "a bracket or a comma is missing: { en: …, zh: … }, [one, two]; a value that contains these characters needs double quotes",
  colonInText:
    'a value that contains a colon and a space needs double quotes around it: name: "one: two"',
  comment:
    'in YAML, the text after # is ignored as a comment. Put double quotes around the value: name: "fixes #5"',
  duplicate: "duplicate field. Remove one of the two",
  escape: 'invalid escape sequence. Inside double quotes, write a backslash twice: "\\\\"',
  fence: "this file must contain only YAML. Remove the line with ```",
  fullWidthColon: "use a half-width colon and a space after the field name: name: value",
  fullWidthSpace: "this line is indented with full-width spaces. Use plain spaces",
  indentation: "this line is indented differently from the lines around it",
  invalid: "invalid YAML. Try putting double quotes around the value",
  noField: "this line is neither a field (name: value) nor a list item (- value)",
  openQuote: "the closing quote is missing. End the value with the quote that it starts with",
  reservedStart:
    'a value that begins with `, @ or % needs double quotes around it: name: "`value`"',
  secondDocument: "--- starts a second YAML document, which is not supported. Remove the line",
  spaceAfterColon: "add a space after the colon: name: value",
  tab: "indent with spaces, not with a tab",
  tag: 'a value that begins with ! needs double quotes around it: name: "!value"',
} as const;

export type Fault = keyof typeof faultMessages;

const byCode: Partial<Record<YAMLError["code"], Fault>> = {
  BAD_DQ_ESCAPE: "escape",
  BAD_INDENT: "indentation",
  BAD_SCALAR_START: "reservedStart",
  BLOCK_AS_IMPLICIT_KEY: "colonInText",
  BLOCK_IN_FLOW: "blockInFlow",
  MULTIPLE_DOCS: "secondDocument",
  TAB_AS_INDENT: "tab",
  TAG_RESOLVE_FAILED: "tag",
  UNEXPECTED_TOKEN: "afterValue",
};

/** Recognizes a line that was meant as a field, and that YAML reads as plain text. */
export function mistypedField(line: string): Fault | undefined {
  if (/^ *\u3000/.test(line)) return "fullWidthSpace";
  if (/^\s*(?:- )?[\w-]+：/.test(line)) return "fullWidthColon";
  return /^\s*(?:- )?[\w-]+:[^\s/]/.test(line) ? "spaceAfterColon" : undefined;
}

export function isOpenQuote({ code, message }: YAMLError): boolean {
  return code === "MISSING_CHAR" && message.includes("quote");
}

/** The likely cause of a parser's error. `line` is the text of the line with the error. */
export function faultOf(error: YAMLError, line: string): Fault {
  const { code, message } = error;
  if (/^\s*```/.test(line)) return "fence";
  const mistyped = mistypedField(line);
  if (mistyped) return mistyped;
  if (/ALIAS|ANCHOR|PROP/.test(code) || /alias/i.test(message)) return "anchor";
  if (code === "BLOCK_AS_IMPLICIT_KEY" && !/: .*:(\s|$)/.test(line)) return "indentation";
  if (/flow/i.test(message)) return "brackets";
  if (isOpenQuote(error)) return "openQuote";
  if (code === "MISSING_CHAR" || code === "MULTILINE_IMPLICIT_KEY")
    return /end with|comma|,/i.test(message) ? "brackets" : "noField";
  return byCode[code] ?? "invalid";
}
