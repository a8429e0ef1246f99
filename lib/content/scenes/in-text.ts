/** Runs the `<Scene>`s of a text, and hands their frames to the compiler. */
import type { Code, Nodes, Root } from "mdast";
import { visit } from "unist-util-visit";
import { messageOf } from "@/lib/contract/message-of";
import type { SceneScript } from "@/lib/contract/scene-script";
import type { Text } from "@/lib/contract/text";
import type { ContentIssue } from "../issues/issue";
import type { ContentFiles } from "../files/files";
import { projectRoot } from "../files/root";
import { loadLabScene } from "./lab-scene";
import { SceneError, SceneFieldError } from "../issues/scene-error";
import { startAfter } from "./repair";
import { scriptOf, type SceneSource } from "./script";
import { parseScene, readWrittenScene } from "./written-scene";

type Element = Extract<Nodes, { type: "mdxJsxFlowElement" | "mdxJsxTextElement" }>;

export interface TextScene {
  readonly name: string | undefined;
  readonly caption: string;
  /** The JSON of its `SceneScript`, in both languages. */
  readonly script: string;
}

/**
 * Runs the scenes of a text, in order.
 * @param files the files of a computation that depends on the scenes
 * @throws SceneError
 */
export async function scenesOf(tree: Root, files?: ContentFiles): Promise<TextScene[]> {
  const scenes: TextScene[] = [];
  const lastShown = new Map<string | undefined, SceneScript<Text>>();
  for (const element of sceneElements(tree)) {
    const name = attribute(element, "name");
    let source: SceneSource | undefined;
    try {
      source = await sourceOf(element, name, files);
      const wholeScript = await scriptOf(source, attribute(element, "set"));
      const script = startAfter(lastShown.get(name), wholeScript);
      lastShown.set(name, script);
      const caption = attribute(element, "caption") ?? "";
      scenes.push({ name, caption, script: JSON.stringify(script) });
    } catch (error) {
      if (error instanceof SceneError) throw error;
      const tag = name ? `<Scene name="${name}">` : "<Scene>";
      const line = error instanceof SceneFieldError ? source?.lineOf?.(error.path) : undefined;
      throw new SceneError(
        `${tag}: ${messageOf(error)}`,
        line ?? element.position?.start.line ?? 1,
        error,
      );
    }
  }
  return scenes;
}

/** The warnings about the YAML of a text's scenes. Their errors are found when they run. */
export function findSceneWarnings(tree: Root, file: string): ContentIssue[] {
  return sceneElements(tree)
    .flatMap((element) => yamlIn(element) ?? [])
    .flatMap((yaml) => parseScene(yaml, file).issues)
    .filter(({ level }) => level === "warning");
}

/** Remark plugin: gives each `<Scene>` its frames as the property `script`, in place of its YAML. */
export function placeScenes(scenes: readonly TextScene[]) {
  return (tree: Root): void =>
    sceneElements(tree).forEach((element, index) => {
      const yaml = yamlIn(element);
      if (yaml) element.children.splice((element.children as Nodes[]).indexOf(yaml), 1);
      const value = scenes[index]?.script ?? "";
      element.attributes.push({ type: "mdxJsxAttribute", name: "script", value });
    });
}

async function sourceOf(
  element: Element,
  name: string | undefined,
  files: ContentFiles | undefined,
): Promise<SceneSource> {
  const yaml = yamlIn(element);
  if (element.type === "mdxJsxTextElement")
    throw new Error("put it on a line of its own, with blank lines around it");
  if (name !== undefined && !yaml) return loadLabScene(name, projectRoot(), files);
  if (name === undefined && yaml) return readWrittenScene(yaml);
  throw new Error('it needs either name="<lab>/<scene>" or a yaml block with its steps');
}

function sceneElements(tree: Root): Element[] {
  const found: Element[] = [];
  visit(tree, (node) => {
    const isElement = node.type === "mdxJsxFlowElement" || node.type === "mdxJsxTextElement";
    if (isElement && node.name === "Scene") found.push(node);
  });
  return found;
}

function yamlIn(element: Element): Code | undefined {
  return (element.children as Nodes[]).find(
    (child): child is Code => child.type === "code" && child.lang === "yaml",
  );
}

function attribute(element: Element, name: string): string | undefined {
  const found = element.attributes.find((it) => it.type === "mdxJsxAttribute" && it.name === name);
  return typeof found?.value === "string" ? found.value : undefined;
}
