import { commonMasks, type Mask } from "@/scripts/shared/content-check/replay/output";

/** The parts of an output that differ from run to run, and their placeholders. */
const masks: readonly Mask[] = [
  [/\b20\d\d-\d\d-\d\dT[\d:]{8}\.\d{6}Z/g, "<microtime>"],
  [/\b20\d\d-\d\d-\d\dT[\d:]{8}Z/g, "<time>"],
  [/(?<=resourceVersion[\\":\s]+)\d+/gi, "<version>"],
  [/\bhttps?:\/\/127\.0\.0\.1:\d+/g, "<server>"],
  [/\b10\.(96|128)\.\d+\.\d+\b(?!\/)/g, "<cluster-ip>"],
  ...commonMasks,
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
