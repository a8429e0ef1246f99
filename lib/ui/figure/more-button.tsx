import { ChevronDown, ChevronUp } from "lucide";
import { Button } from "@/lib/ui/primitives/button";
import { Icon } from "@/lib/ui/primitives/icon";
import styles from "./more-button.module.css";

interface MoreButtonProps {
  /** Names what waits behind the button. */
  readonly label: string;
  readonly isOpen: boolean;
  readonly onChange: (isOpen: boolean) => void;
}

/** The one button behind which a figure's further controls wait. They must follow it in the page. */
export function MoreButton({ label, isOpen, onChange }: MoreButtonProps) {
  return (
    <Button
      size="small"
      kind="quiet"
      className={styles.more}
      aria-expanded={isOpen}
      onClick={() => onChange(!isOpen)}
    >
      {label} <Icon of={isOpen ? ChevronUp : ChevronDown} size={16} />
    </Button>
  );
}
