/** Puts the bundle of a text on a page: its islands, its layout and its style sheet. */
import type { ReactNode } from "react";
import { preload } from "react-dom";
import { siteUrl } from "@/lib/browser/site-url";
import type { CompiledMdx } from "@/lib/content";
import { getBundleId } from "@/lib/contract/text-bundle";
import type { Locale } from "@/lib/i18n/locales";
import { describeChildren, type CompiledIsland } from "@/lib/ui/island/blueprint";
import { Island } from "@/lib/ui/island/island";

/** Makes the script known to the server's rendering of islands, and returns its URL. */
function prepareScript({ bundle }: CompiledMdx): string {
  const { url, code } = bundle!.script!;
  if (!globalThis.reconcileBundles?.[getBundleId(url)]) new Function(code)();
  preload(siteUrl(url), { as: "script" });
  return siteUrl(url);
}

export function createIslandComponent(
  text: CompiledMdx,
  locale: Locale,
): (props: CompiledIsland) => ReactNode {
  return function TextIsland({ path, browserOnly, children }) {
    return (
      <Island
        script={prepareScript(text)}
        locale={locale}
        browserOnly={browserOnly}
        blueprint={{ path, children: describeChildren(children, TextIsland) }}
      />
    );
  };
}

/** The islands in `content` stay separate, so that one of them cannot make the whole text fail. */
export function wrapInLayout(text: CompiledMdx, locale: Locale, content: ReactNode): ReactNode {
  const layout = text.bundle?.layout;
  if (!layout) return content;
  return (
    <Island
      script={prepareScript(text)}
      locale={locale}
      browserOnly={layout.browserOnly}
      blueprint={{ path: layout.path, children: [{ rendered: content }] }}
      fallback={content}
    />
  );
}

/** Without a precedence, React removes the link with its text, so it styles no other page. */
export function TextStyles({ text }: { text: CompiledMdx }): ReactNode {
  return text.bundle?.styles && <link rel="stylesheet" href={siteUrl(text.bundle.styles)} />;
}
