/** Each column that stores JSON has one reader, so the type of its value is stated in one place. */

/**
 * The site checks a value before it stores it, so the reader trusts its shape.
 * @param column its name, such as `Draw.question`
 */
export function createJsonReader<Value>(column: string): (json: string) => Value {
  return (json) => {
    try {
      return JSON.parse(json) as Value;
    } catch (cause) {
      throw new Error(
        `A value of the column ${column} is not valid JSON. Restore it from a backup.`,
        { cause },
      );
    }
  };
}
