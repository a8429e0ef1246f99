import type { KatexOptions } from "katex";
import type { Nodes } from "mdast";
import { visit } from "unist-util-visit";
import type { TypesetFormula } from "@/lib/contract/formula";
import { formulasFolder } from "./folder";
import { isFormula, type Formula } from "./syntax";

/** A formula that only defines commands has no output. */
export type Typesetting = { readonly output?: TypesetFormula; readonly problem?: string };

/** Commands that notes written for MathJax use, and that KaTeX lacks. */
const extraMacros = { "\\mbox": "\\text{#1}", "\\textsc": "\\text{#1}" };

/** MathJax accepts these inside a sentence too, but KaTeX does not. */
const onlyDisplayed = /\\begin\{(?:align|alignat|equation|gather|split|CD)\*?\}|\\tag\b/;

/**
 * Typesets a text's formulas in order, so that each can use the commands that earlier ones define.
 * KaTeX is loaded only if there is one.
 */
export async function typesetFormulas(tree: Nodes): Promise<Map<Formula, Typesetting>> {
  const formulas: Formula[] = [];
  visit(tree, (node) => void (isFormula(node) && formulas.push(node)));
  if (formulas.length === 0) return new Map();
  const { default: katex } = await import("katex");
  const styles = `${formulasFolder}/${katex.version}/katex.css`;
  const macros: NonNullable<KatexOptions["macros"]> = { ...extraMacros };

  function typeset(formula: Formula): Typesetting {
    const tex = forKatex(formula.value);
    const display = formula.type === "math" || !!formula.data?.display || onlyDisplayed.test(tex);
    // In KaTeX, only a command that exists can be redefined.
    for (const [, name = ""] of tex.matchAll(/\\renewcommand\s*\{?\s*(\\[a-zA-Z]+)/g))
      macros[name] ??= "";
    try {
      const html = katex.renderToString(tex, {
        displayMode: display,
        macros,
        globalGroup: true,
        // Strict mode objects to Chinese text, and to characters that KaTeX's fonts lack, such as ①.
        // Browsers take those from another font.
        strict: "ignore",
        trust({ command }) {
          throw new Error(`${command} is not supported`);
        },
      });
      return html.includes("<mrow></mrow><annotation") ? {} : { output: { html, display, styles } };
    } catch (error) {
      const { rawMessage, message } = error as Error & { rawMessage?: string };
      return { problem: rawMessage ?? message };
    } finally {
      // KaTeX keeps its own state among the macros, under names with an @.
      for (const name of Object.keys(macros)) if (name.includes("@")) delete macros[name];
    }
  }
  return new Map(formulas.map((formula) => [formula, typeset(formula)]));
}

/** Rewrites the LaTeX that KaTeX spells differently. */
function forKatex(tex: string): string {
  // A percent sign would start a comment, and silently drop the rest of the line.
  const percent = tex.includes("\n") ? /(?<=\d)%/g : /(?<!\\)%/g;
  return tex
    .replace(percent, "\\%")
    .replace(/\\(?:label|require)\{[^{}]*\}/g, "")
    .replace(/\\(?:re)?newcommand\*?/g, "\\renewcommand")
    .replace(
      /\\DeclareMathOperator(\*?)\s*\{?(\\[a-zA-Z]+)\}?\s*\{([^{}]*)\}/g,
      "\\renewcommand{$2}{\\operatorname$1{$3}}",
    )
    .replace(/\\begin\{eqnarray\*?\}/g, "\\begin{darray}{rcl}")
    .replace(/\\end\{eqnarray\*?\}/g, "\\end{darray}")
    .replace(/\\(begin|end)\{(?:multline\*?|displaymath)\}/g, "\\$1{gathered}")
    .replace(/\\(begin|end)\{flalign(\*?)\}/g, "\\$1{align$2}");
}
