import type { Nodes } from "mdast";
import { toString } from "mdast-util-to-string";

const symbols = new Map(
  `alpha α beta β gamma γ delta δ epsilon ε varepsilon ε zeta ζ eta η theta θ kappa κ lambda λ mu μ
  nu ν xi ξ pi π rho ρ sigma σ tau τ phi φ varphi φ chi χ psi ψ omega ω Gamma Γ Delta Δ Theta Θ
  Lambda Λ Pi Π Sigma Σ Phi Φ Psi Ψ Omega Ω le ≤ leq ≤ ge ≥ geq ≥ ne ≠ neq ≠ lt < gt > approx ≈
  equiv ≡ sim ∼ times × cdot · div ÷ pm ± to → rightarrow → leftarrow ← Rightarrow ⇒ implies ⇒
  iff ⇔ in ∈ notin ∉ subset ⊂ subseteq ⊆ cup ∪ cap ∩ forall ∀ exists ∃ neg ¬ land ∧ lor ∨ infty ∞
  sum Σ prod Π int ∫ sqrt √ partial ∂ nabla ∇ ell ℓ lfloor ⌊ rfloor ⌋ lceil ⌈ rceil ⌉ langle ⟨
  rangle ⟩ mid | dots … ldots … cdots …`
    .match(/\S+ \S+/g)!
    .map((pair) => pair.split(" ") as [string, string]),
);
/** TeX commands that affect only the appearance, and are left out. */
const layoutCommand =
  /^(?:text|math|operatorname|left|right|[bB]ig|boldsymbol|displaystyle|limits|q?quad)/;
const scripts: Readonly<Record<string, string>> = { "^": "⁰¹²³⁴⁵⁶⁷⁸⁹", _: "₀₁₂₃₄₅₆₇₈₉" };

/** A formula as one line of text, for places without typesetting: titles, contents and search. */
export function plainFormula(tex: string): string {
  const parenthesize = (part: string): string => (/^\\?\w+$/.test(part) ? part : `(${part})`);
  // The steps, in order: turn spacing and environments into spaces, write fractions as a/b, raise or lower
  // digits, parenthesize longer scripts and roots, replace commands, remove escapes and braces, and tidy up.
  return tex
    .replace(/\\(?:begin|end|label)\{[^{}]*\}|\\[\\,;:! ]|(?<!\\)[&~]/g, " ")
    .replace(
      /\\[dt]?frac\{([^{}]*)\}\{([^{}]*)\}/g,
      (_, above: string, below: string) => `${parenthesize(above)}/${parenthesize(below)}`,
    )
    .replace(/([\^_])(\d|\{\d+\})/g, (_, sign: string, digits: string) =>
      digits.replace(/\d/g, (digit) => scripts[sign]?.[Number(digit)] ?? digit),
    )
    .replace(
      /([\^_]|\\sqrt)\{([^{}]*)\}/g,
      (_, sign: string, part: string) => `${sign}{${parenthesize(part)}}`,
    )
    .replace(
      /\\([a-zA-Z]+)/g,
      (_, name: string) => symbols.get(name) ?? (layoutCommand.test(name) ? "" : ` ${name} `),
    )
    .replace(/\\([^])|[{}]/g, "$1")
    .replaceAll("'", "′")
    .replace(/\s+/g, " ")
    .replace(/(?<=\() | (?=\))/g, "")
    .trim();
}

/** Like mdast's `toString`, with formulas as plain text instead of TeX, and without MDX's comments. */
export function plainText(node: Nodes): string {
  if (node.type === "mdxTextExpression") return "";
  if (node.type === "math" || node.type === "inlineMath") return plainFormula(node.value);
  return "children" in node ? node.children.map(plainText).join("") : toString(node);
}
