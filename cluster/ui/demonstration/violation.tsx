import { ArrowRight, Check, Minus, TriangleAlert, type IconNode } from "lucide";
import type { ReactNode } from "react";
import type { Decision } from "@/cluster/session/demonstration/activity";
import type { Text } from "@/lib/contract/text";
import type { Locale } from "@/lib/i18n/locales";
import { markCode } from "./mark-code";
import styles from "./violation.module.css";
import { demonstrationWords } from "./words";

/** A "no" can be the right decision, so only a broken rule looks like an error. */
export function chooseIcon({ isYes, violation }: Pick<Decision, "isYes" | "violation">): IconNode {
  if (violation) return TriangleAlert;
  if (isYes === undefined) return ArrowRight;
  return isYes ? Check : Minus;
}

/** Says which rule a decision breaks. */
export function Violation({ rule, locale }: { rule: Text; locale: Locale }): ReactNode {
  return (
    <span className={styles.violation}>
      <strong>{demonstrationWords[locale].breaksRule}</strong>
      {markCode(rule[locale])}
    </span>
  );
}
