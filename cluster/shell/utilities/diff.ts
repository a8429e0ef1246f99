import { normalDiff, unifiedDiff } from "@/cluster/basics/printers/text-diff";
import { inputOf } from "../input";
import { CommandError, numberOf, parseOptions, type Call } from "../process";

/** The headers of the unified format have no times, because simulated files have none. */
export async function diff(call: Call): Promise<number> {
  const { options, operands } = parseOptions(
    call.args,
    "u|unified U= q|brief s|report-identical-files i|ignore-case w|ignore-all-space b|ignore-space-change N|new-file",
  );
  if (operands.length !== 2) throw new CommandError("usage: diff [-uqsiwbN] FILE1 FILE2", 2);
  const texts: string[] = [];
  for (const name of operands) {
    const isEmpty = options.has("N") && name !== "-" && !call.files.exists(call.path(name));
    texts.push(isEmpty ? "" : await inputOf(call, [name], 2));
  }
  const [first = "", second = ""] = texts;
  const normalizeLine = (line: string): string => {
    const text = options.has("i") ? line.toLowerCase() : line;
    if (options.has("w")) return text.replace(/\s+/g, "");
    return options.has("b") ? text.replace(/\s+/g, " ").trimEnd() : text;
  };
  const isSame = (a: string, b: string): boolean => {
    call.spend(1 + (a.length + b.length) / 100);
    return normalizeLine(a) === normalizeLine(b);
  };
  const isUnified = options.has("u") || options.has("U");
  const context = Math.max(0, Math.floor(numberOf(options.get("U")?.[0] ?? "3")));
  const changes = isUnified
    ? unifiedDiff(first, second, isSame, context)
    : normalDiff(first, second, isSame);
  const names = `Files ${operands.join(" and ")}`;
  if (changes === "") {
    if (options.has("s")) call.stdout(`${names} are identical\n`);
    return 0;
  }
  const header = isUnified ? `--- ${operands[0]}\n+++ ${operands[1]}\n` : "";
  call.stdout(options.has("q") ? `${names} differ\n` : header + changes);
  return 1;
}
