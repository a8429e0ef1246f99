import type { Bindings, Sort } from "./bindings";
import type { Finding } from "./finding";
import type { Range, Tokens } from "./tokens";

/** A rule that looks at the tokens from one index. Unlike the syntax tree, tokens are reliable in a file with errors. */
export type TokenRule = (file: Words, index: number) => Finding | undefined;

/** The fields of Kubernetes' objects that are dictionaries. */
export const dictionaryFields = /^(labels|annotations|matchLabels|nodeSelector)$/;

/** The methods, of all three languages, that change a collection's size. */
const resizers =
  /^(push|pop|popleft|shift|unshift|splice|append|extend|insert|remove|add|delete|discard|clear)$/;

/** A file's tokens, and what is known about its names. */
export class Words {
  readonly tokens: Tokens;
  readonly #bindings: Bindings;
  /** The names that are declared as in Python or Go, which TypeScript's parser does not see. */
  readonly #declared = new Set<string>();
  readonly #reassigned = new Set<string>();
  /** The variables and fields that get a new value or a new size after their declaration. */
  readonly #changed = new Set<string>();
  readonly #used = new Set<string>();

  constructor(tokens: Tokens, bindings: Bindings) {
    this.tokens = tokens;
    this.#bindings = bindings;
    tokens.list.forEach(({ kind, text }, i) => {
      const isResized =
        tokens.is(i + 1, ".") && tokens.is(i + 3, "(") && resizers.test(tokens.at(i + 2).text);
      const isAssigned = tokens.is(i + 1, "=") && this.#reassigned.has(text);
      if (isResized || isAssigned || tokens.is(i + 1, "+=", "-=", "++", "--"))
        this.#changed.add(text);
      if (kind !== "name") return;
      this.#used.add(text);
      if (tokens.is(i + 1, "=", ":=") || tokens.is(i - 1, "def", "func")) this.#declared.add(text);
      if (tokens.is(i + 1, "=", "+=", "-=", "*=", "/=", "++", "--")) this.#reassigned.add(text);
    });
  }

  /** Whether the token is a name that the student has not declared anywhere in the file. */
  isUnknown(index: number): boolean {
    const { kind, text, end } = this.tokens.at(index);
    const bindings = this.#bindings;
    return (
      kind === "name" &&
      bindings.isWhole &&
      !this.#declared.has(text) &&
      !bindings.declares(text) &&
      !bindings.isDeclaredAt(end)
    );
  }

  declares(name: string): boolean {
    return this.#declared.has(name) || this.#bindings.declares(name);
  }

  keywordFor(name: string): "const" | "let" {
    return this.#reassigned.has(name) ? "let" : "const";
  }

  /** A name for a new variable, which hides none of the student's. */
  unusedName(...names: readonly string[]): string {
    return names.find((name) => !this.#used.has(name)) ?? "…";
  }

  /** Whether an expression may have another value when it is evaluated again. */
  mayChange([from, to]: Range): boolean {
    return this.tokens.list
      .slice(from, Math.min(to, from + 100))
      .some(({ kind, text }) => (kind === "name" || kind === "member") && this.#changed.has(text));
  }

  /** Whether an expression is a variable or a field of an unknown sort, which may be a list. */
  mayBeList(range: Range): boolean {
    const path = /^[\w$#]+(\??\.[\w$#]+)*$/;
    const text = this.tokens.textOf(range);
    return path.test(text) && !/^(true|false|\d+)$/i.test(text) && !this.sortOf(range);
  }

  /** The sort of a list's items, if the list is a variable whose type says so. */
  itemsOf(range: Range): Sort | undefined {
    return this.#bindings.itemsOfName(this.tokens.textOf(range));
  }

  sortOfName(name: string): Sort | undefined {
    return this.#bindings.sortOfName(name, false);
  }

  /** The sort of an expression, if it is a literal, a variable or a field. */
  sortOf([from, to]: Range): Sort | undefined {
    const { tokens } = this;
    const { kind, text } = tokens.at(to - 1);
    if (tokens.is(from, "[") && tokens.next(from) === to) return "list";
    if (to - from === 1) return kind === "string" ? kind : this.sortOfName(text);
    if (kind !== "member") return undefined;
    if (to - from === 3 && tokens.is(from, "this", "self"))
      return this.#bindings.sortOfName(text, true);
    return dictionaryFields.test(text) ? "record" : undefined;
  }
}
