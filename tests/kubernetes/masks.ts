/** The letters and digits of generated names (apimachinery's rand.String). */
const random = "[bcdfghjklmnpqrstvwxz24-9]";

/** The parts of an output that differ from run to run, and their placeholders. */
const masks: readonly (readonly [RegExp, string])[] = [
  [/^[IWE]\d{4} \d\d:\d\d:\S+ +\d+ \S+\] /gm, ""],
  [/\b\w{8}-\w{4}-\w{4}-\w{4}-[\da-f]{12}\b/g, "<uid>"],
  [/\b20\d\d-\d\d-\d\dT[\d:]{8}\.\d{6}Z/g, "<microtime>"],
  [/\b20\d\d-\d\d-\d\dT[\d:]{8}Z/g, "<time>"],
  [/\b\w{3}, \d\d \w{3} 20\d\d [\d:]{8} \+0000/g, "<time>"],
  [/(?<=resourceVersion[\\":\s]+)\d+/gi, "<version>"],
  [/\bhttps?:\/\/127\.0\.0\.1:\d+/g, "<server>"],
  [/\b10\.(96|128)\.\d+\.\d+\b(?!\/)/g, "<cluster-ip>"],
  [/(?<=\d:|nodePort"?: ?)3[0-2]\d{3}\b/g, "<node-port>"],
  [new RegExp(`(?<=[a-z\\d]-|hash[=": ]+)${random}{7,10}\\b`, "g"), "<hash>"],
  [new RegExp(`(?<=[a-z\\d>]-)${random}{5}\\b`, "g"), "<random>"],
];

/** Replaces what is random or depends on time, and makes every gap between columns three spaces wide. */
export function masked(output: string, namespace: string): string {
  const text = masks.reduce(
    (result, [pattern, placeholder]) => result.replace(pattern, placeholder),
    output.replaceAll(namespace, () => "$NS"),
  );
  const hasAges = /\b(AGE|Age|LAST SEEN)\b/.test(text);
  return (hasAges ? text.replace(/(?<=^| )(\d+[smhd]){1,2}(?= |$)/gm, "<age>") : text)
    .replace(/(?<=\S)[ \t]{2,}/g, "   ")
    .replace(/[ \t]+$/gm, "");
}
