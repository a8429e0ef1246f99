/**
 * Expands the tags that Liquid (Jekyll), Nunjucks (GitBook) and Jinja (MkDocs' macros) share: variables,
 * includes, comments, raw text and simple conditions. Other tags stay, for the lesson's reader to report.
 */
import { isSettings, isOff, getSetting, textAt, type Settings } from "../source/settings";
import { argumentsIn, literal, replaceDirectives, type Template } from "./template";

export interface LiquidSettings {
  readonly variables: Settings;
  /** The files that an include may mean. */
  readonly filesFor: (name: string, tag: string) => readonly string[];
  /** Expands a tag that only this tool has. */
  readonly tag?: (name: string, rest: string, written: string) => string | undefined;
}

const blockPattern = (name: string) =>
  String.raw`\{%-?\s*${name}\s*-?%\}(?<${name}>[^]*?)\{%-?\s*end${name}\s*-?%\}`;
/** A condition that has no other condition in it, and no `elsif`. */
const condition = String.raw`\{%-?\s*(?<keyword>if|unless)\s(?<test>[^%]*?)-?%\}(?<branches>(?:(?!\{%-?\s*(?:if|unless|els?if|for)\b)[^])*?)\{%-?\s*end\k<keyword>\s*-?%\}`;
/** Matches a raw block, a comment block, a condition, any other `{% tag %}`, or `{{ output }}`. */
const directive = new RegExp(
  // `{%-` also removes the white space before it.
  String.raw`(?:(?<!\s)\s+(?=\{%-\s*comment))?(?:${blockPattern("raw")}|${blockPattern("comment")}|${condition}` +
    String.raw`|\{%-?\s*(?<tag>[\w-]+)(?<rest>(?:(?!\{%)[^]){0,2000}?)-?%\}|\{\{-?(?<output>[^{}\n]+?)-?\}\})`,
  "g",
);

export function expandLiquid(text: string, template: Template, settings: LiquidSettings): string {
  const variables = { ...settings.variables };
  const expand = (inner: string, more: Settings = {}) =>
    expandLiquid(inner, template, { ...settings, variables: { ...variables, ...more } });

  function expandTag(name: string, rest: string, written: string): string | undefined {
    const [, assigned, expression = ""] = /^\s*(\w+)\s*=(.*)/s.exec(rest) ?? [];
    if (/^(?:assign|set)$/.test(name) && assigned) {
      variables[assigned] = valueOf(expression, variables);
      return variables[assigned] === undefined ? undefined : "";
    }
    const toolResult = settings.tag?.(name, rest, written);
    if (toolResult !== undefined || !name.startsWith("include")) return toolResult;
    const { 0: file = "", ...named } = argumentsIn(expand(rest));
    const include = Object.fromEntries(
      Object.entries(named).map(([key, value = ""]) => [
        key,
        rest.includes(`${key}=${value}`) ? (valueOf(value, variables) ?? value) : value,
      ]),
    );
    const { start, end } = name === "include-markdown" ? named : {};
    const between = (all: string) => {
      const after = start ? all.split(start)[1] : all;
      return end ? after?.split(end)[0] : after;
    };
    return template.include(written, settings.filesFor(file, name), {
      ...((start ?? end) !== undefined && { select: between }),
      expand: (inner) => expand(inner, { include }),
    });
  }

  return replaceDirectives(text, directive, ({ written, groups, isInCode }) => {
    const { raw, comment, keyword, test = "", branches = "", tag, rest = "", output = "" } = groups;
    if (raw !== undefined) return literal(raw, isInCode);
    if (comment !== undefined) return isInCode ? template.report("left-out", written, "") : "";

    if (keyword) {
      const holds = isTrue(test, variables);
      if (holds === undefined) return isInCode ? template.report("template", written) : undefined;
      const [first = "", second = ""] = branches.split(/\{%-?\s*else\s*-?%\}/);
      const [shown, dropped] = holds === (keyword === "if") ? [first, second] : [second, first];
      if (dropped.trim()) template.report("left-out", written.slice(0, written.indexOf("%}") + 2));
      return expand(shown);
    }
    // In code, this is usually part of an example for Ansible or Salt.
    if (tag === "set" && isInCode) return template.report("template", written);
    if (tag) {
      return (
        expandTag(tag, rest, written) ??
        (isInCode ? template.report("template", written) : undefined)
      );
    }

    if (!belongsToSite(output, variables)) return undefined;
    const value = textAt(valueOf(output, variables));
    // A link works without the old site's address, but a command does not.
    const needsAddress = /\b(?:site\.url|absolute_url)\b/.test(output);
    if (isInCode && needsAddress && !value?.includes("://"))
      return template.report("template", written);
    if (value !== undefined || !isKnown(output, variables)) return value;

    const isEmpty = /^\s*(?:include\.\w+|site\.(?:base)?url)\s*$/.test(output);
    return isEmpty ? "" : isInCode ? template.report("template", written) : undefined;
  });
}

/**
 * Whether an expression uses one of the site's variables or URL filters. Any other expression is an
 * example, such as a Go template for kubectl or Helm, even if it is also valid Liquid.
 */
function belongsToSite(expression: string, variables: Settings): boolean {
  if (/\|\s*(?:relative|absolute)_url\b/.test(expression)) return true;
  const withoutStrings = expression.replace(/"[^"]*"|'[^']*'/g, '""');
  const operands = [...withoutStrings.matchAll(/(?:^|[:(])\s*([\w-]+)/g)];
  return operands.some(([, name = ""]) => Object.hasOwn(variables, name));
}

/** Whether an expression reads a member of one of the tool's objects, as `site.title` does. */
function isKnown(expression: string, variables: Settings): boolean {
  return isSettings(variables[/^\s*(\w+)\./.exec(expression)?.[1] ?? ""]);
}

/** Undefined if the condition is not about the tool's variables, or is too complex. */
function isTrue(test: string, variables: Settings): boolean | undefined {
  const [, name = "", operator, other = ""] =
    /^\s*([\w.-]+)\s*(?:([=!]=)\s*("[^"]*"|'[^']*'|[\w.]+)\s*)?$/.exec(test) ?? [];
  if (name === "false") return false;
  if (!isKnown(name, variables) && !Object.hasOwn(variables, name)) return undefined;
  const value = valueOf(name, variables);
  if (!operator) return value !== undefined && value !== null && !isOff(value);
  return (textAt(value) === (textAt(valueOf(other, variables)) ?? other)) === (operator === "==");
}

/** The value of a text, a number or a variable, after its filters. Undefined if one of them is unknown. */
function valueOf(expression: string, variables: Settings): unknown {
  const [first = "", ...filters] = (expression.match(/(?:"[^"]*"|'[^']*'|[^|])+/g) ?? []).map(
    (part) => part.trim(),
  );
  const start = /^(?:"[^"]*"|'[^']*')$/.test(first)
    ? first.slice(1, -1)
    : getSetting(variables, ...first.replace(/\[["']?([^\]"']*)["']?\]/g, ".$1").split("."));
  return filters.reduce((value, filter) => {
    const [, name, argument = ""] = /^(\w+)\s*[:(]?(.*?)\)?$/.exec(filter) ?? [];
    const text = textAt(value);
    const other = textAt(valueOf(argument, variables)) ?? "";
    if (name === "default") return text ?? other;
    if (text === undefined) return undefined;
    if (name === "relative_url" || name === "absolute_url")
      return text.replace(/^(?!\/|\w+:)/, "/");
    if (name === "prepend") return other + text;
    if (name === "append") return text + other;
    return /^(?:escape|strip|markdownify|safe)$/.test(name ?? "") ? text : undefined;
  }, start);
}
