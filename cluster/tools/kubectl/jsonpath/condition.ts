import { parseShortPath } from "./print";

/** Parses the `{path}=value` of `kubectl wait --for=jsonpath=`. Without a value, the path must exist. */
export function parseJsonPathCondition(text: string): (object: object | undefined) => boolean {
  // A double equals sign belongs to a filter.
  const [path = "", written, ...rest] = text.split(/(?<!=)=(?!=)/);
  if (rest.length > 0) {
    throw new Error(
      "jsonpath wait format must be --for=jsonpath='{.status.readyReplicas}'=3 or --for=jsonpath='{.status.readyReplicas}'",
    );
  }
  if (path === "") throw new Error("jsonpath expression cannot be empty");
  const valuesOf = parseShortPath(path);
  if (written === "") {
    throw new Error(
      "jsonpath wait has to have a value after equal sign, like --for=jsonpath='{.status.readyReplicas}'=3",
    );
  }
  const wanted = written?.replace(/^['"]+|['"]+$/g, "").trim();

  return (object) => {
    const values = object ? valuesOf(object) : [];
    if (values.length > 1) throw new Error("given jsonpath expression matches more than one value");
    if (values.length === 0 || wanted === undefined) return values.length > 0;
    if (typeof values[0] === "object" && values[0] !== null)
      throw new Error("jsonpath leads to a nested object or list which is not supported");
    return String(values[0]).trim() === wanted;
  };
}
