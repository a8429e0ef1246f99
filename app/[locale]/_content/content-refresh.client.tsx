"use client";

import { useRouter } from "next/navigation";
import { Component, useEffect, useLayoutEffect, useRef } from "react";
import { markPlace } from "@/lib/ui/shell/reading-place";

/** Where the author was in a text before the last refresh. */
interface SavedPlace {
  readonly path: string;
  readonly article: Element;
  readonly goBack: () => void;
}

/**
 * Renders the page again when a file of the course changes on disk.
 * @param revision that of the content which the page shows
 */
export function ContentRefresh({ revision }: { revision: number }) {
  const router = useRouter();
  const requestedRevision = useRef(revision);
  const savedPlace = useRef<SavedPlace>(undefined);
  useEffect(() => {
    const changes = new EventSource("/api/dev/content");
    changes.addEventListener("revision", ({ data }) => {
      if (Number(data) === requestedRevision.current) return;
      requestedRevision.current = Number(data);
      // Next keeps an error page or "not found" in place through a refresh.
      if (document.querySelector("[data-plain-message]")) return location.reload();

      const article = document.querySelector("article");
      if (article) savedPlace.current = { path: location.pathname, article, goBack: markPlace() };
      router.refresh();
    });
    return () => changes.close();
  }, [router]);
  // An error replaces the text with a short page. Its repair brings the author back to their place.
  useLayoutEffect(() => {
    const article = document.querySelector("article");
    if (!article || !savedPlace.current) return;
    const { path, article: earlier, goBack } = savedPlace.current;
    if (path === location.pathname && article !== earlier) goBack();
  }, [revision]);
  return <KeepTextStill revision={revision} />;
}

/**
 * Notes where the text's blocks are in the window. After the text has changed, the result scrolls
 * the first one that remains back there. Browsers' own scroll anchoring may pick a sidebar instead.
 */
function markVisibleBlocks(): () => void {
  const visible = [...document.querySelectorAll("article :is(h2, h3, h4, p, ul, ol, pre, figure)")]
    .map((block) => ({ block, box: block.getBoundingClientRect() }))
    .filter(({ box }) => scrollY > 0 && box.bottom > 0 && box.top < innerHeight)
    .filter(({ block }) => !block.closest("details:not([open])"));
  return () => {
    const first = visible.find(({ block }) => block.isConnected);
    if (!first) return;
    scrollBy({ top: first.block.getBoundingClientRect().top - first.box.top, behavior: "instant" });
  };
}

/** Offsets edits above the window. Only a class can measure the page just before React changes it. */
class KeepTextStill extends Component<{ revision: number }> {
  override getSnapshotBeforeUpdate(earlier: { revision: number }) {
    return earlier.revision === this.props.revision ? null : markVisibleBlocks();
  }

  override componentDidUpdate(_props: unknown, _state: unknown, scrollBack: (() => void) | null) {
    scrollBack?.();
  }

  override render() {
    return null;
  }
}
