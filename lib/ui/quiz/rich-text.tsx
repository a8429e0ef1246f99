import { createElement, Fragment, type ReactNode } from "react";
import { siteUrl } from "@/lib/browser/site-url";
import type { EmbeddedImages, RichElement, RichText } from "@/lib/contract/rich-text";
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/lesson";
import { CodeBlock } from "../mdx/code-block";
import { resolveCourseLink } from "../mdx/course-link";
import { Formula, type FormulaProps } from "../mdx/formula";
import { inlineMarkup } from "../mdx/inline-markup";
import { Table } from "../mdx/table";
import { Code } from "../primitives/code";
import styles from "./quiz.module.css";

/**
 * Renders a prompt, an option or an explanation, on the server or in the browser.
 * @param images given in an exam, whose images cannot be loaded from their URLs
 */
export function renderText(
  text: string | RichText,
  locale: Locale,
  images?: EmbeddedImages,
): ReactNode {
  if (typeof text === "string") return inlineMarkup(text);
  const words = messages[locale].mdx;

  function renderNodes(nodes: RichText): ReactNode {
    const rendered = nodes.map((node) => (typeof node === "string" ? node : renderElement(node)));
    return rendered.length > 1 ? createElement(Fragment, null, ...rendered) : rendered[0];
  }

  function renderElement({ tag, props, children: nodes }: RichElement): ReactNode {
    const children = renderNodes(nodes);
    switch (tag) {
      case "Formula":
        return <Formula {...(props as unknown as FormulaProps)}>{children}</Formula>;
      case "Table":
        return (
          <Table {...props} label={words.table}>
            {children}
          </Table>
        );
      case "MissingImage":
        return (
          <em>
            {words.missingImage} {children}
          </em>
        );
      case "pre":
        return (
          <Listing {...props} locale={locale}>
            {children}
          </Listing>
        );
      case "code":
        return <Code {...props}>{children}</Code>;
      case "img": {
        const { src, alt = "" } = props as { src: string; alt?: string };
        const url = images && !src.startsWith("data:") ? images[src] : siteUrl(src);
        if (!url) return renderElement({ tag: "MissingImage", props: {}, children: [alt] });
        return <img {...props} src={url} alt={alt} />;
      }
      case "a": {
        const href = siteUrl(resolveCourseLink(String(props.href), locale));
        // The link opens in another tab, so that an exam or a review goes on.
        return (
          <a {...props} href={href} target="_blank" rel="noreferrer">
            {children}
          </a>
        );
      }
      default:
        return createElement(tag, props, children);
    }
  }

  return <span className={styles.rich}>{renderNodes(text)}</span>;
}

function Listing({ locale, ...pre }: { locale: Locale; children: ReactNode }): ReactNode {
  const words = messages[locale].mdx;
  return (
    <CodeBlock
      {...pre}
      // The content check does not replay a question's commands.
      data-replay={undefined}
      // With a label, a screen reader would announce every such option as "Code: YAML".
      strings={{ ...words, code: () => "" }}
      languageName={(name) => (name === "text" ? words.plainText : name)}
    />
  );
}
