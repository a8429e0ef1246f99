import type { SuiteBuilder } from "@/lib/grader/harness/api";
import type { Text } from "@/lib/grader/text";
import type * as counter from "../solution/counter";

export interface Modules {
  readonly counter: typeof counter;
}
export type Builder = SuiteBuilder<Modules>;

export const theCount: Text = { en: "The count", zh: "计数" };
