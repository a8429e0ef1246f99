import type { IconNode } from "lucide";
import type { ReactNode } from "react";
import { Button, type ButtonProps } from "./button";
import { Icon } from "./icon";

interface Props extends ButtonProps {
  readonly icon: IconNode;
  readonly label: string;
}

/** A small button whose label is its tooltip. */
export function IconButton({ icon, label, ...rest }: Props): ReactNode {
  return (
    <Button size="small" kind="quiet" iconOnly aria-label={label} title={label} {...rest}>
      <Icon of={icon} />
    </Button>
  );
}
