import type { Text } from "@/lib/contract/text";

/** A step as it is shown: code, a text, a function's name and its arguments, or a named value. */
export type Step =
  | string
  | Text
  | readonly [string, ...unknown[]]
  | { readonly name: string; readonly value: unknown };

/** The harness cuts a message after 2,000 characters. This limit leaves room for the headings. */
const maxCharacters = 1_900;

const words = {
  en: {
    steps: "Steps:",
    checked: "Checked: ",
    omitted: (count: number) => `(Earlier steps not shown: ${count})`,
  },
  zh: {
    steps: "步骤：",
    checked: "检查：",
    omitted: (count: number) => `（省略了前 ${count} 步）`,
  },
};

/** Returns the broken rule, each step and the checked value, on lines of their own. */
export function describeFailure(rule: Text, steps: readonly Step[], checked?: Step): Text {
  const describeIn = (language: keyof Text): string => {
    const ending = checked ? words[language].checked + formatStep(checked, language) : "";
    const room = maxCharacters - rule[language].length - ending.length;
    const lines = [rule[language], ...listSteps(steps, language, room), ending];
    return lines.filter(Boolean).join("\n");
  };
  return { en: describeIn("en"), zh: describeIn("zh") };
}

/** Lists as many of the last steps as fit into `room` characters. */
function listSteps(steps: readonly Step[], language: keyof Text, room: number): string[] {
  if (steps.length === 0) return [];
  const lines = steps.map((step) => formatStep(step, language));
  while (lines.length > 1 && lines.join("\n").length > room) lines.shift();
  const omitted = steps.length - lines.length;
  if (omitted > 0) lines.unshift(words[language].omitted(omitted));
  return [words[language].steps, ...lines];
}

function formatStep(step: Step, language: keyof Text): string {
  if (typeof step === "string") return `\`${step}\``;
  if ("en" in step) return step[language];
  if ("value" in step) return `\`${step.name} = ${formatCode(step.value)}\``;
  const [name, ...values] = step;
  return `\`${name}(${values.map(formatCode).join(", ")})\``;
}

/** Formats plain data as a literal on one line. Fields that are undefined are left out. */
export function formatCode(value: unknown): string {
  if (typeof value === "string") return JSON.stringify(value);
  if (typeof value !== "object" || value === null) return String(value);
  if (Array.isArray(value)) return `[${value.map(formatCode).join(", ")}]`;
  const fields = Object.entries(value)
    .filter(([, field]) => field !== undefined)
    .map(
      ([key, field]) => `${/^\w+$/.test(key) ? key : JSON.stringify(key)}: ${formatCode(field)}`,
    );
  return fields.length === 0 ? "{}" : `{ ${fields.join(", ")} }`;
}
