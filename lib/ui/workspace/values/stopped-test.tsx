"use client";
import type { ReactNode } from "react";
import type { Stop } from "@/lib/contract/report";
import { findStoppedTest } from "@/lib/ui/values/inspected-test";
import { useWorkspace } from "../context";
import { useDebugTools } from "../debug/context";
import { HiddenCase } from "../debug/hidden-case";
import { SeeValues } from "./see-values";
import { TestConsole } from "./test-console";

/** The values and the console of the test that was stopped, if the stop is the shown run's. */
export function StoppedTest({ stop }: { readonly stop: Stop }): ReactNode {
  const { lab } = useWorkspace();
  const { shown, partial } = useDebugTools();
  const result = shown?.stop === stop && findStoppedTest(shown);
  const hidden = lab.tests.find((test) => test.id === stop.test && test.hidden);
  if (!result) return hidden && !partial && <HiddenCase test={hidden} />;
  return (
    <>
      {/* Selecting a test runs it again, which a student who pressed Stop does not expect. */}
      {stop.test && stop.code !== "cancelled" && (
        <p>
          <SeeValues test={stop.test} />
        </p>
      )}
      <TestConsole result={result} />
    </>
  );
}
