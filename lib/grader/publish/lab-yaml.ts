import type * as z from "zod";
import { readYaml } from "@/lib/yaml/read";
import { LabError } from "./lab-error";

/**
 * Reads the text of a YAML file in a lab's folder. The lab's check reports its warnings.
 * @throws LabError with the line of each error
 */
export function parseLabYaml<S extends z.ZodType>(
  schema: S,
  file: string,
  text: string,
): z.output<S> {
  const { value, problems } = readYaml(schema, text);
  if (value !== undefined) return value;
  const errors = problems.filter(({ level }) => level === "error");
  throw new LabError(errors.map(({ line, message }) => `${file}:${line}: ${message}`).join("\n"));
}
