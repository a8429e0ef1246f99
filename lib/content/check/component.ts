import type { Nodes } from "mdast";
import type * as z from "zod";
import { errorAt, type ContentIssue } from "../issues/issue";
import { fieldMessage } from "@/lib/yaml/field-messages";
import { isExpression, isHtmlName } from "../mdx/elements";
import type { KnownIds } from "../model/known-ids";
import { componentDocs, type ComponentName } from "../schema/components";

type JsxNode = Extract<Nodes, { type: "mdxJsxFlowElement" | "mdxJsxTextElement" }>;

/** Checks a component's name, its properties and the ids among them. */
export function checkComponent(
  node: JsxNode,
  known: KnownIds,
  file: string,
  line: number,
): ContentIssue[] {
  const { name } = node;
  if (name === null || isHtmlName(name) || node.data?.isIsland) return [];

  if (!Object.hasOwn(componentDocs, name)) {
    const message = `unknown component <${name}>. Import it in an .mdx file, add it to content/mdx-components.tsx, or use one of: ${Object.keys(componentDocs).join(", ")}`;
    return [errorAt("component-unknown", file, line, message)];
  }

  const schema: z.ZodObject = componentDocs[name as ComponentName].props;
  const issues: ContentIssue[] = [];
  const props: Record<string, unknown> = {};
  for (const attribute of node.attributes) {
    if (isExpression(attribute)) {
      const message = `<${name}>: only an .mdx file can have expressions in properties. Write ${asText(attribute)}`;
      issues.push(errorAt("component-props", file, line, message));
    } else if (attribute.type === "mdxJsxAttribute") {
      props[attribute.name] = attribute.value ?? true;
    }
  }
  // The other checks would report such a property as missing.
  if (issues.length > 0) return issues;

  const result = schema.safeParse(props, { error: fieldMessage });
  for (const issue of result.error?.issues ?? []) {
    issues.push(
      errorAt(
        "component-props",
        file,
        line,
        `<${name}> ${issue.path.join(".")}${issue.path.length ? ": " : ""}${issue.message}`,
      ),
    );
  }

  if (name === "Term" && !known.terms.has(String(props.id))) {
    issues.push(
      errorAt(
        "reference-unknown",
        file,
        line,
        `content/glossary.yaml has no term "${String(props.id)}"`,
      ),
    );
  }
  if (name === "Figure" && !known.figures.has(String(props.name))) {
    issues.push(
      errorAt(
        "reference-unknown",
        file,
        line,
        `labs/views.ts has no figure "${String(props.name)}"`,
      ),
    );
  }
  if (name === "Cluster" && typeof props.mission === "string" && !known.missions.has(props.mission))
    issues.push(errorAt("reference-unknown", file, line, `there is no mission "${props.mission}"`));
  return issues;
}

/** How to write a property that is an expression: `answer={3}` becomes `answer="3"`. */
function asText(attribute: JsxNode["attributes"][number]): string {
  if (attribute.type !== "mdxJsxAttribute") return 'each as name="text"';
  const code = typeof attribute.value === "object" ? (attribute.value?.value.trim() ?? "") : "";
  if (code === "true") return `only ${attribute.name}`;
  const [, number, quoted] = /^(?:(-?[\d.]+)|["'`]([^"'`]*)["'`])$/.exec(code) ?? [];
  return `${attribute.name}="${number ?? quoted ?? "text"}"`;
}
