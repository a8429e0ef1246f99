"use client";

import { useState } from "react";
import { FigureLayout } from "@/lib/ui/figure/figure-layout";
import type { FigureProps } from "@/lib/ui/figure/props";
import { Select } from "@/lib/ui/figure/select";
import { examples, renderInputs, type Inputs } from "../figure";
import styles from "./figure.module.css";
import { Pane } from "./pane";
import { helmWords } from "./words";

type Example = keyof typeof examples;

/** A template beside its values and its output, rendered again on every keystroke. */
export default function TemplatePlayground({ locale }: FigureProps) {
  const words = helmWords[locale];
  const [example, setExample] = useState<Example>("override");
  const [edited, setEdited] = useState<Record<Example, Inputs>>(examples);
  const inputs = edited[example];
  const { values, output, problem } = renderInputs(inputs);

  const field = (name: keyof Inputs) => ({
    className: styles.text,
    value: inputs[name],
    spellCheck: false,
    autoCapitalize: "off",
    autoCorrect: "off",
    "aria-invalid": problem?.step === name,
    onChange: ({ target }: { target: { value: string } }) =>
      setEdited({ ...edited, [example]: { ...inputs, [name]: target.value } }),
  });

  return (
    <FigureLayout
      panel={
        <>
          <p className={styles.status} role="status" data-failed={problem !== undefined}>
            {problem ? words.problems[problem.step] + problem.message : words.valid}
          </p>
          <Select
            label={words.example}
            value={example}
            options={Object.entries(words.examples).map(([id, [title = id]]) => [id, title])}
            onChange={(id) => setExample(id as Example)}
          />
          <p className={styles.news}>{words.examples[example][1]}</p>
          <label className={styles.pane}>
            <span>--set</span>
            <input {...field("set")} />
          </label>
        </>
      }
    >
      <div className={styles.panes}>
        <label className={styles.pane}>
          <span>values.yaml</span>
          <textarea rows={6} wrap="off" {...field("defaults")} />
        </label>
        <Pane title={words.titles.merged} text={values} />
      </div>
      <div className={styles.panes}>
        <label className={styles.pane}>
          <span>{words.titles.template}</span>
          <textarea rows={9} wrap="off" {...field("template")} />
        </label>
        <Pane title={words.titles.output} text={output} />
      </div>
    </FigureLayout>
  );
}
