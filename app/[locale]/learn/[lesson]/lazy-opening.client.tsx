"use client";
import { lazy } from "react";
import type { LabOpeningProps } from "./opening.client";

const LabOpening = lazy(() => import("./opening.client"));

/** All lessons share one bundle. This keeps the editor and the grader out of it. */
export function LazyOpening(props: LabOpeningProps) {
  return <LabOpening {...props} />;
}
