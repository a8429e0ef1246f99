import * as z from "zod";
import { words } from "./text";

export const commands = z.array(words);
export const duration = z
  .string()
  .regex(/^(\d+|\(\(\w+\)\))(ms|s|m)$/, "must be a duration, such as 500ms, 30s or 5m");
/** The number comes first, so that 1e9 and .5 are read as numbers. */
export const amount = z.union([z.number(), z.string()]).transform(String);
/** A quantity, or a text that becomes one when its parameters and variables are filled in. */
export const usedAmount = amount
  .pipe(
    z
      .string()
      .regex(
        /^\d+(\.\d+)?([mkMGT]|[KMGT]i)?$|\(\(|\$\(/,
        "must be a quantity, such as 64Mi or 500m",
      ),
  )
  .optional();
export const pattern = words.superRefine((source, context) => {
  try {
    new RegExp(source);
  } catch (error) {
    context.addIssue({ code: "custom", message: (error as Error).message });
  }
});
