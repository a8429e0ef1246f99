import type { SourceFiles } from "../../contract/report";
import { scratchFile } from "../../contract/scratch-test";
import type { CompiledFor } from ".";

/**
 * Lets the compiler accept a scratch test among the files. The server never calls this. The test
 * counts as given code, so it gets no probes and no advice.
 */
export function withScratchTest(lab: CompiledFor, files: SourceFiles): CompiledFor {
  const text = files[scratchFile];
  if (text === undefined) return lab;
  return {
    ...lab,
    files: [...lab.files, { path: scratchFile, readonly: true }],
    starter: { ...lab.starter, [scratchFile]: text },
  };
}
