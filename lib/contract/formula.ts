/** A formula as the build typesets it. */
export interface TypesetFormula {
  /** KaTeX's output: HTML to look at, and MathML for screen readers. */
  readonly html: string;
  /** Whether it has its own line. */
  readonly display?: boolean;
  /** The URL path of the style sheet that the HTML needs. */
  readonly styles: string;
}
