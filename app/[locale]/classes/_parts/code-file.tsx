import type { ReactNode } from "react";
import { highlightFile } from "@/lib/site/highlighting/highlight";
import { CodeLines, type CodeLinesProps } from "./code.client";

type Props = Omit<CodeLinesProps, "lines"> & { text: string };

/** A student's file, highlighted and with line numbers. */
export async function CodeFile({ text, ...props }: Props): Promise<ReactNode> {
  return <CodeLines {...props} lines={await highlightFile(props.path, text)} />;
}
