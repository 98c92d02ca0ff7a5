import { type Handler, ok } from "../answers.ts";

/** A disabled firewall. Changes are tested against a real cluster, in e2e/real. */
export const show: Handler = () =>
  ok({
    version: "initial",
    text: "[OPTIONS]\nenable: 0\n",
    author: "",
    enabled: false,
    pending: null,
    warnings: [],
  });

export const nodes: Handler = ({ world }) =>
  ok({ items: world.rows("nodes").map(({ name }) => ({ name, state: "disabled", message: "" })) });
