const mostEntries = 1_000;

/**
 * Caches the results of a parser. A cluster repeats the same few texts, such as `"100m"`, thousands
 * of times. The results outlive a test, so hand students' code a copy and never the result itself.
 */
export function memoize<T extends object>(parse: (text: string) => T): (text: string) => T {
  const results = new Map<string, T>();
  return (text) => {
    let result = results.get(text);
    if (result === undefined) {
      result = parse(text);
      if (results.size >= mostEntries) results.clear();
      // Students' code is not type-checked, and an object can change.
      if (typeof text === "string") results.set(text, result);
    }
    return result;
  };
}
