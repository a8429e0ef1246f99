import type * as z from "zod";
import { readYaml, type ReadYaml, type YamlOptions } from "@/lib/yaml/read";
import { errorAt, type ContentIssue } from "../issues/issue";
import { checkEncoding } from "./decode";

export interface YamlPlace {
  readonly file: string;
  /** Line of the file at which the YAML begins, from 1. */
  readonly firstLine?: number;
}

export interface ParsedYaml<T> extends Omit<ReadYaml<T>, "problems"> {
  /** With a value, these are only warnings. */
  readonly issues: readonly ContentIssue[];
}

/** Reads the YAML in a file of content/, and reports its problems at the lines of that file. */
export function parseYaml<S extends z.ZodType>(
  schema: S,
  source: string,
  { file, firstLine = 1 }: YamlPlace,
  options: YamlOptions = {},
): ParsedYaml<z.output<S>> {
  const inFile = (line: number) => line + firstLine - 1;
  const garbled = checkEncoding(file, source) ?? checkConflict(file, source);
  if (garbled) {
    const line = inFile(garbled.line);
    return { issues: [{ ...garbled, line }], lineOf: () => line, keysOf: () => [] };
  }
  const { problems, lineOf, ...read } = readYaml(schema, source, options);
  const issues = problems.map(({ level, kind, line, message }): ContentIssue => {
    const code = kind === "syntax" ? "yaml-syntax" : "field-invalid";
    return { level, code, message, file, line: inFile(line) };
  });
  return { ...read, issues, lineOf: (path) => inFile(lineOf(path)) };
}

/** A merge conflict would otherwise cause several errors, none of which names it. */
function checkConflict(file: string, source: string): ContentIssue | undefined {
  const index = source.split("\n").findIndex((line) => line.startsWith("<<<<<<< "));
  if (index < 0) return undefined;

  const message =
    "a merge conflict begins here. Resolve it, or run npm run stamp-translation -- <lesson> if it is under translated:";
  return errorAt("yaml-syntax", file, index + 1, message);
}
