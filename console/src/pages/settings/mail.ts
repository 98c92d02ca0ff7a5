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

/** The form's initial values; defaults if mail is not set up. */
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

/** The request body, without empty fields. */
export function bodyOf(fields: MailFields) {
  const { port, user, password, to } = fields;
  return {
    server: fields.server.trim(),
    security: fields.security,
    from: fields.from.trim(),
    to: to.split(/[\s,;]+/).filter((address) => address !== ""),
    // A port that is not a number is sent as it is, so that the API reports the error.
    ...(port.trim() === ""
      ? {}
      : { port: /^\d+$/.test(port.trim()) ? Number(port) : notANumber(port) }),
    ...(user.trim() === "" ? {} : { user: user.trim() }),
    ...(password === "" ? {} : { password }),
  };
}
