"use client";

import { useMemo, useState } from "react";
import { FigureLayout } from "@/lib/ui/figure/figure-layout";
import type { FigureProps } from "@/lib/ui/figure/props";
import { useOutcome } from "@/lib/ui/figure/use-outcome";
import { settled } from "@/lib/contract/settled";
import { sendFigure } from "../figure";
import { strings as allStrings } from "./figure.words";
import { Address } from "./address";
import { Choices } from "./choices";
import type { Behaviour, RequestChoice } from "./types";
import { Way } from "./way";

const first: RequestChoice = {
  verb: "GET",
  resource: "pods",
  namespace: "default",
  name: "web",
  subResource: "",
  labelSelector: "",
};

const send = (choice: { request: RequestChoice; behaviour: Behaviour }) =>
  sendFigure(choice.request, choice.behaviour, settled);

/** A request that the reader puts together, its address in parts, and its way to a server and back. */
export default function RequestFigure({ locale }: FigureProps) {
  const strings = allStrings[locale];
  const [request, setRequest] = useState(first);
  const [behaviour, setBehaviour] = useState<Behaviour>("busy");
  const choice = useMemo(() => ({ request, behaviour }), [request, behaviour]);
  const outcome = useOutcome(send, choice)?.result;
  if (outcome === undefined) return null;
  return (
    <FigureLayout
      panel={
        <Choices
          strings={strings}
          request={request}
          behaviour={behaviour}
          onRequest={setRequest}
          onBehaviour={setBehaviour}
        />
      }
    >
      <Address strings={strings} verb={request.verb} parts={outcome.address} />
      <Way strings={strings} outcome={outcome} />
    </FigureLayout>
  );
}
