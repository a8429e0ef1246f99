const hasAttribute = (element, wanted) =>
  element.openingElement?.attributes.some(({ name }) => name?.name === wanted);

function isMarked(node) {
  return Boolean(node) && (hasAttribute(node, "translate") || isMarked(node.parent));
}

/** Reports the elements that a browser's translator would break. */
export const survivesTranslation = {
  createOnce: (context) => ({
    JSXElement(node) {
      const { name } = node.openingElement.name;
      if (["code", "kbd", "pre", "samp"].includes(name) && !isMarked(node))
        context.report({ node, message: 'Add translate="no", or browsers will translate code.' });
      if (name === "option" && !hasAttribute(node, "value")) {
        context.report({
          node,
          message: "Add a value, or the translated label becomes the value.",
        });
      }
    },
  }),
};
