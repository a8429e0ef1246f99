import { LRUCache } from "lru-cache";
import type { InitializeConfig, MermaidError, Warning } from "mermaid";
import { withoutComments } from "./block";
import { needsLightBackground } from "./own-colors";

export interface Drawing {
  /** SVG for the light theme. Every id in it starts with {@link idPlaceholder}. */
  readonly light: string;
  /** Absent if the author's colors work on one background only. */
  readonly dark?: string;
  /** The background that those colors need, if `dark` is absent. */
  readonly paper?: "light" | "dark";
  readonly width: number;
  /** The diagram's title and description, if it has any. */
  readonly label: string;
}

export interface DiagramProblem {
  /** From 1, in the diagram's source. */
  readonly line: number;
  readonly message: string;
}

export interface DiagramResult {
  /** Absent if the source is invalid. */
  readonly drawing?: Drawing;
  readonly problems: readonly DiagramProblem[];
}

export const idPlaceholder = "mermaid-placeholder-id";

/** The check and the compiler ask for the same diagrams, and the preview does after each edit. */
const cache = new LRUCache<string, Promise<DiagramResult>>({ max: 500 });

/** Draws a Mermaid diagram. Mermaid is loaded on the first call. */
export function drawDiagram(source: string): Promise<DiagramResult> {
  const drawn = cache.get(source) ?? draw(source);
  cache.set(source, drawn);
  drawn.catch(() => cache.delete(source));
  return drawn;
}

const config: InitializeConfig = {
  securityLevel: "strict",
  // Its CSS variables need relative colors, which older browsers lack.
  output: { cssVariables: false },
  // A chart's first line would be too pale to see on white.
  themeVariables: { xyChart: { plotColorPalette: "#6a6fdc, #e8590c, #0c9b8c, #c2419a, #b08800" } },
};

async function draw(source: string): Promise<DiagramResult> {
  const { default: mermaid } = await import("mermaid");
  try {
    const { config: authorConfig, diagramType } = await mermaid.parse(source);
    // A line at "today" would stay at the day of the build.
    const text = diagramType === "gantt" ? `${source}\ntodayMarker off` : source;
    const render = (overrides: InitializeConfig) =>
      mermaid.render(idPlaceholder, text, { config: { ...config, ...overrides } });
    const hasPalette = authorConfig.themeVariables !== undefined;
    // Without a palette of the author's, the reader's theme decides.
    const light = await render(hasPalette ? {} : { secure: ["theme"] });
    const isDark = hasPalette && /dark/.test(authorConfig.theme ?? "");
    const colors =
      hasPalette || needsLightBackground(source)
        ? ({ paper: isDark ? "dark" : "light" } as const)
        : { dark: removeLinksAndImages((await render({ theme: "dark", secure: ["theme"] })).svg) };
    const svg = removeLinksAndImages(light.svg);
    const problems = light.warnings.flatMap((warning) => problemOf(warning, source));
    if (svg !== light.svg) {
      problems.push({
        line:
          source.split("\n").findIndex((line) => /^\s*(?:click|links?) |\bimg:/.test(line)) + 1 ||
          1,
        message:
          "the diagram is drawn without its links and images. Put them in the text beside it",
      });
    }
    const width = Math.ceil(light.width);
    const label = labelOf(withoutComments(source, svg));
    return { drawing: { light: svg, ...colors, width, label }, problems };
  } catch (error) {
    const { line = 1, shortMessage, message } = error as Partial<MermaidError>;
    const reason = (shortMessage ?? message ?? "").replace(
      /^No diagram type detected.*/,
      "Its first line must name a type, such as flowchart or sequenceDiagram",
    );
    return { problems: [{ line, message: `the diagram is shown as source. ${reason}` }] };
  }
}

/** An image would be requested from another server, and a link may lead nowhere in an export. */
function removeLinksAndImages(svg: string): string {
  return svg
    .replace(/<image\b(?![^>]*\shref="data:)[^>]*?(?:\/>|>[^]*?<\/image>)/g, "")
    .replace(/<a\s[^>]*>/g, "<g>")
    .replaceAll("</a>", "</g>");
}

function problemOf({ message, range, path }: Warning, source: string): DiagramProblem[] {
  // Warnings with a path are about settings, which change only the diagram's style.
  if (path !== undefined) return [];
  const line = source.slice(0, range?.start ?? 0).split("\n").length;
  // Authors cannot install the extension that Mermaid recommends.
  return [{ line, message: `in the diagram: ${message.replace(/ Use @mermaid-js\/.*/, "")}` }];
}

function labelOf(source: string): string {
  const value = (pattern: RegExp) =>
    pattern
      .exec(source)?.[1]
      ?.trim()
      .replace(/^"(.*)"$/, "$1");
  const title = value(/^\s*accTitle\s*:(.+)/m) ?? value(/^\s*(?:pie )?title[: ](?!\s*[-=])(.+)/m);
  const description = value(/^\s*accDescr\s*:(.+)/m) ?? value(/^\s*accDescr\s*\{([^}]+)/m);
  return [title, description].filter(Boolean).join(". ").replace(/\s+/g, " ");
}
