"use client";

import { useMemo, useState } from "react";
import { FigureLayout } from "@/lib/ui/figure/figure-layout";
import { Select } from "@/lib/ui/figure/select";
import type { FigureProps } from "@/lib/ui/figure/props";
import { useOutcome } from "@/lib/ui/figure/use-outcome";
import { settled } from "@/lib/contract/settled";
import { requests, walk } from "../figure";
import { strings as allStrings } from "./figure.words";
import type { Condition, RequestId, Road, RoadStrings, Sender } from "./types";
import styles from "./road-figure.module.css";

const marks: Readonly<Record<Road["steps"][number]["state"], string>> = {
  unreached: "·",
  passed: "↓",
  answered: "●",
  thrown: "↯",
  left: "…",
};

const send = (choice: { request: RequestId; sender: Sender; condition: Condition }) =>
  walk(choice.request, choice.sender, choice.condition, settled);

/** A request, who sends it and what the server is like: how far it gets, what each filter finds out, and who answers. */
export default function RoadFigure({ locale }: FigureProps) {
  const strings = allStrings[locale];
  const [request, setRequest] = useState<RequestId>("get");
  const [sender, setSender] = useState<Sender>("alice");
  const [condition, setCondition] = useState<Condition>("fine");
  const choice = useMemo(() => ({ request, sender, condition }), [request, sender, condition]);
  const road = useOutcome(send, choice)?.result;
  if (road === undefined) return null;
  return (
    <FigureLayout
      panel={
        <fieldset className={styles.choices}>
          <legend>{strings.choices}</legend>
          <Select
            label={strings.request}
            value={request}
            options={Object.entries(requests).map(([id, parts]) => [id, parts.join(" ")])}
            onChange={(id) => setRequest(id as RequestId)}
          />
          <Select
            label={strings.sender}
            value={sender}
            options={Object.entries(strings.senders)}
            onChange={(id) => setSender(id as Sender)}
          />
          <Select
            label={strings.condition}
            value={condition}
            options={Object.entries(strings.conditions)}
            onChange={(id) => setCondition(id as Condition)}
          />
        </fieldset>
      }
    >
      <Steps road={road} strings={strings} />
    </FigureLayout>
  );
}

function Steps({
  road: { steps, response },
  strings,
}: {
  readonly road: Road;
  readonly strings: RoadStrings;
}) {
  const { code, reason, message, retryAfter, ms } = response;
  return (
    <>
      <ol className={styles.road} aria-label={strings.road}>
        {steps.map(({ name, state, note }) => (
          <li key={name} data-state={state}>
            <span aria-hidden className={styles.mark}>
              {marks[state]}
            </span>
            <span className={styles.name}>
              <code translate="no">{name}</code> <small>{strings.does[name]}</small>
            </span>
            <span className={styles.state}>{strings.states[state]}</span>
            {note !== "" && (
              <code translate="no" className={styles.note}>
                {note}
              </code>
            )}
          </li>
        ))}
      </ol>
      <p className={styles.answer} role="status" data-refused={code >= 400}>
        <strong>
          {strings.answer} {code} {reason}
        </strong>
        {retryAfter !== undefined && (
          <>
            {" "}
            <code translate="no">{`Retry-After: ${retryAfter}`}</code>
          </>
        )}{" "}
        {ms > 0 && strings.after(ms)}
        {message !== "" && (
          <>
            <br />
            <code translate="no">{message}</code>
          </>
        )}
      </p>
    </>
  );
}
