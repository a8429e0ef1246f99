"use client";
import { useEffect, useState } from "react";
import type { BrowserGraderOptions } from "@/lib/grader/browser/client";
import { Opening, type OpeningProps } from "@/lib/ui/opening/opening";
import { createServices } from "../../labs/[lab]/services.client";

export interface LabOpeningProps extends Omit<OpeningProps, "services"> {
  readonly grader: Pick<BrowserGraderOptions, "bundleUrl" | "sandbox">;
}

/** Joins the opening to the same grader and store as the lab's page. */
export default function LabOpening({ grader, ...rest }: LabOpeningProps) {
  const [services] = useState(() => createServices({ lab: rest.lab, grader, locale: rest.locale }));
  useEffect(() => services.start(), [services]);
  return <Opening {...rest} services={services} />;
}
