import * as z from "zod";
import { courseSchema } from "@/lib/content/schema/course";
import { glossarySchema } from "@/lib/content/schema/glossary";
import { frontMatterSchema } from "@/lib/content/schema/lesson";
import { missionSchema } from "@/lib/content/schema/mission";
import { quizSchema } from "@/lib/content/schema/quiz";

export const jsonFile = (value: unknown): Buffer =>
  Buffer.from(`${JSON.stringify(value, null, 2)}\n`);

/** JSON schemas of what authors write, made from those that the content check uses. */
export function schemaFiles(): Map<string, Buffer> {
  const schemas = {
    course: courseSchema,
    glossary: glossarySchema,
    quiz: quizSchema,
    mission: missionSchema,
    "front-matter": frontMatterSchema,
  };
  return new Map(
    Object.entries(schemas).map(([name, schema]) => [
      `schemas/${name}.json`,
      jsonFile(z.toJSONSchema(schema, { io: "input", target: "draft-7", unrepresentable: "any" })),
    ]),
  );
}

/** Settings that make VS Code use the schemas in `folder`. It applies no schema to MDX, so front matter gets snippets. */
export function editorFiles(folder: string): Map<string, Buffer> {
  const schemas = ["course", "glossary", "quiz", "mission"].map((name) => [
    `${folder}/${name}.json`,
    `content/**/${name}.yaml`,
  ]);
  const snippets = Object.entries(frontMatterSchema.shape).map(([field, { description }]) => [
    field,
    { scope: "markdown,mdx,yaml", prefix: field, body: `${field}: $0`, description },
  ]);
  return new Map([
    [".vscode/settings.json", jsonFile({ "yaml.schemas": Object.fromEntries(schemas) })],
    [
      ".vscode/extensions.json",
      jsonFile({ recommendations: ["redhat.vscode-yaml", "unifiedjs.vscode-mdx"] }),
    ],
    [".vscode/front-matter.code-snippets", jsonFile(Object.fromEntries(snippets))],
  ]);
}
