/** An extension of the Markdown parser that turns each match of a pattern into a `mark` node. */
import type { Extension as TreeExtension } from "mdast-util-from-markdown";
import type { Code, Construct, ConstructRecord, State, Token } from "micromark-util-types";
import type {} from "remark-parse";
import type { Processor } from "unified";
import type { Mark } from "./nodes";

declare module "micromark-util-types" {
  interface TokenTypeMap {
    mark: "mark";
    markText: "markText";
  }
  interface Token {
    mark?: Pick<Mark, "rule" | "groups">;
  }
}

export interface MarkRule {
  /** The characters that a match can start with. */
  readonly first: string;
  /** The text of its group `inner` is parsed as inline Markdown. */
  readonly pattern: RegExp;
  /** Is true if a match takes whole lines, and so ends the paragraph above it. */
  readonly isBlock?: boolean;
  /** @param line the line of the parsed text on which the match starts */
  readonly accepts?: (groups: Mark["groups"], written: string, line: number) => boolean;
}

/** Remark plugin, used after remark-parse. Of two rules that match, the earlier one wins. */
export function remarkMarks(this: Processor, rules: Readonly<Record<string, MarkRule>>): void {
  // The tokenizer sees one character at a time, but a pattern needs the text ahead.
  let source = "";
  const parse = this.parser;
  if (!parse) throw new Error("remarkMarks must be used after remark-parse");
  this.parser = (text, file) => parse((source = text), file);

  const flow: ConstructRecord = {};
  const text: ConstructRecord = {};
  for (const [name, rule] of Object.entries(rules)) {
    const hooks = rule.isBlock ? flow : text;
    for (const character of rule.first) {
      ((hooks[character.charCodeAt(0)] ??= []) as Construct[]).push(
        construct(name, rule, () => source),
      );
    }
  }
  const data = this.data();
  (data.micromarkExtensions ??= []).push({ flow, text });
  (data.fromMarkdownExtensions ??= []).push(toNodes);
}

/** micromark gives line endings the codes -5 to -3. */
const isLineEnding = (code: Code): boolean => code !== null && code < -2;

/**
 * Creates a rule's tokenizer. It matches the pattern first, and then consumes the match piece by
 * piece. A `chunkText` piece is parsed as inline Markdown, and a `markText` piece is not.
 */
function construct(name: string, rule: MarkRule, source: () => string): Construct {
  const toLineEnd = rule.isBlock ? String.raw`[^\S\n]*(?=\n|$)` : "";
  const pattern = new RegExp(`(?:${rule.pattern.source})${toLineEnd}`, `dy${rule.pattern.flags}`);

  return {
    name: `mark-${name}`,
    concrete: rule.isBlock,
    tokenize(effects, ok, nok) {
      let end = 0;
      let innerStart = -1;
      let innerEnd = -1;
      let previous: Token | undefined;
      let piece: "chunkText" | "markText" = "markText";
      const offset = (): number => this.now().offset;

      const betweenPieces: State = (code) => {
        // The code -1 is the rest of a tab, and has no offset of its own.
        if (offset() >= end && code !== -1) {
          effects.exit("mark");
          return ok(code);
        }
        if (code === null) return nok(code);
        if (offset() >= innerStart && offset() < innerEnd) {
          piece = "chunkText";
          const chunk = effects.enter(piece, { contentType: "text", previous });
          if (previous) previous.next = chunk;
          previous = chunk;
        } else if (isLineEnding(code)) {
          effects.enter("lineEnding");
          effects.consume(code);
          effects.exit("lineEnding");
          return betweenPieces;
        } else effects.enter((piece = "markText"));
        return consume(code);
      };
      const consume: State = (code) => {
        effects.consume(code);
        if (!isLineEnding(code)) return inPiece;
        effects.exit(piece);
        return betweenPieces;
      };
      const inPiece: State = (code) => {
        const isBoundary = code !== -1 && [end, innerStart, innerEnd].includes(offset());
        if (code !== null && !isBoundary && (piece === "chunkText" || !isLineEnding(code)))
          return consume(code);
        effects.exit(piece);
        return betweenPieces(code);
      };

      return (code) => {
        pattern.lastIndex = offset();
        const match = pattern.exec(source());
        const groups = { ...match?.groups };
        if (!match || rule.accepts?.(groups, match[0], this.now().line) === false) return nok(code);
        if (rule.isBlock && this.interrupt) return ok(code);
        end = pattern.lastIndex;
        [innerStart, innerEnd] = match.indices?.groups?.inner ?? [-1, -1];
        effects.enter("mark").mark = { rule: name, groups };
        return betweenPieces(code);
      };
    },
  };
}

const toNodes: TreeExtension = {
  canContainEols: ["mark"],
  enter: {
    mark(token) {
      const value = this.sliceSerialize(token);
      this.enter({ type: "mark", ...token.mark, value, children: [] } as never, token);
    },
  },
  exit: {
    mark(token) {
      this.exit(token);
    },
  },
};
