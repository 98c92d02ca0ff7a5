import type { MailSecurity, MailSettings } from "~/api/types/cluster";
import { notANumber } from "~/forms/useFields";

export interface MailFields {
  server: string;
  security: MailSecurity;
  port: string;
  user: string;
  password: string;
  from: string;
  to: string;
}

/** What the form shows of the settings; nothing is set up without them. */
export function fieldsOf(mail: MailSettings | undefined): MailFields {
  return {
    server: mail?.server ?? "",
    security: mail?.security ?? "starttls",
    port: mail === undefined ? "" : String(mail.port),
    user: mail?.user ?? "",
    password: "",
    from: mail?.from ?? "",
    to: mail?.to.join(", ") ?? "",
  };
}

/** The request's body; what is empty is left out. */
export function bodyOf(fields: MailFields) {
  const { port, user, password, to } = fields;
  return {
    server: fields.server.trim(),
    security: fields.security,
    from: fields.from.trim(),
    to: to.split(/[\s,;]+/).filter((address) => address !== ""),
    // What is no number is sent as it is, so that the refusal is the API's.
    ...(port.trim() === ""
      ? {}
      : { port: /^\d+$/.test(port.trim()) ? Number(port) : notANumber(port) }),
    ...(user.trim() === "" ? {} : { user: user.trim() }),
    ...(password === "" ? {} : { password }),
  };
}
