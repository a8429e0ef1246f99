import { TriangleAlert } from "lucide";
import { type ComponentType, useMemo } from "react";
import type { Locale } from "@/lib/i18n/locales";
import { traceMessages } from "@/lib/i18n/messages/trace";
import { eventMessages } from "@/lib/i18n/messages/trace-events";
import { punctuation } from "@/lib/i18n/punctuation";
import type { Fault } from "@/lib/sim";
import { Icon } from "@/lib/ui/primitives/icon";
import type { Moment, PictureProps } from "../lens";
import { momentAt } from "../model/moment";
import type { TraceModel } from "../model/trace-model";
import { SafePicture } from "../parts/safe-picture";
import { tellFault } from "../words/tell-fault";
import styles from "./scenario.module.css";
import type { Step } from "./steps";

interface MomentPictureProps extends PictureProps {
  readonly of: ComponentType<PictureProps>;
}

interface StepPictureProps extends MomentPictureProps {
  readonly model: TraceModel;
  /** The picture keeps room for the tallest of these, so that nothing below it moves during play. */
  readonly steps: readonly Step[];
}

/** The picture of one moment of a story. */
export function StepPicture({ of, model, steps, moment, before, locale }: StepPictureProps) {
  const room = useMemo(
    () =>
      steps.map(({ at, time }, index) => (
        <div key={index} data-room inert>
          <MomentPicture
            of={of}
            moment={momentAt(model, at, time)}
            before={undefined}
            locale={locale}
          />
        </div>
      )),
    [of, model, steps, locale],
  );
  return (
    <div className={styles.stack}>
      <div>
        <MomentPicture of={of} moment={moment} before={before} locale={locale} />
      </div>
      {room}
    </div>
  );
}

/** A lab's picture with the active faults below it, because most pictures do not show them. */
export function MomentPicture(props: MomentPictureProps) {
  const faults = listFaults(props);
  return (
    <>
      <SafePicture {...props} />
      {faults.length > 0 && (
        <p className={styles.faults}>
          <Icon of={TriangleAlert} size={16} /> {faults.join(punctuation[props.locale].semicolon)}
        </p>
      )}
    </>
  );
}

function listFaults({ moment, locale }: PictureProps): string[] {
  const words = eventMessages[locale].faults;
  // A scheduled crash is both a fault and a process that is down, and is told once.
  const faults = new Set([
    ...[...moment.down].map((process) => words.crash(process)),
    ...[...moment.paused].map((process) => words.pause(process)),
    ...moment.faults.map((fault) => tellBriefly(fault, moment, locale)),
  ]);
  return [...faults];
}

/** A partition from many others does not list them all. */
function tellBriefly(fault: Fault, moment: Moment, locale: Locale): string {
  if (fault.kind !== "partition" || fault.oneWay === true) return tellFault(fault, locale);

  const sides = new Set([...fault.from, ...fault.to]);
  const coversAll = [...moment.states.keys()].every((process) => sides.has(process));
  if (!coversAll || fault.to.length < 2) return tellFault(fault, locale);

  return traceMessages[locale].scenario.cutOff(fault.from.join(punctuation[locale].list));
}
