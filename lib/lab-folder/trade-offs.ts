import path from "node:path";
import * as z from "zod";
import type { TradeOffs } from "@/lib/contract/solutions";
import type { Text } from "@/lib/contract/text";
import { readText } from "@/lib/files";
import { parseLabYaml } from "@/lib/grader/publish/lab-yaml";
import { mustBeText } from "@/lib/yaml/field-messages";

export const tradeOffsFile = "trade-offs.yaml";

/** The trade-offs as their author wrote them, perhaps in one language only. */
export type WrittenTradeOffs = TradeOffs<string | Partial<Text>>;

const nonEmptyString = z.string().trim().min(1, "must not be empty");
/** A text in YAML: a string, or `en` and `zh` below it. */
export const writtenText = z.union(
  [
    nonEmptyString,
    z
      .strictObject({ en: nonEmptyString.exactOptional(), zh: nonEmptyString.exactOptional() })
      .refine(({ en, zh }) => en ?? zh, {
        message: "needs `en`, `zh` or both",
        when: ({ issues }) => issues.length === 0,
      }),
  ],
  { error: ({ input }) => mustBeText(input) },
);
const schema = z.strictObject({
  question: writtenText,
  reference: writtenText,
  alternative: writtenText.exactOptional(),
  upstream: writtenText.exactOptional(),
});

/**
 * @returns undefined if the lab has no such file
 * @throws LabError if the file is malformed
 */
export function readTradeOffs(folder: string): WrittenTradeOffs | undefined {
  const file = path.join(/* turbopackIgnore: true */ folder, tradeOffsFile);
  const source = readText(file);
  return source === undefined ? undefined : parseLabYaml(schema, file, source);
}
