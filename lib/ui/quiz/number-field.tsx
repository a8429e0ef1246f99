import { useId, type ComponentProps, type ReactNode } from "react";
import { longestAnswer } from "@/lib/contract/prediction";
import styles from "./quiz.module.css";

interface Props extends ComponentProps<"input"> {
  readonly label: string;
  readonly unit: string | undefined;
}

/** The field of a numeric question. A phone's numeric keyboard would lack "-", "/" and "e". */
export function NumberField({ label, unit, ...input }: Props): ReactNode {
  const id = useId();
  return (
    <p className={styles.typed}>
      <label id={`${id}label`} htmlFor={id}>
        {label}
      </label>
      <input
        id={id}
        aria-labelledby={`${id}label ${id}unit`}
        autoCapitalize="off"
        autoComplete="off"
        spellCheck={false}
        maxLength={longestAnswer}
        {...input}
      />
      <span id={`${id}unit`}>{unit}</span>
    </p>
  );
}
