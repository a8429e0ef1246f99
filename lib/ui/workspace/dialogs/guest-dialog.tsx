"use client";
import { useTranslations } from "next-intl";
import { Button } from "@/lib/ui/primitives/button";
import { Dialog, DialogClose } from "@/lib/ui/primitives/dialog";
import { LinkButton } from "@/lib/ui/primitives/link-button";
import { useWorkspace } from "../context";
import { leftToSignIn } from "../submit-reminder";

/** A guest wants to submit: what an account is for, and that nothing is lost on the way. */
export function GuestDialog() {
  const t = useTranslations("workspace");
  const { lab, dialog, showDialog, viewer } = useWorkspace();
  const leave = () => leftToSignIn.set(lab.id);
  return (
    <Dialog
      title={t("submit.guestTitle")}
      description={t("submit.guest")}
      closeLabel={t("close")}
      open={dialog === "guest"}
      onOpenChange={(open) => showDialog(open ? "guest" : undefined)}
      actions={
        <>
          <DialogClose render={<Button kind="quiet">{t("submit.notNow")}</Button>} />
          <LinkButton href={viewer.signInHref} onClick={leave}>
            {t("submit.signIn")}
          </LinkButton>
          <LinkButton kind="primary" href={viewer.signUpHref} onClick={leave}>
            {t("submit.signUp")}
          </LinkButton>
        </>
      }
    />
  );
}
