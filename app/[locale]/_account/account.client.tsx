"use client";

import { useLayoutEffect, type ReactNode } from "react";
import { useViewer } from "@/lib/progress/client/use-reader";
import { useLoaded } from "@/lib/ui/loading/use-loaded";
import { AccountMenu } from "@/lib/ui/shell/account-menu";
import type { UnreadLinkProps } from "./unread-link.client";

const loadNews = () => import("./account-news.client");

/**
 * The signed-in user's menu. The page is the same for everybody, so until this runs, the scripts in
 * `first-paint.ts` decide whether the menu is shown.
 */
export function Account({
  label,
  icon,
  unread,
  children,
}: {
  label: string;
  icon: ReactNode;
  unread: UnreadLinkProps;
  children: ReactNode;
}) {
  const viewer = useViewer();
  useLayoutEffect(() => {
    const { dataset } = document.documentElement;
    if (viewer) dataset.account = viewer.name;
    else if (viewer === null) delete dataset.account;
  }, [viewer]);
  const { value: loaded } = useLoaded(loadNews, Boolean(viewer));
  return (
    <>
      {viewer && loaded && <loaded.AccountNews key={viewer.id} {...unread} />}
      <AccountMenu label={label} name={viewer?.name ?? ""} icon={icon}>
        {children}
      </AccountMenu>
    </>
  );
}
