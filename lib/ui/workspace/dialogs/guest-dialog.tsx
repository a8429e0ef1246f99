"use client";
import { Button } from "@/lib/ui/primitives/button";
import { Dialog, DialogClose } from "@/lib/ui/primitives/dialog";
import { LinkButton } from "@/lib/ui/primitives/link-button";
import { useWorkspace } from "../context";
import { leftToSignIn } from "../submit-reminder";
import { useWords } from "../words";

/** Shown when a guest presses Submit. It explains why they need an account. */
export function GuestDialog() {
  const t = useWords();
  const { lab, dialog, showDialog, viewer } = useWorkspace();
  const rememberLab = () => leftToSignIn.set(lab.id);
  return (
    <Dialog
      title={t.submit.guestTitle}
      description={t.submit.guest}
      closeLabel={t.close}
      open={dialog === "guest"}
      onOpenChange={(open) => showDialog(open ? "guest" : undefined)}
      actions={
        <>
          <DialogClose render={<Button kind="quiet">{t.submit.notNow}</Button>} />
          <LinkButton href={viewer.signInHref} onClick={rememberLab}>
            {t.submit.signIn}
          </LinkButton>
          <LinkButton kind="primary" href={viewer.signUpHref} onClick={rememberLab}>
            {t.submit.signUp}
          </LinkButton>
        </>
      }
    />
  );
}
