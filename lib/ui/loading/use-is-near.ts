import { useEffect, useState, type RefObject } from "react";

/**
 * Whether an element has come near the window. It stays true afterwards.
 * @param distance how near, as a CSS length or a percentage of the window
 */
export function useIsNear(ref: RefObject<Element | null>, distance: string): boolean {
  const [isNear, setNear] = useState(false);
  useEffect(() => {
    if (isNear || !ref.current) return;
    const observer = new IntersectionObserver(
      (entries) => entries.some((entry) => entry.isIntersecting) && setNear(true),
      { rootMargin: distance },
    );
    observer.observe(ref.current);
    return () => observer.disconnect();
  }, [ref, distance, isNear]);
  return isNear;
}
