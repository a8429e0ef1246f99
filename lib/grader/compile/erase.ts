import { parse as parseJavaScript, type Program } from "acorn";
import { blankSourceFile } from "ts-blank-space";
import ts from "typescript";
import type { Text } from "../../contract/text";
import { applyEdits } from "./edits";
import { CompileError } from "./error";
import { parseTree, positionOf } from "./parse";
import type { Rewriting } from "./syntax";

const errorTexts = {
  grouping: {
    en: "Put parentheses around what `as` or `satisfies` belongs to: without the type, this expression would mean something else.",
    zh: "请给 `as` 或 `satisfies` 所作用的部分加上括号：去掉类型之后，这个表达式的含义会改变。",
  },
  other: {
    en: "This TypeScript syntax is not available in a lab.",
    zh: "实验中不能使用这种 TypeScript 语法。",
  },
} satisfies Record<string, Text>;

/**
 * Replaces the types of a parsed file with blanks, so that all other characters keep their offsets.
 * The caller still has to apply the edits of the `Rewriting`.
 */
export function eraseTypes(source: ts.SourceFile, { masks }: Rewriting): string {
  let refused: ts.Node | undefined;
  const javaScript = blankSourceFile(
    masks.length === 0 ? source : applyMasks(source, masks),
    (node) => {
      if (!isLowered(node)) refused ??= node;
    },
  );
  if (refused) {
    throw new CompileError(
      ts.isAsExpression(refused) || ts.isSatisfiesExpression(refused)
        ? errorTexts.grouping
        : errorTexts.other,
      positionOf(source, refused.getStart(source)),
    );
  }
  return javaScript;
}

/** Whether lower.ts rewrites this node. ts-blank-space leaves such nodes unchanged. */
function isLowered(node: ts.Node): boolean {
  return ts.isEnumDeclaration(node) || ts.isTypeAssertionExpression(node) || ts.isModifier(node);
}

function applyMasks(source: ts.SourceFile, masks: Rewriting["masks"]): ts.SourceFile {
  const characters = source.text.split("");
  for (const [at, end] of masks) {
    for (let i = at; i < end; i++) if (!/[\n\r]/.test(characters[i] as string)) characters[i] = " ";
  }
  return parseTree(source.fileName, characters.join(""));
}

/**
 * Finds the early errors that TypeScript's parser accepts, such as a name declared twice or a
 * `break` outside a loop. Engines would find them too, but their messages differ and some give no
 * position.
 */
export function checkEarlyErrors(
  source: ts.SourceFile,
  erased: string,
  { edits }: Rewriting,
): Program {
  const { text, sourceOffset } = applyEdits(erased, edits);
  try {
    return parseJavaScript(text, { ecmaVersion: "latest", sourceType: "module" });
  } catch (error) {
    if (!(error instanceof SyntaxError) || !("pos" in error)) throw error;
    throw new CompileError(
      error.message.replace(/ \(\d+:\d+\)$/, ""),
      positionOf(source, sourceOffset(Number(error.pos))),
    );
  }
}
