import path from "node:path";
import { fillDocs } from "@/lib/content/docs";
import { root } from "../labs";
import { labFiles } from "../new/lab-files";
import { interfaceTable } from "./interface-table";

export const labDocsFile = "docs/authoring-labs.md";

const contract = path.join(root, "lib/contract/lab.ts");
const testApi = path.join(root, "lib/grader/harness/api.ts");

/** A file of the lab that `npm run new -- lab unique-keys` begins with, as it is. */
const begun = (file: string) => (): string =>
  `\`\`\`${path.extname(file) === ".patch" ? "diff" : "ts"}\n${labFiles("unique-keys")[file]?.trimEnd()}\n\`\`\``;

/** The page about labs with its tables made anew from the types that labs are written against. */
export const fillLabDocs = (markdown: string): string =>
  fillDocs(markdown, {
    "begun-lab": begun("lab.ts"),
    "begun-starter": begun("starter/unique.ts"),
    "begun-solution": begun("solution/unique.ts"),
    "begun-tests": begun("tests.ts"),
    "begun-mutant": begun("mutants/sorts.patch"),
    lab: () => interfaceTable(contract, "LabDefinition"),
    file: () => interfaceTable(contract, "LabFile"),
    milestone: () => interfaceTable(contract, "Milestone"),
    opening: () => interfaceTable(contract, "Opening"),
    context: () => interfaceTable(testApi, "TestContext"),
    expectation: () => interfaceTable(testApi, "Expectation"),
  });
