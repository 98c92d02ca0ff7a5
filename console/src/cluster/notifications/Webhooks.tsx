import { Send } from "lucide-react";
import { useState } from "react";
import { call, sender } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import { asProblem } from "~/platform/api/problem";
import type { CreateWebhookRequest, Webhook } from "~/platform/api/schema";
import { COUNT_OR_NONE } from "~/platform/forms/codecs";
import { FormDialog } from "~/platform/forms/FormDialog";
import { REQUIRED } from "~/platform/forms/request";
import { usePost } from "~/platform/forms/useCreate";
import { usePatch } from "~/platform/forms/useEdit";
import { useEditForm, useEnclosingForm, useForm } from "~/platform/forms/useForm";
import { type Closes, editAction, removeConfirmed } from "~/platform/kinds/kind";
import { kindPages } from "~/platform/kinds/kindPages";
import { useList } from "~/platform/live/useList";
import { FieldRow } from "~/platform/ui/Field";
import { showToast, warn } from "~/platform/ui/toasts";
import { day } from "~/platform/util/time";
import { SHOP_APIS } from "~/cluster/notifications/shopApis";
import { Once } from "~/cluster/settings/Once";

export const { List: Webhooks, Item } = kindPages<Webhook>({
  noun: "Webhook",
  title: "Webhooks",
  text: "Send events to Telegram, or as signed messages to a pager, a chat or a shop.",
  empty: "No webhook yet.",
  path: "/settings/webhooks",
  home: "/settings/alerts",
  scope: "other",
  useList: () => useList(apiPath("webhooks")),
  columns: [
    { name: "Host", of: (webhook) => webhook.host },
    { name: "Receives", of: receives },
    { name: "Delivery", of: deliveryOf, width: "wraps" },
  ],
  facts: [{ name: "Types", of: (webhook) => webhook.types.join(", ") || "All" }],
  create: { label: "New webhook", form: NewWebhook },
  actions: [
    { label: "Send a test event", icon: Send, run: sendTest },
    editAction(EditWebhook),
    removeConfirmed((id) => apiPath("webhooks/{webhook}", id)),
  ],
});

function receives({ events, severity, audit, users }: Webhook): string {
  return [events && `events from ${severity}`, audit && "audit log", users && "users"]
    .filter(Boolean)
    .join(", ");
}

function deliveryOf({ delivery }: Webhook): string {
  return delivery.error || (delivery.deliveredAt ? day(delivery.deliveredAt) : "Nothing sent yet");
}

function sendTest(webhook: Webhook) {
  return call(apiPath("webhooks/{webhook}:test", webhook.id), { method: "POST" }).then(
    ({ answer }) => showToast("The test event was delivered", answer),
    (refusal: unknown) => warn("The test event was not delivered", asProblem(refusal).detail),
  );
}

function NewWebhook({ onClose }: Closes) {
  const [secret] = useState(newSecret);
  const [created, setCreated] = useState(false);
  const form = useForm("CreateWebhookRequest", {}, { receiver: "http" });
  const telegram = form.values.receiver === "telegram";
  const send = sender("POST", apiPath("webhooks"));
  const action = usePost(
    (body: CreateWebhookRequest, id: string) => send(telegram ? body : { ...body, secret }, id),
    () => (telegram ? onClose() : setCreated(true)),
  );
  return created ? (
    <Once
      title="Events are sent"
      secret={secret}
      name="Copy secret"
      text="The receiver uses this secret to verify signatures."
      onClose={onClose}
    />
  ) : (
    <FormDialog
      scope="other"
      title="New webhook"
      submit="Create webhook"
      form={form}
      action={action}
      onClose={onClose}
    >
      <form.Text name="name" label="Name" />
      <form.Select
        name="receiver"
        label="Receiver"
        choices={[
          { value: "http", label: "HTTP server" },
          { value: "telegram", label: "Telegram chat" },
        ]}
      />
      <WebhookFields telegram={telegram} />
      {telegram ? null : (
        <form.Select
          name="shopFormat"
          label="Another panel's format"
          hint="For a shop that expects it, which then gets only users' events."
          choices={SHOP_APIS}
        />
      )}
    </FormDialog>
  );
}

function EditWebhook({ item, onClose }: Closes & { item: Webhook }) {
  const form = useEditForm("UpdateWebhookRequest", item);
  const edit = usePatch(item, apiPath("webhooks/{webhook}", item.id), onClose);
  return (
    <FormDialog
      scope="other"
      title={`Edit ${item.name}`}
      submit="Save"
      form={form}
      action={edit}
      onClose={onClose}
    >
      <form.Text name="name" label="Name" />
      <WebhookFields telegram={item.telegramChat !== ""} host={item.host} />
    </FormDialog>
  );
}

/** `host` is that of an existing webhook, whose URL and secret stay unless they are typed again. */
function WebhookFields({ telegram, host }: { telegram: boolean; host?: string }) {
  const form = useEnclosingForm<"UpdateWebhookRequest">();
  const unchanged = host && `Unchanged, at ${host}`;
  return (
    <>
      {telegram ? (
        <>
          <form.Text
            name="secret"
            label="Bot token"
            type="password"
            autoComplete="off"
            placeholder={host ? "Unchanged" : "From @BotFather"}
          />
          <FieldRow>
            <form.Text
              name="telegramChat"
              label="Chat id"
              placeholder="-1001234567890"
              validate={(chat) => (chat === "" ? REQUIRED : undefined)}
            />
            <form.Text name="telegramTopic" label="Topic id" as={COUNT_OR_NONE} optional />
          </FieldRow>
          <form.Text
            name="url"
            label="Bot API address"
            placeholder={unchanged ?? "https://api.telegram.org"}
            optional
          />
        </>
      ) : (
        <form.Text
          name="url"
          label="URL"
          placeholder={unchanged ?? "https://alerts.example.org/covey"}
          hint="Only the host is shown afterwards, because the rest is often secret."
        />
      )}
      <form.Check name="events" label="Send the cluster's events" />
      <form.Select name="severity" label="Lowest severity" />
      <form.Check name="audit" label="Send the audit log" />
      <form.Check name="users" label="Notify a shop or a bot about users" />
    </>
  );
}

function newSecret(): string {
  const bytes = crypto.getRandomValues(new Uint8Array(32));
  return `whsec_${btoa(String.fromCharCode(...bytes))}`;
}
