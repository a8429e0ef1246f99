import type { ComponentProps, ReactNode } from "react";
import { NumberField } from "./fields.client";

type Props = Omit<ComponentProps<typeof NumberField>, "name" | "min" | "max" | "required">;

/** An exam's time limit, in minutes. */
export function TimeLimitField(props: Props): ReactNode {
  return <NumberField name="timeLimit" min={1} max={1440} required {...props} />;
}
