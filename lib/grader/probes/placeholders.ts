import { formatValue, type Value } from "../../contract/value";
import { fillPlaceholders } from "../harness/console";

/** Applies a first string's placeholders. An object is also listed after the text, to unfold. */
export function applyPlaceholders(values: readonly Value[]): readonly Value[] {
  const [first, ...rest] = values;
  if (first?.kind !== "string" || rest.length === 0) return values;
  const objects: Value[] = [];
  const text = fillPlaceholders(first.text, rest, (value) => {
    if (value.entries?.length) objects.push(value);
    return value.kind === "string" ? value.text : formatValue(value, 0);
  });
  return [{ ...first, text }, ...objects, ...rest];
}
