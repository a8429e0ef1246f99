/** Each column that stores JSON has one reader, so the type of its value is stated in one place. */

export type Reviver = (key: string, value: unknown) => unknown;
export type JsonReader<Value> = (json: string, reviver?: Reviver) => Value;

/**
 * The site checks a value before it stores it, so the reader trusts its shape.
 * @param column its name, such as `Draw.question`
 */
export function createJsonReader<Value>(column: string): JsonReader<Value> {
  return (json, reviver) => {
    try {
      return JSON.parse(json, reviver) as Value;
    } catch (cause) {
      throw new Error(
        `A value of the column ${column} is not valid JSON. Restore it from a backup.`,
        { cause },
      );
    }
  };
}
