"use client";

import type { ReactNode } from "react";
import { createPortal } from "react-dom";
import { RefusedItems } from "./refused-items.client";
import { UnreadLink, type UnreadLinkProps } from "./unread-link.client";

/** The news that every page has for a signed-in user. A guest's page does without this script. */
export function AccountNews(props: UnreadLinkProps): ReactNode {
  return (
    <>
      <UnreadLink {...props} />
      {createPortal(<RefusedItems locale={props.locale} />, document.body)}
    </>
  );
}
