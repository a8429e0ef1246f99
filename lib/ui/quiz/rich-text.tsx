import { createElement, Fragment, type ReactNode } from "react";
import { siteUrl } from "@/lib/browser/site-url";
import type { EmbeddedImages, RichElement, RichText } from "@/lib/contract/rich-text";
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/lesson";
import code from "../mdx/code-block.module.css";
import { resolveCourseLink } from "../mdx/course-link";
import { Formula, type FormulaProps } from "../mdx/formula";
import { inlineMarkup } from "../mdx/inline-markup";
import { getScrollBoxProps } from "../mdx/scrollable";
import { Table } from "../mdx/table";
import { classNames } from "../primitives/class-names";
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
          <Table {...props} label="">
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
        return <Listing title={props["data-title"] as string | undefined}>{children}</Listing>;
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

/** It is no labeled figure, because a screen reader would read that label as the option's name. */
function Listing({ title, children }: { title?: string; children: ReactNode }): ReactNode {
  return (
    <div className={code.block}>
      {title && <div className={code.bar}>{title}</div>}
      <pre
        {...getScrollBoxProps("")}
        translate="no"
        className={classNames("notranslate", code.code, code.numbered)}
      >
        {children}
      </pre>
    </div>
  );
}
