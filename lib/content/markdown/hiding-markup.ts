/** Tells from its opening whether markup of a tool that the lesson has not declared hides text. */
import { argumentsOf, containerMeaning, hidesContent, withOptions } from "./containers";

/** Matches a template that may decide who sees its text. Showing it as a quotation would publish that text. */
export const mayBePrivate =
  /false|site\.|page\.|show|hid[de]|draft|staff|student|\bta\b|答|private|secret|speaker|instructor|teacher|encrypt|detail|spoil|collaps|dropdown|expand|toggle|accordion|solution|answer/i;

/** Matches a spoiler, or a fold of MkDocs that starts closed. */
const spoiler = /^(?:\|\||>!|\?\?\?(?!\+))/;
/** The group is what follows the fence of a block, a shortcode, a tag or a list of attributes. */
const opening =
  /^(?::{3,}|\/{3,}|!!!|\?\?\?\+|={3}[!+]*|\{\{[<%]|\{%-?|\{:)(.*?)(?:-?[%>]?\}\}?)?\s*$/;

export function hidesText(written: string): boolean {
  if (spoiler.test(written)) return true;

  const rest = opening.exec(written)?.[1] ?? "";
  const { named, words, strings, classes } = argumentsOf(rest.replace(/\[.*/, ""));
  const [name = ""] = words;
  // Notes about Ansible or Helm quote conditions too.
  if (/^(?:if|unless|capture)$/.test(name)) return mayBePrivate.test(rest);

  const names = written.startsWith("=") ? ["tab"] : [name, ...classes];
  const container = withOptions({ value: written, names, title: strings[0] }, named);
  return hidesContent(containerMeaning(container));
}
