"use client";

import { useEffect } from "react";
import { siteUrl } from "@/lib/browser/site-url";

/** The sections that released versions had on the home page. */
const movedSectionId = /^(map|contents|tracks|(module|title|region)-.+)$/;

interface Props {
  readonly to: string;
  /** The ids of the course's modules. Lessons used to link to theirs by its bare id. */
  readonly modules: readonly string[];
}

/** Sends a link to one of those sections on to the page that has it now. A server never sees the fragment. */
export function MovedAnchors({ to, modules }: Props) {
  useEffect(() => {
    const follow = () => {
      const fragment = location.hash.slice(1);
      // A module may have the id of an element on this page, such as the skip link's target.
      if (document.getElementById(fragment)) return;
      const id = modules.includes(fragment) ? `module-${fragment}` : fragment;
      if (movedSectionId.test(id)) location.replace(`${siteUrl(to)}#${id}`);
    };
    follow();
    window.addEventListener("hashchange", follow);
    return () => window.removeEventListener("hashchange", follow);
  }, [to, modules]);
  return null;
}
