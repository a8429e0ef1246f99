import * as z from "zod";
import {
  answersSchema,
  discardTrial,
  getExamStanding,
  saveAnswers,
  startExam,
  startSchema,
} from "@/lib/classes/work/sitting";
import { classScope } from "@/lib/site/classes";
import { mutation, query } from "@/lib/site/json-route";

/** The server's clock, and the viewer's times and answers. */
export const GET = query(async ({ viewer, param }) =>
  getExamStanding(await classScope(viewer, param("id")), param("exam")),
);

/** Starts or continues the viewer's sitting, and responds with its tasks. */
export const POST = mutation(startSchema, async ({ viewer, body, param }) =>
  startExam(await classScope(viewer, param("id")), param("exam"), body),
);

/** Saves answers or hands in, and responds as GET does. */
export const PUT = mutation(answersSchema, async ({ viewer, body, param }) =>
  saveAnswers(await classScope(viewer, param("id")), param("exam"), body),
);

/** Discards the trial sitting of an instructor or assistant. */
export const DELETE = mutation(z.object({}), async ({ viewer, param }) =>
  discardTrial(await classScope(viewer, param("id")), param("exam")),
);
