import type { LanguageHint } from "@/lib/contract/language-hint";
import type { SourceFiles } from "@/lib/contract/report";
import type { Text } from "@/lib/contract/text";
import type { EditorSetup } from "@/lib/ui/workspace/types";
import type { Replacements } from "@/cluster/live/linker/link";

export interface PartSource {
  /** The files that the student may edit. */
  readonly editable: SourceFiles;
  readonly given: SourceFiles;
}

export interface CompileProblem {
  readonly message: string;
  readonly at?: { readonly file: string; readonly line: number } | undefined;
  readonly habits?: readonly LanguageHint[] | undefined;
}

/** The page's services for editing the cluster's parts. Their promises reject if the network or the sandbox fails. */
export interface SourceServices {
  readonly editor: EditorSetup;
  /** Names the roster entry and the assignment under which edits are stored. In practice, they are saved with the attempt. */
  readonly scope?: string;
  /**
   * The source that a part starts with, or the site's reason for withholding it.
   * @param bugs the mission's bugs, each as `lab/mutant`
   */
  load(lab: string, bugs: readonly string[]): Promise<PartSource | { readonly refusal: string }>;
  compile(
    lab: string,
    files: SourceFiles,
  ): Promise<{ modules: Replacements[string]; habits?: readonly LanguageHint[] } | CompileProblem>;
  /** Runs the lab's visible tests, and resolves to the title of the first that fails. */
  test(lab: string, files: SourceFiles): Promise<Text | undefined>;
}
