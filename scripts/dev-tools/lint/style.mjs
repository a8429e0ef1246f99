/** Rules against code that is packed to save lines. */
import { forbid } from "./forbid.mjs";

// The built-in `curly` cannot express this. Its "multi-line" also reports a single line that Prettier has moved below its
// condition, and its "multi-or-nest" forbids braces around a single line.
const multilineBraces = {
  createOnce(context) {
    function check(node) {
      if (node.type === "BlockStatement" || node.loc.start.line === node.loc.end.line) return;
      context.report({ node, message: "This body has several lines. Put braces around it." });
    }

    return {
      IfStatement({ consequent, alternate }) {
        check(consequent);
        if (alternate && alternate.type !== "IfStatement") check(alternate);
      },
      "ForStatement, ForInStatement, ForOfStatement, WhileStatement, DoWhileStatement": (loop) =>
        check(loop.body),
    };
  },
};

const noPackedDeclaration = {
  createOnce: (context) => ({
    VariableDeclarator(node) {
      if (node.id.type !== "ArrayPattern" || node.init?.type !== "ArrayExpression") return;
      // After a spread, the values' positions are known only at run time.
      if (node.init.elements.some((element) => element?.type === "SpreadElement")) return;
      context.report({ node, message: "Declare each of these variables by itself." });
    },
  }),
};

export const styleRules = {
  "multiline-braces": multilineBraces,
  "no-packed-declaration": noPackedDeclaration,
  "no-literal-spread": forbid(
    [
      "ObjectExpression > SpreadElement > ObjectExpression",
      "JSXSpreadAttribute > ObjectExpression",
    ],
    "Write these properties directly, without spreading an object literal.",
  ),
};
