/** The first release's import path, which labs of other courses may use. */
export type * from "../contract/text";
