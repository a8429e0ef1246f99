/** The first release's import path, which labs of other courses may use. */
export type * from "../contract/report";
export type { CompilerFindings as Checked } from "../contract/report";
