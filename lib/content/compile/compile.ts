import { hash } from "node:crypto";
import { compile, type CompileOptions } from "@mdx-js/mdx";
import rehypeShiki from "@shikijs/rehype/core";
import type { Root } from "mdast";
import remarkGfm from "remark-gfm";
import type { ContentFiles } from "../files/files";
import { remember } from "../files/reuse";
import { remarkMdxFormulas } from "../formulas/in-mdx";
import { placeFormulas } from "../formulas/place";
import { placeDiagrams } from "../mermaid/place";
import { placeAttachments } from "../mdx/attachments";
import type { TextAttachments, TextImages, TextLinks } from "../model/assets";
import { attachClosingPunctuation } from "./closing-punctuation";
import { codeBlocks, codeLanguagesIn, normalizeCode } from "./code-blocks";
import { setQuotes } from "./set-quotes";
import { arrangeExercises } from "../mdx/exercise-parts";
import { placeHeadingIds } from "../mdx/heading-ids";
import { highlighterFor } from "./highlighter";
import { captionImages } from "./image-captions";
import { placeImages } from "../mdx/image";
import { joinChinese } from "./join-chinese";
import { layOutLesson } from "./lesson-layout";
import { placeLinks } from "../mdx/links";
import { arrangePredictions } from "../mdx/prediction-parts";
import { gfmOptions, parseMdx } from "../mdx/tree";
import { protectVerbatimText } from "../bundle/nodes";
import { isAuthoring } from "../files/authoring";
import { expandShorthand } from "../mdx/shorthand";
import { placeScenes, scenesOf, type TextScene } from "../scenes/in-text";
import { placeTours, toursOf } from "../tours/in-text";
import type { FinishedTour } from "../tours/load";
import { dependOnTours } from "../tours/recorded";
import type { CompiledMdx } from "../model/types";
import { markKeysUntranslatable } from "./untranslated-keys";

const cache = new Map<string, Promise<CompiledMdx>>();
const cacheLimit = 400;
/** In the preview, a save highlights only the code blocks that it has changed. */
const highlighted: NonNullable<typeof codeBlocks.cache> = new Map();

type Plugins = Pick<CompileOptions, "remarkPlugins" | "rehypePlugins" | "remarkRehypeOptions">;

export interface FootnoteMessages {
  readonly heading: string;
  readonly back: string;
}

/** The inputs for compiling a text, other than its source. */
export interface TextContext {
  readonly links?: TextLinks | undefined;
  readonly attachments?: TextAttachments | undefined;
  /** Set for a lesson. Its tree depends on the file's format, and on which heading is its title. */
  readonly lesson?: { readonly file: string; readonly title: string };
}

/**
 * Compiles a checked text. The same text is compiled once per process.
 * @param body front matter blanked, heading ids marked (see mdx/tree.ts)
 * @param tree the body as the check parsed it, which saves parsing it again
 * @param files with them, a build saves the result, and records the sources of its scenes and tours
 * @throws the compiler's VFileMessage, with line and column, or a SceneError
 */
export async function compileMdx(
  body: string,
  footnotes: FootnoteMessages,
  images: TextImages = {},
  tree?: Root,
  context: TextContext = {},
  files?: ContentFiles,
): Promise<CompiledMdx> {
  const bundle = tree?.data?.bundle;
  // The results of a text's code, such as an included text, are only in its tree.
  const source = bundle ? JSON.stringify(tree) : body;
  const scenes = /[<"]Scene/.test(source) ? await scenesOf(tree ?? parseMdx(body), files) : [];
  const tours = /[<"](Tour|Break)\b/.test(source) ? await toursOf(tree ?? parseMdx(body)) : [];
  if (files && tours.length > 0) await dependOnTours(files);
  const key = hash(
    "sha256",
    JSON.stringify([source, tree?.data, footnotes, images, context, scenes, ...tours]),
  );
  return remember(files, "text", key, () =>
    oncePerProcess(key, async () => {
      const plugins = await pluginsFor(source, footnotes, images, scenes, tours, tree, context);
      const code = String(await compile(body, { ...plugins, outputFormat: "function-body" }));
      return { code, ...(bundle && { bundle }) };
    }),
  );
}

function oncePerProcess(
  key: string,
  compileText: () => Promise<CompiledMdx>,
): Promise<CompiledMdx> {
  const known = cache.get(key);
  if (known) return known;
  const compiled = compileText();
  if (cache.size >= cacheLimit) cache.delete(cache.keys().next().value ?? "");
  cache.set(key, compiled);
  compiled.catch(() => cache.delete(key));
  return compiled;
}

async function pluginsFor(
  body: string,
  footnotes: FootnoteMessages,
  images: TextImages,
  scenes: readonly TextScene[],
  tours: readonly FinishedTour[],
  tree: Root | undefined,
  { links = {}, attachments = {}, lesson }: TextContext,
): Promise<Plugins> {
  const languages = codeLanguagesIn(tree ?? parseMdx(body));
  // A prediction also shows the commands of its transcript by themselves.
  const shiki = await highlighterFor(/[<"]Predict/.test(body) ? [...languages, "bash"] : languages);
  return {
    remarkPlugins: [
      [remarkGfm, gfmOptions],
      ...(tree ? [parsedAs(tree)] : [remarkMdxFormulas, expandShorthand]),
      placeFormulas,
      [placeDiagrams, body],
      () => placeAttachments(attachments),
      [placeLinks, links],
      captionImages,
      [placeImages, images],
      ...(lesson ? [layOutLesson] : []),
      normalizeCode,
      () => placeScenes(scenes),
      () => placeTours(tours),
      placeHeadingIds,
      arrangePredictions,
      arrangeExercises,
      protectVerbatimText,
      joinChinese,
      setQuotes,
      attachClosingPunctuation,
      markKeysUntranslatable,
    ],
    rehypePlugins: [
      [rehypeShiki, shiki, { ...codeBlocks, ...(isAuthoring() && { cache: highlighted }) }],
    ],
    remarkRehypeOptions: {
      clobberPrefix: "",
      footnoteLabel: footnotes.heading,
      footnoteBackLabel: footnotes.back,
    },
  };
}

/** Remark plugin: replaces the parser with a tree that is already parsed. The other plugins change the tree, so they get a copy. */
function parsedAs(tree: Root) {
  return function (this: { parser?: unknown }): void {
    this.parser = () => structuredClone(tree);
  };
}
