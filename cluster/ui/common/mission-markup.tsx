import { createElement, type ReactNode } from "react";
import type { Markup } from "@/lib/contract/mission";
import type { Locale } from "@/lib/i18n/locales";
import { resolveCourseLink } from "@/lib/ui/mdx/course-link";
import { Formula } from "@/lib/ui/mdx/formula";
import { Code } from "@/lib/ui/primitives/code";
import { Link } from "@/lib/ui/primitives/link";
import { siteUrl } from "@/lib/browser/site-url";
import type { ElementDescription } from "@/lib/ui/island/blueprint";
import { Island } from "@/lib/ui/island/island";

/** A mission's story, hint or debrief. Its parameters must be filled in already. */
export function missionMarkup(markup: Markup, locale: Locale): ReactNode[] {
  return markup.map((node, i) => {
    if (typeof node === "string") return node;
    const { tag: Tag, href = "", lang, formula } = node;
    if (node.styles) return <link key={i} rel="stylesheet" href={siteUrl(node.styles)} />;
    if (node.island) {
      const script = siteUrl(node.island.script);
      const blueprint = toBlueprint(node, locale);
      return <Island key={i} script={script} locale={locale} blueprint={blueprint} browserOnly />;
    }
    const children = missionMarkup(node.children, locale);
    if (node.element?.name === "img") {
      const { src = "", alt = "", ...props } = node.element.props as { src?: string; alt?: string };
      return <img key={i} {...props} src={siteUrl(src)} alt={alt} />;
    }
    if (node.element)
      return createElement(node.element.name, { key: i, lang, ...node.element.props }, ...children);
    if (formula) {
      return (
        <Formula key={i} {...formula}>
          {children[0]}
        </Formula>
      );
    }
    if (Tag === "code") return <Code key={i}>{children}</Code>;
    if (Tag === "pre") {
      return (
        <pre key={i} translate="no">
          {children}
        </pre>
      );
    }
    if (Tag !== "a") {
      return (
        <Tag key={i} lang={lang}>
          {children}
        </Tag>
      );
    }
    return (
      <Link key={i} href={resolveCourseLink(href, locale)}>
        {children}
      </Link>
    );
  });
}

function toBlueprint(node: Markup[number], locale: Locale): ElementDescription {
  if (typeof node === "string" || !node.island)
    return { rendered: missionMarkup([node], locale)[0] };
  return { ...node.island, children: node.children.map((child) => toBlueprint(child, locale)) };
}
