"use client";
import { Menu } from "@base-ui/react/menu";
import { Bug, ChevronDown, Columns2, Copy, FlaskConical } from "lucide";
import { type ReactNode, useCallback, useState } from "react";
import { copyText } from "@/lib/browser/copy-text";
import type { TestTitle } from "@/lib/contract/lab";
import type { TestReport } from "@/lib/contract/report";
import { useLoaded } from "@/lib/ui/loading/use-loaded";
import { buttonClass } from "@/lib/ui/primitives/button-class";
import { Icon } from "@/lib/ui/primitives/icon";
import { useWorkspace } from "../context";
import menu from "../more-menu.module.css";
import { useMediaQuery } from "../use-media-query";
import { useLocale, useWords } from "../words";
import { useDebugTools } from "./context";

interface Props {
  readonly test: TestTitle;
  readonly result: TestReport;
}

/** The further steps from a test's result. Only those that apply are listed. */
export function MoreHelp({ test, result }: Props): ReactNode {
  const t = useWords().debug;
  const [note, setNote] = useState("");
  return (
    <>
      <Menu.Root onOpenChange={(isOpen) => isOpen && setNote("")}>
        <Menu.Trigger
          aria-label={t.moreLabel}
          className={buttonClass({ size: "small", kind: "quiet" })}
        >
          {t.more} <Icon of={ChevronDown} size={14} />
        </Menu.Trigger>
        <Menu.Portal>
          <Menu.Positioner sideOffset={4} align="end" className={menu.layer}>
            <Menu.Popup className={menu.menu}>
              <ScratchItem test={test} result={result} />
              <DebugItem test={test} result={result} />
              {result.failure && <SolutionItem />}
              {result.failure && <QuestionItem test={test} result={result} onCopied={setNote} />}
            </Menu.Popup>
          </Menu.Positioner>
        </Menu.Portal>
      </Menu.Root>
      <p role="status">{note}</p>
    </>
  );
}

function ScratchItem({ test }: Props): ReactNode {
  const t = useWords().scratch;
  const { lab, services, scratch } = useWorkspace();
  const { partial } = useDebugTools();
  const applies = !lab.isBreakIt && !test.hidden && partial?.kind === undefined;
  const load = useCallback(() => services.debugging.testSources(), [services]);
  const { value: sources } = useLoaded(load, applies);
  if (!applies || (sources && !sources.bodies?.[test.id])) return null;
  return (
    <Menu.Item
      className={menu.item}
      disabled={!sources}
      onClick={() => sources && void scratch.open(test, sources)}
    >
      <Icon of={FlaskConical} size={16} /> {t.open}
    </Menu.Item>
  );
}

function DebugItem({ test, result }: Props): ReactNode {
  const t = useWords().debug;
  const { runOnly } = useDebugTools();
  // The browsers of phones and tablets have no developer tools.
  const isTouchDevice = useMediaQuery("(pointer: coarse) and (hover: none)");
  if (result.hidden || isTouchDevice) return null;
  return (
    <Menu.Item
      className={menu.item}
      onClick={() => runOnly({ title: test.title, tests: [test.id] }, { debug: true })}
    >
      <Icon of={Bug} size={16} /> {t.debug}
    </Menu.Item>
  );
}

function SolutionItem(): ReactNode {
  const t = useWords().debug;
  const { lab, services, showDialog } = useWorkspace();
  const check = useCallback(() => services.solutions.check(), [services]);
  const { value: access } = useLoaded(check, !lab.isBreakIt);
  if (lab.isBreakIt || (access && "refusal" in access)) return null;
  return (
    <Menu.Item className={menu.item} onClick={() => showDialog("solution")}>
      <Icon of={Columns2} size={16} /> {t.compare}
    </Menu.Item>
  );
}

/** The text is ready before the click, because a browser allows copying only while it handles one. */
function QuestionItem({
  test,
  result,
  onCopied,
}: Props & { readonly onCopied: (note: string) => void }): ReactNode {
  const t = useWords().debug;
  const locale = useLocale();
  const { lab, services } = useWorkspace();
  const files = useDebugTools().shown?.files;
  const { value: question } = useLoaded(
    useCallback(async () => {
      const [{ writeQuestion }, tasks] = await Promise.all([
        import("./question"),
        services.loadTasks?.(),
      ]);
      return tasks && files && writeQuestion(lab, { test, result, files, tasks }, locale);
    }, [lab, services, test, result, files, locale]),
  );
  if (!services.loadTasks) return null;

  const copy = async () => onCopied((await copyText(question ?? "")) ? t.copied : t.notCopied);
  return (
    <Menu.Item className={menu.item} disabled={!question} onClick={() => void copy()}>
      <Icon of={Copy} size={16} /> {t.copyQuestion}
    </Menu.Item>
  );
}
