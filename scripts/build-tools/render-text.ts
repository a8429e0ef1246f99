import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import type { ReactNode } from "react";
import { bundle } from "@/lib/config/bundle.mjs";
import { codeLanguages, isCodeLanguage } from "@/lib/content/schema/code";
import type { RenderText } from "@/lib/content/assemble/check-content";
import { diskFiles, type ContentFiles } from "@/lib/content/files/files";
import { dependOn, reuseSaved } from "@/lib/content/files/reuse";
import { projectPath, projectRoot } from "@/lib/content/files/root";
import type { renderMdx } from "@/lib/content/compile/render";
import { digest } from "@/lib/files";
import { en as lessonMessages } from "@/lib/i18n/messages/lesson";
import type { mdxComponents } from "@/lib/ui/mdx/components";
import { comesBuilt } from "../launcher/root.mjs";
import { course, toolFile } from "./project";

interface Bundle {
  readonly mdxComponents: typeof mdxComponents;
  readonly renderMdx: typeof renderMdx;
  readonly renderToStaticMarkup: (node: ReturnType<typeof renderMdx>) => string;
}

const source = `
export { mdxComponents } from "./lib/ui/mdx/components";
export { renderMdx } from "./lib/content/compile/render";
export { renderToStaticMarkup } from "react-dom/server";
`;

/** Renders texts with the components that pages use, so that the check finds what only a reader would. */
export async function textRenderer(files?: ContentFiles): Promise<RenderText> {
  const code =
    course || comesBuilt
      ? readFileSync(toolFile(rendererFile), "utf8")
      : await bundleRenderer(files);
  // A check whose results are all saved renders nothing.
  let loaded: RenderText | undefined;
  const render: RenderText = (text, locale) => (loaded ??= loadRenderer(code))(text, locale);
  return Object.assign(render, { version: digest(code) });
}

function loadRenderer(code: string): RenderText {
  const { mdxComponents, renderMdx, renderToStaticMarkup } = load(code);

  const components = mdxComponents({
    strings: {
      copy: "copy",
      copied: "copied",
      copyFailed: "copyFailed",
      code: (title) => title,
      tryOnKind: "tryOnKind",
      realOutput: "realOutput",
      simulatedOutput: "simulatedOutput",
      table: "table",
      task: "task",
      missingImage: "missingImage",
      note: "note",
      tip: "tip",
      warning: "warning",
      changed: (since) => since,
      later: "later",
      predict: lessonMessages.mdx.predict,
      definitionOf: (term) => term,
      diagram: "diagram",
      diagramWithoutTitle: "diagramWithoutTitle",
      diagramSource: "diagramSource",
      enlarge: lessonMessages.mdx.enlarge,
    },
    languageName: (language) => (isCodeLanguage(language) ? codeLanguages[language] : language),
    term: (id) => ({ term: id, definition: id }),
    href: (written) => written,
    figure: (_name, _caption, alternative) => alternative,
    scene: ({ children }) => children,
    tour: ({ children }) => children,
    tourRecord: ({ children }) => children,
    cluster: (_mission, text) => text,
    prediction: ({ question, replies, outcome }) => [
      question,
      replies.map(({ text }) => text),
      outcome,
    ],
    exercise: ({ task, mistakes, shownAnswer }) => [
      task,
      mistakes.map(({ text }) => text),
      shownAnswer,
    ],
    compare: (blocks) => blocks.map(({ code }) => code),
    belowHeading: () => null,
  });

  // The course's own components were tried when their text was read.
  const Island = ({ children }: { children?: ReactNode }) => children;
  return (text) => void renderToStaticMarkup(renderMdx(text, { ...components, Island }));
}

/** The name of the finished bundle among the tools for courses. */
export const rendererFile = "renderer.cjs";

/** The components import style sheets, which Node does not read, and React's production build renders much faster. */
export async function bundleRenderer(
  files: ContentFiles = diskFiles(projectRoot()),
): Promise<string> {
  const { code } = await reuseSaved(files, "renderer", bundleSource, source);
  return code;
}

async function bundleSource(files: ContentFiles) {
  const { outputFiles, metafile } = await bundle({
    absWorkingDir: projectRoot(),
    metafile: true,
    stdin: { contents: source, resolveDir: projectRoot(), loader: "ts" },
    outdir: projectPath("build", "check"),
    write: false,
    bundle: true,
    platform: "node",
    format: "cjs",
    jsx: "automatic",
    define: { "process.env.NODE_ENV": '"production"' },
    logLevel: "error",
  });
  await dependOn(files, Object.keys(metafile.inputs));
  const code = outputFiles.find(({ path }) => path.endsWith(".js"))?.text ?? "";
  return { code, issues: [] };
}

function load(code: string): Bundle {
  const module = { exports: {} as Bundle };
  new Function("require", "module", "exports", code)(
    createRequire(projectPath("package.json")),
    module,
    module.exports,
  );
  return module.exports;
}
