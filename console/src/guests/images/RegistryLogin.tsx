import { apiPath } from "~/platform/api/paths";
import { useList } from "~/platform/live/useList";
import { useEnclosingForm } from "~/platform/forms/useForm";

/** The secret with which an image is pulled. */
export function RegistryLogin() {
  const form = useEnclosingForm<"PullImageRequest">();
  const logins = (useList(apiPath("secrets")).items ?? [])
    .filter(({ user }) => user !== "")
    .map(({ name, user }) => ({ value: name, label: name, hint: user }));
  return (
    <form.Select
      name="login"
      label="Login"
      hint="For a private registry: a secret with a registry user."
      none="None"
      choices={logins}
    />
  );
}
