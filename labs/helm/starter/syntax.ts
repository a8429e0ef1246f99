/**
 * One node of a parsed template. The parser has already trimmed the whitespace around `{{-` and
 * `-}}`.
 */
export type Node =
  | { readonly kind: "text"; readonly text: string }
  | { readonly kind: "action"; readonly pipeline: Pipeline }
  | { readonly kind: "template"; readonly name: string; readonly pipeline?: Pipeline }
  | { readonly kind: "break" | "continue" }
  | Block;

export interface Block {
  readonly kind: "if" | "with" | "range";
  readonly pipeline: Pipeline;
  readonly body: readonly Node[];
  /** The nodes after `else`. An `else if` is an `if` nested in here. */
  readonly otherwise: readonly Node[];
}

export interface Pipeline {
  /** The variables to the left of `:=` or `=`, such as `["$key", "$value"]`. */
  readonly variables: readonly string[];
  readonly assigns: boolean;
  readonly commands: readonly (readonly [Operand, ...Operand[]])[];
  readonly where: string;
}

export type Term =
  | { readonly kind: "dot" }
  | { readonly kind: "literal"; readonly value: unknown }
  | { readonly kind: "variable" | "function"; readonly name: string }
  | { readonly kind: "group"; readonly pipeline: Pipeline };

export type Operand = Term & { readonly fields: readonly string[] };

/** Parsed templates by name: each file under its path, and each `define` under its own name. */
export type Templates = Map<string, readonly Node[]>;

export class TemplateError extends Error {
  /**
   * The kind `fail` means that the chart aborted rendering on purpose, by calling `required` or
   * `fail`.
   */
  readonly kind: "parse" | "exec" | "fail";

  constructor(kind: TemplateError["kind"], message: string) {
    super(message);
    this.kind = kind;
  }
}
