import * as z from "zod";

/** What a schema's complaint is in an author's words; each says what the field must be. For `safeParse`'s `error`. */
export function fieldMessage(issue: z.core.$ZodRawIssue): string | undefined {
  const { input } = issue;
  switch (issue.code) {
    case "invalid_type":
      return issue.expected === "string"
        ? mustBeText(input)
        : `${found(input)}${expected(issue.expected, issue.inst)}`;
    case "invalid_value":
      return `${found(input)}must be ${issue.values.map(String).join(" or ")}`;
    case "unrecognized_keys": {
      const fields = issue.inst instanceof z.ZodObject ? Object.keys(issue.inst.shape) : [];
      return `has no field ${issue.keys.map((key) => `"${key}"`).join(", ")}; there are ${fields.join(", ")}`;
    }
    case "too_small":
      return issue.origin === "array"
        ? `needs at least ${issue.minimum} ${issue.minimum === 1 ? "item" : "items"}`
        : `must be ${issue.inclusive ? "at least" : "more than"} ${issue.minimum}`;
    case "too_big":
      return issue.origin === "array"
        ? `has room for ${issue.maximum} items`
        : `must be at most ${issue.maximum}`;
    case "invalid_format":
      return issue.format === "url"
        ? `${found(input)}must be a full address, as https://example.com/page`
        : `${found(input)}is not of its form`;
    case "invalid_key":
      return "has a name that is no id";
    case "invalid_union":
      return `${found(input)}is not of its form`;
    default:
      return undefined;
  }
}

export function mustBeText(input: unknown): string {
  return `${found(input)}must be text${quoted(input)}`;
}

function found(input: unknown): string {
  if (input === undefined) return "is missing; it ";
  if (input === null || input === "") return "is empty; it ";
  return typeof input === "object" || Number.isNaN(input) ? "" : `"${String(input)}" `;
}

/** Text that YAML has read as something else. */
function quoted(input: unknown): string {
  if (input === undefined || input === null) return "";
  return typeof input === "object"
    ? ': put double quotes around a value that has ": ", a bracket or a brace in it'
    : ": put it in double quotes";
}

function expected(type: string, schema: unknown): string {
  switch (type) {
    case "object":
    case "record":
      return `must be an entry with ${schema instanceof z.ZodObject ? Object.keys(schema.shape).join(", ") : "names and values"}, each on a line of its own`;
    case "array":
      return "must be a list: each item on a line of its own, behind a hyphen and a space";
    case "boolean":
      return "must be true or false";
    case "int":
      return "must be a whole number";
    default:
      return "must be a number";
  }
}
