import { Play } from "lucide";
import { Children, cloneElement, isValidElement, type ReactElement, type ReactNode } from "react";
import { commandsIn, isUnfinished } from "@/lib/contract/command-splitter/commands";
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/missions";
import code from "@/lib/ui/mdx/code-block.module.css";
import { Button } from "@/lib/ui/primitives/button";
import { classNames } from "@/lib/ui/primitives/class-names";
import { Icon } from "@/lib/ui/primitives/icon";
import styles from "./try-it.module.css";

/** A block's lines in groups of one command each. Comments go with the command after them. */
function groupsOf(lines: readonly string[]) {
  const groups: { from: number; to: number; command: string | undefined }[] = [];
  for (let from = 0, to = 1; to <= lines.length; to++) {
    const text = lines.slice(from, to).join("\n");
    const [command] = commandsIn(text);
    if (to < lines.length && (command === undefined || isUnfinished(text))) continue;
    groups.push({ from, to, command });
    from = to;
  }
  return groups;
}

interface Props {
  readonly locale: Locale;
  readonly source: string;
  /** The highlighted source, line for line. */
  readonly html?: string | undefined;
}

/** Shell commands, each with a Run button. The try-it around them handles the clicks. */
function Commands({ locale, source, html }: Props) {
  const text = messages[locale].tryIt;
  const lines = source.split("\n");
  return (
    <div className={styles.commands}>
      {groupsOf(lines).map(({ from, to, command }) => (
        <div key={from}>
          <pre translate="no" className={classNames("notranslate", code.code, code.wraps)}>
            {html === undefined ? (
              <code>{lines.slice(from, to).join("\n")}</code>
            ) : (
              <code
                dangerouslySetInnerHTML={{ __html: html.split("\n").slice(from, to).join("\n") }}
              />
            )}
          </pre>
          {command && (
            <Button size="small" aria-label={text.runCommand(command)} data-command={command}>
              <Icon of={Play} /> {text.run}
            </Button>
          )}
        </div>
      ))}
    </div>
  );
}

type Highlighted = ReactElement<{ dangerouslySetInnerHTML?: { __html: string } }>;

type Block = ReactElement<{ "data-source"?: string; "data-part"?: string; children?: ReactNode }>;

const isBlock = (node: ReactNode): node is Block => isValidElement(node);

/** A lesson's text, with {@link Commands} in place of its shell blocks. */
export function withRunButtons(text: ReactNode, locale: Locale): ReactNode {
  const predicted = Children.toArray(text)
    .filter(isBlock)
    .find(({ props }) => props["data-part"] === "commands")?.props.children;

  return Children.map(text, (node) => {
    if (!isBlock(node)) return node;
    const { "data-source": source, "data-part": part, children } = node.props;
    if (source !== undefined) {
      const html = (children as Highlighted).props.dangerouslySetInnerHTML?.__html;
      return <Commands locale={locale} source={source} html={html} />;
    }
    // A prediction's output is a recording, and the next steps need its commands to have run. So
    // their buttons are below that output, where the reader goes on, and not in the question.
    if (part === "commands") return node;
    if (part === "explanation" && predicted) {
      const buttons = (
        <div className={styles.predicted}>
          <p>{messages[locale].tryIt.runPredicted}</p>
          {withRunButtons(predicted, locale)}
        </div>
      );
      return cloneElement(node, {}, buttons, withRunButtons(children, locale));
    }
    const hasElements = Children.toArray(children).some(isBlock);
    return hasElements ? cloneElement(node, {}, withRunButtons(children, locale)) : node;
  });
}
