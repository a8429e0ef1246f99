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

/** A lesson's text, with {@link Commands} in place of its shell blocks. */
export function withRunButtons(text: ReactNode, locale: Locale): ReactNode {
  return Children.map(text, (node) => {
    if (!isValidElement<{ "data-source"?: string; children?: ReactNode }>(node)) return node;
    const { "data-source": source, children } = node.props;
    if (source !== undefined) {
      const html = (children as Highlighted).props.dangerouslySetInnerHTML?.__html;
      return <Commands locale={locale} source={source} html={html} />;
    }
    const hasElements = Children.toArray(children).some((child) => isValidElement(child));
    return hasElements ? cloneElement(node, {}, withRunButtons(children, locale)) : node;
  });
}
