import { describe, expect, it } from "vitest";
import { bodyOf, fieldsOf } from "./mail";

describe("the form for mail", () => {
  it("round-trips the settings, and sends a password only if one is entered", () => {
    const mail = {
      server: "smtp.example.org",
      port: 587,
      security: "starttls" as const,
      user: "covey",
      from: "covey@example.org",
      to: ["anna@example.org", "ben@example.org"],
    };
    expect(bodyOf(fieldsOf(mail))).toEqual(mail);
    expect(bodyOf({ ...fieldsOf(mail), password: " x " })).toEqual({ ...mail, password: " x " });
  });

  it("omits empty fields and splits recipients at any separator", () => {
    const to = " anna@example.org;\nben@example.org , ";
    expect(bodyOf({ ...fieldsOf(undefined), server: " mail ", to })).toEqual({
      server: "mail",
      security: "starttls",
      from: "",
      to: ["anna@example.org", "ben@example.org"],
    });
  });
});
