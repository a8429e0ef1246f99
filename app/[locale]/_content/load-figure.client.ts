import { type View, views } from "@/labs/views";

export function loadFigure(name: string): ReturnType<NonNullable<View["figure"]>> {
  return views[name]!.figure!();
}
