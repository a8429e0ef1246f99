import ts from "typescript";
import { hasModifier } from "./declarations";
import { wrapExpression, type Edit } from "./edits";

/** Only a lab's tests pass `__threw`. */
const handler = "catch(__error){__threw?.(__error);throw __error}";

/**
 * Returns edits that report the exceptions of a class's constructor and field initializers to the
 * harness. Whoever calls `new` may catch one, and the test then fails far from the mistake.
 */
export function reportConstructorErrors(
  source: ts.SourceFile,
  { members }: ts.ClassLikeDeclaration,
  depth: number,
): Edit[] {
  return members.flatMap((member): Edit[] => {
    if (ts.isConstructorDeclaration(member) && member.body) {
      const start = member.body.getStart(source);
      const end = member.body.end;
      return [
        { at: start, end: start + 1, text: "{try{" },
        { at: end - 1, end, text: `}${handler}}` },
      ];
    }
    const value = ts.isPropertyDeclaration(member) ? member.initializer : undefined;
    if (!value || !mayThrow(value) || hasModifier(member, ts.SyntaxKind.DeclareKeyword)) return [];
    const [open, close] = wrapExpression(
      [value.getStart(source), value.end],
      depth + 1,
      "(()=>{try{return(",
    );
    return [open, { ...close, text: `)}${handler}})()` }];
  });
}

/** A wrapper would also take the field's name away from a function or a class. */
const mayThrow = (value: ts.Expression): boolean =>
  !(ts.isLiteralExpression(value) || ts.isFunctionLike(value) || ts.isClassLike(value));
