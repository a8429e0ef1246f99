import type { LabManifest } from "./lab";
import type { TestSources } from "./test-sources";

/**
 * The file beside a lab's manifest with the {@link TestSources} of its full bundle. A built-in lab
 * leaves out the texts that `tests.json` has. It includes hidden tests, so it must not be published.
 */
export const fullSourcesFile = "full-sources.json";

/** A lab's tests for somebody who may run the hidden ones. In these, no test is hidden. */
export interface OpenedTests extends Pick<LabManifest, "version" | "tests"> {
  readonly bundle: string;
  readonly sources: TestSources;
}
