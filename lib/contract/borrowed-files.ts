/** A given file is *borrowed* if students write it in an earlier lab, whose solution may be withheld. */
import type { SourceFiles } from "./report";
import type { Text } from "./text";

export interface BorrowedFile {
  /** The id of the lab in which students write it. */
  readonly owner: string;
  readonly declarations: string;
  /** Only in the copy for a viewer who may open that lab's solution. */
  readonly source?: Text;
}

/** By path. A lab's starter has only their minified code, which runs and is never shown. */
export type BorrowedFiles = Readonly<Record<string, BorrowedFile>>;

/** The file in build/labs/<id> that has each borrowed file's source, by path. It must not be published. */
export const borrowedSourcesFile = "borrowed-sources.json";

/** Starts a file that has only declarations. */
export const declarationsNote: Text = {
  en: "// This file is an earlier lab's reference solution, which is not open to you now. Your code still runs with it.\n\n",
  zh: "// 这个文件是前面某个实验的参考实现，目前不对你开放。运行你的代码时仍会用到它。\n\n",
};

/** The text that an editor shows of each file. */
export function showBorrowed(borrowed: BorrowedFiles | undefined, locale: keyof Text): SourceFiles {
  const texts = Object.entries(borrowed ?? {}).map(([path, { source, declarations }]) => [
    path,
    source?.[locale] ?? declarationsNote[locale] + declarations,
  ]);
  return Object.fromEntries(texts);
}
