/**
 * Readers that parse the database's JSON columns whose types are declared in lib/contract. The
 * reader of any other JSON column is in the file that declares its type.
 */
import type { Question, Solution } from "@/lib/contract/generated-question";
import type { GradingRules } from "@/lib/contract/mission";
import type { Recording } from "@/lib/contract/recording";
import type { SourceFiles } from "@/lib/contract/report";
import type { Text } from "@/lib/contract/text";
import { createJsonReader } from "@/lib/db/json-column";

export const readQuestion = createJsonReader<Question>("Draw.question");
export const readSolution = createJsonReader<Solution>("Draw.solution or Draw.correctedSolution");
export const readGradingRules = createJsonReader<GradingRules>("Draw.judging");
export const readParameters = createJsonReader<Record<string, unknown>>("Draw.parameters");

export const readRecording = createJsonReader<Recording>("MissionRun.recording");
export const readSources = createJsonReader<SourceFiles>("MissionRun.sources");

export const readSecretQuestions = createJsonReader<string[]>("Exam.secretQuestions");
/** Null stands for the pool of the previous task. */
export const readPool = createJsonReader<string[] | null>("ExamTask.pool");

export const readScoreTitle = createJsonReader<Text>("ScoreChange.title");
