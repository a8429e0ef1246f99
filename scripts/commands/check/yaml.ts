import { readdirSync } from "node:fs";
import path from "node:path";
import { mutantsFile } from "@/lib/contract/source-changes";
import { readText } from "@/lib/files";
import { translationsFile } from "@/lib/grader/publish/translations";
import { breakItFolder } from "@/lib/lab-folder/break-it";
import { tradeOffsFile } from "@/lib/lab-folder/trade-offs";
import { parseTyped } from "@/lib/yaml/document";
import { faultMessages } from "@/lib/yaml/faults";
import { advice, type Finding } from "../../shared/checks/finding";

/** Points out the texts in a lab's YAML files that may not be read as they were typed. Their readers report the errors. */
export function yamlFindings({ folder }: { readonly folder: string }): Finding[] {
  const isOurs = (file: string) =>
    [translationsFile, tradeOffsFile, mutantsFile].includes(file) ||
    (file.startsWith(`${breakItFolder}/`) && file.endsWith(".yaml"));
  return readdirSync(folder, { recursive: true, encoding: "utf8" })
    .map((file) => file.replaceAll(path.sep, "/"))
    .filter(isOurs)
    .sort()
    .flatMap((file) =>
      parseTyped(readText(path.join(folder, file)) ?? "")
        .doubts.filter(({ isError }) => !isError)
        .map(({ line, fault }) =>
          advice("YAML is read as it was typed", `${file}:${line}: ${faultMessages[fault]}`),
        ),
    );
}
