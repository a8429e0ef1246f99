/** A rule that reports every node that one of the selectors matches. */
export function forbid(selectors, message) {
  return {
    createOnce: (context) =>
      Object.fromEntries(
        selectors.map((selector) => [selector, (node) => context.report({ node, message })]),
      ),
  };
}
