/** Collects the claims of a text that only a run can prove. */
import { checkExercises } from "@/lib/content/check/exercises";
import { checkPredictions } from "@/lib/content/check/predictions";
import { readLessonText, type ParsedLesson } from "@/lib/content/document/lesson-document";
import { predictionsIn } from "@/lib/content/document/predictions";
import {
  predictionScripts,
  replayedCommands,
  type PredictionScript,
  type ReplayedCommand,
} from "@/lib/content/document/replayed-commands";
import type { ContentFiles } from "@/lib/content/files/files";
import { localeOfText } from "@/lib/content/files/text-file";
import type { ContentIssue } from "@/lib/content/issues/issue";
import { exercisesIn } from "@/lib/content/mdx/exercise-parts";
import type { MdxDocument } from "@/lib/content/model/document";
import { digest } from "@/lib/files";
import type { FunctionClaim } from "./functions";

export type Target = Parameters<typeof replayedCommands>[1];

/** Plain data, so that an unchanged text need not be parsed. */
export interface Claims {
  readonly file: string;
  readonly functions: readonly FunctionClaim[];
  /** A digest of the exercises' code. Undefined if the text has none to prove. */
  readonly exercises: string | undefined;
  readonly replayed: Readonly<Record<Target, readonly ReplayedCommand[]>>;
  readonly scripts: readonly PredictionScript[];
}

export async function readLesson(files: ContentFiles, file: string): Promise<ParsedLesson> {
  return readLessonText(files, file, localeOfText(file)!, (await files.read(file)) ?? "");
}

/**
 * A text whose predictions are written wrongly has no claims, and is left to the check that reports that.
 * @returns the text's issues too, so that the claims of a text with errors are not saved
 */
export async function readClaims(
  files: ContentFiles,
  file: string,
): Promise<{ claims: Claims | undefined; issues: readonly ContentIssue[] }> {
  const { text, issues } = await readLesson(files, file);
  const isValid =
    text &&
    !predictionsIn(text.tree).some(({ hasExpression }) => hasExpression) &&
    checkPredictions(text).length === 0;
  return { claims: isValid ? claimsOf(text) : undefined, issues };
}

function claimsOf(text: MdxDocument): Claims {
  const functions = predictionsIn(text.tree)
    .filter(({ run }) => run)
    .map(({ id, line, run, result, kind, answer, pick, values }) => ({
      id,
      line,
      run,
      result,
      kind,
      answer,
      pick,
      values,
    }));
  const code = exercisesIn(text.tree).map(({ starter, checks, answer }) =>
    [starter, checks, answer].map((block) => block?.value),
  );
  const hasExercises = code.length > 0 && checkExercises(text).length === 0;

  return {
    file: text.file,
    functions,
    exercises: hasExercises ? digest(JSON.stringify(code)) : undefined,
    replayed: {
      simulated: replayedCommands(text, "simulated"),
      real: replayedCommands(text, "real"),
    },
    scripts: predictionScripts(text),
  };
}
