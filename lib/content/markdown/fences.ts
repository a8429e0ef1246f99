/** Code blocks that are MyST directives, Obsidian admonitions, Quarto cells or mdBook's examples. */
import type { Code } from "mdast";
import { withoutMagicComments, withoutNotations } from "./code-comments";
import {
  argumentsOf,
  containerMeaning,
  hidesContent,
  meaningOf,
  optionsOf,
  withOptions,
} from "./containers";
import type { Builder } from "./rules";
import { imageOf } from "./links";
import { gap, type Item } from "./nodes";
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

  const body = code.value.slice(optionsText.length);
  const argument = after.trim();
  const at = { position: code.position, value: info };
  const markdown = (): Item[] =>
    builder.read(reading.fragment(body, lineOf(code) + optionsText.split("\n").length));

  // Two directives enclose the cells of a solution.
  if (name === "solution-start")
    return [builder.open("{gated", "{solution-end}", { ...at, names: ["solution"] })];
  if (name === "solution-end") return [{ ...at, type: "closing", key: "{gated" }];

  if (name === "code-tab" && !reading.isMdx) {
    const [lang = "text", ...title] = argument.split(" ");
    const tab = { ...at, names: ["tab"], title: title.join(" ") || lang };
    return builder.build(tab, [{ ...code, lang, meta: null, value: body }]);
  }

  if (admonition || meaningOf([name])) {
    const names = [name === "mdx-code-block" ? "div" : name];
    // The argument of a solution is the label of its exercise.
    const title = name === "solution" ? "" : argument;
    const container = withOptions(
      { ...at, names, title, isCallout: name.startsWith("ad-") },
      named,
    );
    return reading.isMdx && !hidesContent(containerMeaning(container))
      ? [code]
      : builder.build(container, markdown());
  }

  if (name === "math" && !reading.isMdx)
    return [{ type: "math", value: body, position: code.position }];
  if (/^(?:figure|image)$/.test(name) && !reading.isMdx) {
    const firstLine = code.position && {
      ...code.position,
      end: {
        ...code.position.start,
        offset: reading.source.indexOf("\n", code.position.start.offset),
      },
    };
    const image = imageOf(
      { ...Object.fromEntries(named), url: argument },
      { position: firstLine },
      reading,
    );
    return [gap, image, gap, ...markdown()];
  }

  const isCodeDirective = /^(?:code|code-block|code-cell|sourcecode)$/.test(name);
  if (/^(?:literal)?include$/.test(name))
    reading.warn(code, `the file ${argument} is not included. Copy its text here`);
  else if (
    !isCodeDirective &&
    !/^(?:r|python|julia|bash|sh|sql|ojs|js|dot|mermaid|c|cpp)$/i.test(name)
  )
    reading.warn(code, `the directive {${name}} is not supported, and is shown as a code block`);
  const block: Code = {
    ...code,
    lang: (isCodeDirective ? argument : name) || "text",
    meta: null,
    value: body || argument,
  };
  // knitr's `collapse` joins the code and its output, and hides nothing.
  named.delete("collapse");
  named.delete("label");
  const cell = withOptions({ ...at, names: isLeftOut ? ["hidden"] : [] }, named);
  return hidesContent(containerMeaning(cell)) ? builder.build(cell, [block]) : [block];
}

function readCode(code: Code, info: string, builder: Builder): Item[] {
  const { reading } = builder;
  const isHidden = hiddenFlag.test(info.replace(/"[^"]*"|'[^']*'|\[[^\]]*\]/g, ""));
  if (isHidden && reading.applies("other-tools", code, info, true))
    return builder.build({ position: code.position, value: info, names: ["hidden"] }, [code]);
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
