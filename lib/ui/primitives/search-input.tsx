"use client";

import { type ComponentProps, useState } from "react";

interface SearchInputProps extends Omit<ComponentProps<"input">, "value" | "onChange" | "type"> {
  readonly value: string;
  readonly onSearch: (text: string) => void;
}

/** A field that searches on every keystroke, except while an input method is composing a word. */
export function SearchInput({ value, onSearch, ...rest }: SearchInputProps) {
  const [composed, setComposed] = useState<string>();
  const search = (text: string) => {
    setComposed(undefined);
    onSearch(text);
  };
  return (
    <input
      {...rest}
      type="search"
      value={composed ?? value}
      onChange={(event) =>
        (event.nativeEvent as InputEvent).isComposing
          ? setComposed(event.target.value)
          : search(event.target.value)
      }
      onCompositionEnd={(event) => search(event.currentTarget.value)}
    />
  );
}
