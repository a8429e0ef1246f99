import { ShieldCheck } from "lucide";
import type { ReactNode } from "react";
import {
  preventionCommands,
  preventionFile,
  type Prevention,
} from "@/lib/contract/mission-prevention";
import { Button } from "@/lib/ui/primitives/button";
import { Dialog } from "@/lib/ui/primitives/dialog";
import { Icon } from "@/lib/ui/primitives/icon";
import shared from "../../common/console.module.css";
import type { PanelProps } from "../../store/store";
import { missionMarkup } from "../../common/mission-markup";
import { RerunConsole } from "./rerun-console";
import { preventionWords } from "./words";

interface Props extends PanelProps {
  readonly prevention: Prevention;
}

/** The section after the debrief: the prevention's text and commands, and a button that opens the rerun. */
export function PreventionSection(props: Props): ReactNode {
  const { locale, prevention } = props;
  const words = preventionWords[locale];
  const { manifests, text } = prevention;
  return (
    <section className={shared.debrief} aria-label={words.title}>
      <h2>{words.title}</h2>
      {missionMarkup(text[locale], locale)}
      {manifests && <pre translate="no">{`# ${preventionFile}\n${manifests}`}</pre>}
      <pre translate="no">{preventionCommands(prevention).join("\n")}</pre>
      <RerunButton {...props} label={words.apply} />
    </section>
  );
}

/** The first section after a win, if the mission is modeled on a real outage. */
export function RealOutage(props: Props): ReactNode {
  const { locale, prevention } = props;
  const words = preventionWords[locale];
  const story = prevention.realOutage?.[locale] ?? [];
  if (story.length === 0) return null;
  return (
    <section className={shared.debrief} aria-label={words.realOutage}>
      <h2>{words.realOutage}</h2>
      {missionMarkup(story.slice(0, 1), locale)}
      <RerunButton {...props} label={words.watch} />
      {missionMarkup(story.slice(1), locale)}
    </section>
  );
}

function RerunButton({
  store,
  state,
  locale,
  prevention,
  label,
}: Props & { readonly label: string }): ReactNode {
  const words = preventionWords[locale];
  return (
    <Dialog
      full
      title={words.rerun}
      description={words.note}
      closeLabel={words.close}
      trigger={
        <Button size="small" kind="primary">
          <Icon of={ShieldCheck} size={14} /> {label}
        </Button>
      }
    >
      <RerunConsole
        locale={locale}
        prevention={prevention}
        bootConfig={state.bootConfig}
        openSandbox={store.openSandbox}
      />
    </Dialog>
  );
}
