import { useState } from "react";
import { apiPath } from "~/platform/api/paths";
import type { Cluster } from "~/platform/api/types/cluster";
import { SHOP_APIS } from "~/cluster/notifications/shopApis";
import { LINES, RECIPIENTS } from "~/platform/forms/codecs";
import { useEdit } from "~/platform/forms/useEdit";
import { useEditForm, useEnclosingForm } from "~/platform/forms/useForm";
import { useItems } from "~/platform/live/hooks";
import { Button } from "~/platform/ui/Button";
import { Card, CardHead } from "~/platform/ui/Card";
import { FieldFrame } from "~/platform/ui/Field";
import { More } from "~/platform/ui/More";
import { Skeleton } from "~/platform/ui/Skeleton";
import { SettingsForm } from "~/cluster/settings/SettingsForm";
import styles from "~/platform/ui/settings.module.css";

const MAX_LOGO_BYTES = 32 * 1024;
const LANGUAGE_NAMES = new Intl.DisplayNames("en", { type: "language" });

/** The settings of what VPN users see on their subscription page and in their apps. */
export function Subscriptions() {
  const self = useItems("clusters").items.find((c) => c.self);
  // The key resets the form when the cluster changes.
  return self === undefined ? <Skeleton rows={3} /> : <Form key={self.revision} self={self} />;
}

function Form({ self }: { self: Cluster }) {
  const form = useEditForm("UpdateOwnClusterRequest", {
    ...self,
    defaultLanguage: self.defaultLanguage || "en",
  });
  const edit = useEdit("clusters", self, apiPath("/v1/clusters/self"), () => undefined);
  const languages = (self.languages ?? ["en"]).map((value) => ({
    value,
    label: LANGUAGE_NAMES.of(value) ?? value,
  }));
  return (
    <Card>
      <CardHead title="Subscriptions" text="What VPN users see on their page and in their apps." />
      <SettingsForm
        submit="Save"
        form={form}
        action={edit}
        reason={form.dirty ? undefined : "Nothing is changed yet."}
      >
        <form.Text name="profileTitle" label="Profile title" optional help />
        <LogoField />
        <form.Text
          name="supportUrl"
          label="Support address"
          optional
          placeholder="https://help.example.org"
          help
        />
        <form.Select
          name="defaultLanguage"
          label="Default language"
          hint="For apps and browsers that ask for none of these languages."
          choices={languages}
        />
        <form.Text name="announcement" label="Announcement" dir="auto" optional help />
        <More label="Shop">
          <form.Select
            name="shopApi"
            label="API for shop bots"
            hint="Serves this panel's API below /api. The bot needs an API token."
            choices={SHOP_APIS}
          />
          <form.Text
            name="expiryReminders"
            label="Reminders"
            as={RECIPIENTS}
            hint="How long before a user expires the webhooks are told."
            placeholder="3d, 12h"
            optional
          />
        </More>
        <More label="Advanced">
          <form.Area
            name="subscriptionHeaders"
            label="Custom headers"
            as={LINES}
            hint="Response headers for apps such as Happ, one on each line."
            placeholder="Profile-Update-Interval: 6"
            optional
            mono
          />
        </More>
      </SettingsForm>
    </Card>
  );
}

function LogoField() {
  const form = useEnclosingForm<"UpdateOwnClusterRequest">();
  const [fileError, setFileError] = useState<string>();
  const { logo } = form.values;

  function choose(input: HTMLInputElement) {
    const file = input.files?.[0];
    setFileError(undefined);
    if (file && file.size > MAX_LOGO_BYTES) {
      setFileError(`${file.name} is larger than 32 KiB. Choose a smaller image.`);
    } else if (file) {
      const reader = new FileReader();
      reader.addEventListener("load", () => form.set("logo", reader.result as string));
      reader.addEventListener("error", () => setFileError(`${file.name} cannot be read.`));
      reader.readAsDataURL(file);
    }
    // Lets the user choose the same file again.
    input.value = "";
  }

  return (
    <>
      <form.Fixed name="logo" value={logo} showsError />
      <FieldFrame
        label="Logo"
        hint="PNG, JPEG, WebP or SVG of at most 32 KiB."
        error={fileError ?? form.error("logo")}
        optional
      >
        {({ id, describedBy }) => (
          <input
            id={id}
            type="file"
            accept=".png,.jpg,.jpeg,.webp,.svg"
            aria-describedby={describedBy}
            onChange={(event) => choose(event.target)}
          />
        )}
      </FieldFrame>
      {logo === "" ? null : (
        <div className={styles["logo"]}>
          <img src={logo} alt="The chosen logo" />
          <Button onClick={() => form.set("logo", "")}>Remove logo</Button>
        </div>
      )}
    </>
  );
}
