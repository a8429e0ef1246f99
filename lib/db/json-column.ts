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

/**
 * Reads one row for a page or a job about many students, which a damaged row must not break.
 * @param row names the row in the log, such as `draw 123`
 * @returns undefined if the row is damaged
 */
export function tryReading<Value>(row: string, read: () => Value): Value | undefined {
  try {
    return read();
  } catch (error) {
    console.error(`Could not read ${row}. Restore the row from a backup.`, error);
    return undefined;
  }
}
