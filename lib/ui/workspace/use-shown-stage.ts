"use client";
import { useEffect, useState, type RefObject } from "react";
import { useWorkspace } from "./context";
import { stageHeading } from "./use-go-to-stage";
import { useLayout } from "./use-layout";

/** A heading this many pixels below the row of stages, or fewer, begins the text that is being read. */
const reach = 96;

/** The id of the stage whose instructions are in view below `nav`, the row of stages. */
export function useShownStage(nav: RefObject<HTMLElement | null>): string | undefined {
  const { lab, pane, sidePane, guideTab } = useWorkspace();
  const layout = useLayout();
  const [shown, setShown] = useState(lab.groups[0]?.id);
  useEffect(() => {
    const row = nav.current;
    const panel = row?.nextElementSibling;
    if (!row || !panel) return;
    const look = () => {
      if (row.offsetParent === null) return;
      const top = row.getBoundingClientRect().bottom;
      // The last headings may never reach the top.
      const isAtEnd =
        panel.scrollTop > 0 && panel.scrollTop + panel.clientHeight >= panel.scrollHeight - 1;
      const line = isAtEnd ? panel.getBoundingClientRect().bottom : top + reach;
      const begun = lab.groups.flatMap(({ id, title }) => {
        const heading = stageHeading(title);
        const box = heading?.getBoundingClientRect();
        if (!box || box.top > line) return [];
        return [{ id, isChosen: heading === document.activeElement && box.bottom > top }];
      });
      setShown((begun.find(({ isChosen }) => isChosen) ?? begun.at(-1) ?? lab.groups[0])?.id);
    };
    const frame = requestAnimationFrame(look);
    const listening = new AbortController();
    for (const event of ["scroll", "focusin"])
      panel.addEventListener(event, look, { signal: listening.signal });
    return () => {
      cancelAnimationFrame(frame);
      listening.abort();
    };
  }, [nav, lab, layout, pane, sidePane, guideTab]);
  return shown;
}
