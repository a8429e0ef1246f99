/** The letters and digits of generated names (apimachinery's rand.String). */
const randomCharacter = "[bcdfghjklmnpqrstvwxz24-9]";

export type Mask = readonly [pattern: RegExp, placeholder: string];

/** The parts of kubectl's output that differ from run to run. */
export const commonMasks: readonly Mask[] = [
  // This removes the prefix of a klog line: level, date, time, process id and source location.
  [/^[IWE]\d{4} \d\d:\d\d:\S+ +\d+ \S+\] /gm, ""],
  [/\b\w{8}-\w{4}-\w{4}-\w{4}-[\da-f]{12}\b/g, "<uid>"],
  [/\b\w{3}, \d\d \w{3} 20\d\d [\d:]{8} \+0000/g, "<time>"],
  [/(?<=\d:|nodePort"?: ?)3[0-2]\d{3}\b/g, "<node-port>"],
  // These match a pod template's hash, and the random suffix of a generated name.
  [new RegExp(`(?<=[a-z\\d]-|hash[=": ]+)${randomCharacter}{7,10}\\b`, "g"), "<hash>"],
  [new RegExp(`(?<=[a-z\\d>]-)${randomCharacter}{5}\\b`, "g"), "<random>"],
];

/** A lesson's output may also come from another cluster, at another moment. */
const masks: readonly Mask[] = [
  [/\b20\d\d-\d\d-\d\dT[\d:]{8}(\.\d+)?Z/g, "<time>"],
  [/(?<=resourceVersion[\\":=\s]+)\d+/gi, "<version>"],
  [/\b127\.0\.0\.1:\d+/g, "<server>"],
  [/\b\d{1,3}(\.\d{1,3}){3}\b(?!\/)/g, "<ip>"],
  ...commonMasks,
  [/(?<=^|[ (])(\d+[smhd]){1,2}(?=[ )]|$)/gm, "<age>"],
];

function linesOf(output: string, ignored: readonly Mask[]): string[] {
  return ignored
    .reduce((text, [pattern, placeholder]) => text.replace(pattern, placeholder), output)
    .split("\n")
    .map((line) => line.trim().replace(/\s+/g, " "))
    .filter((line) => line !== "");
}

function matchesLine(shown: string, actual: string): boolean {
  const parts = shown.split("...").map((part) => part.replace(/[$()*+.?[\\\]^{|}]/g, "\\$&"));
  return new RegExp(`^${parts.join(".*")}$`).test(actual);
}

/** Whether a lesson shows this output. In `shown`, `...` is any text, and alone on a line any number of lines. */
export function matchesOutput(shown: string, actual: string): boolean {
  return matchesLines(linesOf(shown, masks), linesOf(actual, masks));
}

/** As {@link matchesOutput}, for an output that is the same in every run. */
export function matchesExactly(shown: string, actual: string): boolean {
  return matchesLines(linesOf(shown, []), linesOf(actual, []));
}

function matchesLines(shown: readonly string[], lines: readonly string[]): boolean {
  // The numbers of actual lines that the shown lines so far can account for.
  let ends = [0];
  for (const line of shown) {
    const [first] = ends;
    if (first === undefined) return false;
    ends =
      line === "..."
        ? Array.from({ length: lines.length - first + 1 }, (_, i) => first + i)
        : ends.flatMap((end) =>
            end < lines.length && matchesLine(line, lines[end] ?? "") ? [end + 1] : [],
          );
  }
  return ends.includes(lines.length);
}
