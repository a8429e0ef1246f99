import * as z from "zod";

/** Rewords a schema error to say what the field must be. For `safeParse`'s `error`. */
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
      return `has no field ${issue.keys.map((key) => `"${key}"`).join(", ")}. Valid fields: ${fields.join(", ")}`;
    }
    case "too_small":
      return issue.origin === "array"
        ? `needs at least ${issue.minimum} ${issue.minimum === 1 ? "item" : "items"}`
        : `must be ${issue.inclusive ? "at least" : "more than"} ${issue.minimum}`;
    case "too_big":
      return issue.origin === "array"
        ? `can have at most ${issue.maximum} items`
        : `must be at most ${issue.maximum}`;
    case "invalid_format":
      return issue.format === "url"
        ? `${found(input)}must be a full URL, such as https://example.com/page`
        : `${found(input)}has an invalid format`;
    case "invalid_key":
      return "is not a valid id. Use lower-case words joined by hyphens";
    case "invalid_union":
      return `${found(input)}has an invalid format`;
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
    ? ': put the value in double quotes if it contains ": ", a bracket or a brace'
    : ": put it in double quotes";
}

function expected(type: string, schema: unknown): string {
  switch (type) {
    case "object":
    case "record":
      return `must be a mapping with ${schema instanceof z.ZodObject ? Object.keys(schema.shape).join(", ") : "keys and values"}, each on its own line`;
    case "array":
      return "must be a list. Put each item on its own line, after a hyphen and a space";
    case "boolean":
      return "must be true or false";
    case "int":
      return "must be a whole number";
    default:
      return "must be a number";
  }
}

/** If a field has several forms and the value has the type of just one, that form's issues say more. */
export function inMatchingForm(issue: z.core.$ZodIssue): z.core.$ZodIssue[] {
  if (issue.code !== "invalid_union") return [issue];
  const [form, ...others] = issue.errors.filter((issues) => !isOtherType(issues));
  if (!form || others.length > 0) return [issue];
  return form.flatMap((each) => inMatchingForm({ ...each, path: [...issue.path, ...each.path] }));
}

function isOtherType(issues: readonly z.core.$ZodIssue[]): boolean {
  return issues.some(
    (issue) =>
      issue.path.length === 0 &&
      (issue.code === "invalid_type" ||
        (issue.code === "invalid_union" && issue.errors.every(isOtherType))),
  );
}

/** Names a field, as in `questions[0].prompt`. */
export function dotted(path: readonly PropertyKey[]): string {
  return path.reduce<string>(
    (text, key) =>
      typeof key === "number" ? `${text}[${key}]` : text ? `${text}.${String(key)}` : String(key),
    "",
  );
}
