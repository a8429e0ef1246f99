"use client";

import { useMemo, useState } from "react";
import { FigureLayout } from "@/lib/ui/figure/figure-layout";
import { Select } from "@/lib/ui/figure/select";
import type { FigureProps } from "@/lib/ui/figure/props";
import { addresses, conditions, packetWay, policies, senders, type Choice } from "../figure";
import { strings } from "./figure.words";
import { wayOf } from "./way";
import { WayPicture } from "./way-picture";
import { wayWords } from "./words";
import shared from "@/lib/ui/figure/figure.module.css";
import styles from "./figure.module.css";

const first: Choice = {
  sender: "client",
  address: "load-balancer",
  policy: "Cluster",
  pods: ["ready", "ready", "ready"],
};

/** One packet at a time on its way through a node's rules to a pod. Whatever the reader changes, a new one is sent. */
export default function PacketWay({ locale }: FigureProps) {
  const words = strings[locale];
  const [choice, setChoice] = useState(first);
  const [attempt, setAttempt] = useState(1);
  const packet = useMemo(() => packetWay(choice, attempt), [choice, attempt]);
  const way = wayOf(packet.states);
  const receiver = [...(way?.pods.values() ?? [])].flat().find(({ chosen }) => chosen);
  const choose = (part: Partial<Choice>) => setChoice({ ...choice, ...part });
  const option = <T extends string>(values: readonly T[], names?: Readonly<Record<T, string>>) =>
    values.map((value) => [value, names?.[value] ?? value] as const);

  return (
    <FigureLayout
      panel={
        <>
          <p className={styles.news} role="status">
            {words.news(packet, receiver?.name ?? "")}
          </p>
          <div className={styles.choices}>
            <Select
              label={words.sender}
              value={choice.sender}
              options={option(senders, words.senders)}
              onChange={(sender) => choose({ sender: sender as Choice["sender"] })}
            />
            <Select
              label={words.address}
              value={choice.address}
              options={option(addresses, words.addresses)}
              onChange={(address) => choose({ address: address as Choice["address"] })}
            />
            <Select
              label={words.policy(choice.address)}
              value={choice.policy}
              options={option(policies)}
              onChange={(policy) => choose({ policy: policy as Choice["policy"] })}
            />
          </div>
          <div className={styles.pods}>
            {choice.pods.map((condition, i) => (
              <Select
                key={i}
                label={`web-${i + 1}`}
                value={condition}
                options={conditions.map((each) => [
                  each,
                  wayWords[locale].conditions[each] ?? each,
                ])}
                onChange={(next) =>
                  choose({ pods: choice.pods.with(i, next as Choice["pods"][number]) })
                }
              />
            ))}
          </div>
          <div className={shared.steps}>
            <button type="button" className={shared.main} onClick={() => setAttempt(attempt + 1)}>
              {words.again}
            </button>
          </div>
        </>
      }
    >
      {way && <WayPicture way={way} locale={locale} />}
    </FigureLayout>
  );
}
