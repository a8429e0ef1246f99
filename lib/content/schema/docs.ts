import * as z from "zod";
import { environmentSchema } from "@/lib/config/environment";
import { componentDocs } from "./components";
import { courseSchema, lessonEntry } from "./course";
import { missionGoal, missionSchema, missionTraffic } from "./mission";
import { text } from "./text";

/** The pages with parts generated from the schemas. */
export const docsFiles = [
  "docs/lesson-reference.md",
  "docs/mission-reference.md",
  "docs/self-hosting.md",
] as const;

/** Generates the text between `<!-- generated: name -->` and `<!-- end -->`, by name. */
const makers: Readonly<Record<string, () => string>> = {
  course: () => fieldTable(courseSchema),
  lesson: () => fieldTable(lessonEntry),
  mission: () => fieldTable(missionSchema),
  "mission-traffic": () => fieldTable(missionTraffic),
  "mission-goal": () => fieldTable(missionGoal),
  components: () =>
    Object.entries(componentDocs)
      .flatMap(([name, { use, props, example }]) => [
        `### \`<${name}>\``,
        use,
        propertyList(props),
        // An example may contain a code block, so its fence is longer.
        `\`\`\`\`mdx\n${example}\n\`\`\`\``,
      ])
      .filter(Boolean)
      .join("\n\n"),
  settings: () =>
    table(
      ["Variable", "Default", "Meaning"],
      Object.entries(environmentSchema.shape).map(([name, field]) => [
        `\`${name}\``,
        field instanceof z.ZodDefault ? `\`${String(field.def.defaultValue)}\`` : "",
        field.description ?? "",
      ]),
    ),
};

/** Regenerates a page's generated parts from the schemas. */
export function fillDocs(markdown: string): string {
  return markdown.replace(
    /(<!-- generated: ([a-z-]+) -->\n)[\s\S]*?(<!-- end -->)/g,
    (_all, begin: string, name: string, end: string) => {
      const make = makers[name];
      if (!make) throw new Error(`Nothing generates "${name}" for the documentation`);
      return `${begin}\n${make()}\n\n${end}`;
    },
  );
}

/** A property has a description only if the component's example does not explain it. */
function propertyList(props: z.ZodObject): string {
  return Object.entries(props.shape)
    .flatMap(([name, field]) => {
      const { description } = field as z.ZodType;
      return description ? `- \`${name}\`: ${description}` : [];
    })
    .join("\n");
}

/** Name, form and meaning of each field, from the schema's own descriptions. */
function fieldTable(schema: z.ZodObject): string {
  const required = new Set(
    (z.toJSONSchema(schema, { io: "input", unrepresentable: "any" }) as { required?: string[] })
      .required,
  );
  const rows = Object.entries(schema.shape).map(([name, field]) => {
    const type = field as z.ZodType;
    return [
      `\`${name}\`${required.has(name) ? " (required)" : ""}`,
      form(type),
      type.description ?? "",
    ];
  });
  return table(["Field", "Type", "Meaning"], rows);
}

/** A schema in a few words. */
function form(type: z.ZodType): string {
  if (
    type instanceof z.ZodOptional ||
    type instanceof z.ZodDefault ||
    type instanceof z.ZodPrefault
  )
    return form(type.unwrap() as z.ZodType);
  if (Array.isArray(type.meta()?.type)) return "id or object";
  if (type instanceof z.ZodEnum) return type.options.map((option) => `\`${option}\``).join(" or ");
  if (type instanceof z.ZodArray) return `list (${form(type.element as z.ZodType)})`;
  if (type instanceof z.ZodRecord) return "map";
  if (type instanceof z.ZodObject) return "object";
  if (type instanceof z.ZodNumber) return "number";
  if (type instanceof z.ZodBoolean) return "boolean";
  if (type === text.in) return "text, or `{ en, zh }`";
  if (type instanceof z.ZodPipe) return form(type.in as z.ZodType);
  return "text";
}

function table(head: readonly string[], rows: readonly (readonly string[])[]): string {
  const line = (cells: readonly string[]) =>
    `| ${cells.map((cell) => cell.replaceAll("|", "\\|")).join(" | ")} |`;
  return [line(head), line(head.map(() => "---")), ...rows.map(line)].join("\n");
}
