"use client";

import { useState, type MouseEvent, type ReactNode } from "react";
import { Boundary } from "@/lib/ui/loading/boundary";
import { useLoaded } from "@/lib/ui/loading/use-loaded";
import { OutsideReaderView } from "@/lib/ui/mdx/reader-view";
import type { RunningTryItProps } from "./running-try-it.client";

interface Props {
  readonly label: string;
  readonly className: string | undefined;
  readonly setup: Omit<RunningTryItProps, "commands">;
  readonly notes: Readonly<Record<"idle" | "loading" | "failed", string>>;
  readonly startButton: ReactNode;
  readonly children: ReactNode;
}

const loadTryIt = async () => (await import("./running-try-it.client")).RunningTryIt;

/** Every lesson loads this file, so it only waits for a click on a button with `data-command`. The server renders everything else. */
export function LazyTryIt({ label, className, setup, notes, startButton, children }: Props) {
  const [isWanted, setWanted] = useState(false);
  const { value: Running, failure } = useLoaded(loadTryIt, isWanted);
  const state = failure ? "failed" : isWanted ? "loading" : "idle";
  const [commands, setCommands] = useState<readonly string[]>([]);

  function onClick({ target, currentTarget }: MouseEvent): void {
    const button = (target as Element).closest<HTMLElement>("[data-command]");
    if (!button) return;
    const { command } = button.dataset;
    // After a failed load, a second click on a command must not run it twice.
    const earlier = failure ? [] : commands;
    setCommands(command ? [...earlier, command] : earlier);
    // The button's scroll margin is the room that the terminal takes. A short window fits only the
    // terminal, whose cluster is paused while it is out of view.
    if (matchMedia("(min-height: 32rem)").matches) button.scrollIntoView({ block: "nearest" });
    else currentTarget.lastElementChild!.scrollIntoView();
    setWanted(true);
    failure?.retry();
  }

  return (
    // oxlint-disable-next-line jsx-a11y/click-events-have-key-events, jsx-a11y/no-noninteractive-element-interactions -- the clicks come from buttons
    <section aria-label={label} className={className} onClick={onClick}>
      {children}
      <OutsideReaderView data-dock={Running ? "running" : state}>
        {Running ? (
          <Boundary>
            <Running {...setup} commands={commands} />
          </Boundary>
        ) : (
          <>
            {startButton} <span role="status">{notes[state]}</span>
          </>
        )}
      </OutsideReaderView>
    </section>
  );
}
