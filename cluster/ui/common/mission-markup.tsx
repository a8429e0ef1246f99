import type { ReactNode } from "react";
import type { Markup } from "@/lib/contract/mission";
import type { Locale } from "@/lib/i18n/locales";
import { resolveCourseLink } from "@/lib/ui/mdx/course-link";
import { Formula } from "@/lib/ui/mdx/formula";
import { Code } from "@/lib/ui/primitives/code";
import { Link } from "@/lib/ui/primitives/link";

/** A mission's story, hint or debrief. Its parameters must be filled in already. */
export function missionMarkup(markup: Markup, locale: Locale): ReactNode[] {
  return markup.map((node, i) => {
    if (typeof node === "string") return node;
    const { tag: Tag, href = "", lang, formula } = node;
    const children = missionMarkup(node.children, locale);
    if (formula)
      return (
        <Formula key={i} {...formula}>
          {children[0]}
        </Formula>
      );
    if (Tag === "code") return <Code key={i}>{children}</Code>;
    if (Tag === "pre")
      return (
        <pre key={i} translate="no">
          {children}
        </pre>
      );
    if (Tag !== "a")
      return (
        <Tag key={i} lang={lang}>
          {children}
        </Tag>
      );
    return (
      <Link key={i} href={resolveCourseLink(href, locale)}>
        {children}
      </Link>
    );
  });
}
