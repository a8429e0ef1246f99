/** Code blocks that are Obsidian's admonitions, Docusaurus' MDX or mdBook's examples. MyST's and Quarto's are reported. */
import type { Code } from "mdast";
import { withoutMagicComments, withoutNotations } from "./code-comments";
import { argumentsOf, containerMeaning, hidesContent, optionsOf, withOptions } from "./containers";
import type { Builder } from "./rules";
import type { Item } from "./nodes";
import { lineOf } from "./reading";

/**
 * The options at the top of a block: YAML between two lines of ---, or lines such as `:key: value` and
 * `#| key: value`.
 */
const optionLines = /^(?:---\n(?:.*\n){0,20}?---(?:\n|$)|(?:(?:[ \t]*:|#\| *)[\w-]+:.*(?:\n|$))+)/;
const admonitionOptions = /^(?:(?:title|collapse|icon|color):.*(?:\n|$))+/;
/** Matches the flags with which mdoc, tut, Documenter, MDN and Pandoc keep code off the page. */
export const hiddenFlag =
  /^@setup(?!\S)|\s(?:mdoc|tut)(?::[\w-]+)*:(?:invisible|passthrough)\b|(?:[\s,]\.?|\{\.)hidden(?![^\s,}])/;

export function readFence(code: Code, builder: Builder): Item[] {
  const { reading } = builder;
  const info = `${code.lang ?? ""} ${code.meta ?? ""}`.trim();
  // The info string is either `{directive options} argument`, or a bare name such as `ad-note`.
  const [, directive, inBraces = "", admonition, after = ""] =
    /^(?:\{([a-z][\w:-]*)([^}]*)\}|(ad-[\w-]+|spoiler|mdx-code-block|comment)(?!\S))(.*)/i.exec(
      info,
    ) ?? [];
  const name = (directive ?? admonition)?.replace(/^\w+:/, "");
  if (!name) return readCode(code, info, builder);
  const extension =
    name === "mdx-code-block"
      ? "theme-components"
      : name.startsWith("ad-")
        ? "admonition-fences"
        : "other-tools";
  const optionsText = (admonition ? admonitionOptions : optionLines).exec(code.value)?.[0] ?? "";
  const named = new Map([
    ...argumentsOf(inBraces.replaceAll(",", " ").replaceAll(" = ", "=")).named,
    ...optionsOf(optionsText),
  ]);
  const isLeftOut = ["echo", "include"].some((key) => /^f(?:alse)?$/i.test(named.get(key) ?? ""));
  const hides =
    isLeftOut ||
    hidesContent(
      containerMeaning(withOptions({ value: info, names: [name.replace(/-start$/, "")] }, named)),
    );
  if (!reading.applies(extension, code, info, hides)) return [code];

  const names = [name === "mdx-code-block" ? "div" : name];
  const isCallout = name.startsWith("ad-");
  const opening = { position: code.position, value: info, names, title: after.trim(), isCallout };
  const container = withOptions(opening, named);
  if (reading.isMdx && !hidesContent(containerMeaning(container))) return [code];

  const body = code.value.slice(optionsText.length);
  const firstLine = lineOf(code) + optionsText.split("\n").length;
  return builder.build(container, builder.read(reading.fragment(body, firstLine)));
}

function readCode(code: Code, info: string, builder: Builder): Item[] {
  const { reading } = builder;
  const isHidden = hiddenFlag.test(info.replace(/"[^"]*"|'[^']*'|\[[^\]]*\]/g, ""));
  if (isHidden) reading.decline("other-tools", code, info, true);
  if (reading.isMdx) return [code];
  if (reading.has("magic-comments")) return [withoutMagicComments(code)];
  if (reading.has("code-notations")) return [withoutNotations(code)];
  return reading.has("hidden-rust-lines") ? withoutHiddenLines(code, builder) : [code];
}

/** mdBook and rustdoc hide the lines of Rust that start with `# `. A fold has the whole code. */
function withoutHiddenLines(code: Code, builder: Builder): Item[] {
  const hidden = /^([ \t]*)#(?: |$)/;
  const lines = code.value.split("\n");
  if (!/^rust\b/i.test(code.lang ?? "") || !lines.some((line) => hidden.test(line))) return [code];
  const shown = lines.filter((line) => !hidden.test(line)).join("\n");
  const whole = lines.map((line) => line.replace(hidden, "$1")).join("\n");
  const title = builder.reading.isChinese ? "完整代码" : "The whole code";
  return [
    ...(shown.trim() ? [{ ...code, value: shown }] : []),
    ...builder.build({ position: code.position, value: "#", names: ["fold"], title }, [
      { ...code, value: whole },
    ]),
  ];
}
