/** The modules that a page gives to a text's script. */
import React from "react";
import ReactDOM from "react-dom";
import ReactDOMClient from "react-dom/client";
import * as jsxRuntime from "react/jsx-runtime";
import { isStaticSite, relativeUrl, siteUrl } from "@/lib/browser/site-url";
import {
  authorsUrlAttribute,
  bundlesFolder,
  createPlaceholder,
  type HostModules,
  type Props,
} from "@/lib/contract/text-bundle";
import type { Locale } from "@/lib/i18n/locales";
import { resolveCourseLink } from "../mdx/course-link";

export function createHost(locale: Locale): HostModules {
  function resolveUrl(url: string): string {
    if (url.startsWith(bundlesFolder)) return siteUrl(url);
    return relativeUrl(resolveCourseLink(url, locale));
  }

  /** A component's links then work as those of the text do, also in an export in any folder. */
  function resolveProps(props: Props): Props {
    const name = ["href", "src"].find((each) => typeof props[each] === "string");
    if (!name) return props;
    const resolved = { ...props, [name]: resolveUrl(props[name] as string) };
    return isStaticSite() ? { ...resolved, [authorsUrlAttribute]: "" } : resolved;
  }

  function withUrls(create: (...values: never[]) => unknown) {
    return (type: unknown, props: Props | null, ...others: unknown[]): unknown => {
      const resolvedProps = typeof type === "string" && props ? resolveProps(props) : props;
      return create(...([type, resolvedProps, ...others] as never[]));
    };
  }

  return {
    React: { ...React, createElement: withUrls(React.createElement) },
    ReactDOM,
    ReactDOMClient,
    _jsx_runtime: { ...jsxRuntime, jsx: withUrls(jsxRuntime.jsx), jsxs: withUrls(jsxRuntime.jsxs) },
    _lesson: { useLocale: () => locale, siteUrl: resolveUrl },
    _createPlaceholder: createPlaceholder,
  };
}
