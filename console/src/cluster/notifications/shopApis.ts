/** The panels whose API and webhooks Covey offers to shops. */
export const SHOP_APIS = [
  { value: "none", label: "None" },
  { value: "marzban", label: "Marzban" },
  { value: "remnawave", label: "Remnawave" },
] as const;
