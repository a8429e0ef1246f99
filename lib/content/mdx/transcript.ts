/** A `console` block is a transcript: commands after `$ `, each followed by its output. */

export interface TranscriptStep {
  readonly command: string;
  readonly output: string;
  /** The command's line in the block, from 1. */
  readonly line: number;
}

/** Text before the first command belongs to no step. */
export function parseTranscript(text: string): TranscriptStep[] {
  // Group 1 is the command, with its lines that continue after a backslash. Group 2 is the output up to the
  // next `$ `.
  return [...text.matchAll(/^\$ ((?:.*\\\n)*.*)((?:\n(?!\$ ).*)*)/gm)].map((match) => ({
    command: match[1] ?? "",
    output: (match[2] ?? "").slice(1),
    line: text.slice(0, match.index).split("\n").length,
  }));
}
