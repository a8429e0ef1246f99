import type { LanguageRegistration } from "shiki/core";

/** Prometheus' query language, for which shiki has no grammar. After the language's own lexer: keywords, functions, selectors, durations. */
export const promql: LanguageRegistration = {
  name: "promql",
  scopeName: "source.promql",
  patterns: [
    { match: "#.*$", name: "comment.line.promql" },
    {
      match: "\"(?:[^\"\\\\]|\\\\.)*\"|'(?:[^'\\\\]|\\\\.)*'|`[^`]*`",
      name: "string.quoted.promql",
    },
    {
      match: "\\b(?i:and|or|unless|by|without|on|ignoring|group_left|group_right|offset|bool)\\b",
      name: "keyword.control.promql",
    },
    {
      match: "\\b[0-9]+(?:ms|[smhdwy])(?:[0-9]+(?:ms|[smhdwy]))*\\b",
      name: "constant.numeric.promql",
    },
    { match: "\\b[0-9]+(?:\\.[0-9]+)?(?:[eE][+-]?[0-9]+)?\\b", name: "constant.numeric.promql" },
    {
      match: "\\b[a-z_0-9]+(?=\\s*(?:\\(|(?:by|without)\\s*\\())",
      name: "entity.name.function.promql",
    },
    { match: "=~|!~|!=|==|>=|<=|[-+*/%^=<>]", name: "keyword.operator.promql" },
  ],
  repository: {},
};
