import { useQuery } from "@tanstack/react-query";
import { useEffect, useState } from "react";
import { useNavigate, useSearchParams } from "react-router";
import { call, newRequestId, sender, setCsrf } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import { asProblem } from "~/platform/api/problem";
import { FormProblem } from "~/platform/forms/FormProblem";
import { useAction } from "~/platform/forms/useAction";
import { Button } from "~/platform/ui/Button";
import { Notice } from "~/platform/ui/Notice";
import { Frame } from "./Frame";
import styles from "./Frame.module.css";

/** The page to which the provider sends the browser back. */
export const OIDC_PAGE = "/oidc";

/** Under this key, the tab remembers the page that was asked for. */
const ASKED_FOR = "covey.oidc.page";

/** Sends the browser to the OpenID provider. Shows nothing if the cluster has none. */
export function OidcButton() {
  const { data } = useQuery({
    queryKey: ["oidc-offer"],
    queryFn: () => call(apiPath("/v1/session/oidc")),
  });
  const action = useAction(sender("POST", apiPath("/v1/session/oidc:start")), leave);
  return data?.enabled ? (
    <>
      <Button
        className={styles["submit"]}
        busy={action.busy}
        onClick={() => void action.run({ origin: location.origin })}
      >
        Log in with single sign-on
      </Button>
      <FormProblem problem={action.problem} />
    </>
  ) : null;
}

function leave(provider: { url: string }) {
  sessionStorage.setItem(ASKED_FOR, location.pathname + location.search);
  location.assign(provider.url);
}

/** Finishes the login when the browser comes back, and opens the page that was asked for. */
export function OidcReturn() {
  const [search] = useSearchParams();
  const [query] = useState(search);
  const navigate = useNavigate();
  // A query runs once, however often the page is rendered; a code works only once.
  const { data, error } = useQuery({
    queryKey: ["oidc-return"],
    retry: false,
    enabled: !query.has("error"),
    queryFn: () =>
      call(apiPath("/v1/session/oidc:finish"), {
        method: "POST",
        body: {
          origin: location.origin,
          code: query.get("code") ?? "",
          state: query.get("state") ?? "",
        },
        requestId: newRequestId(),
      }),
  });
  useEffect(() => {
    if (data !== undefined) {
      setCsrf(data.csrf);
      // Loads the page anew, because it may be one of a linked cluster.
      location.replace(location.origin + (sessionStorage.getItem(ASKED_FOR) ?? "/"));
    }
  }, [data]);
  return error === null && !query.has("error") ? null : (
    <Frame title="Log in" text="with single sign-on">
      <div className={styles["form"]}>
        <Notice tone="warn">
          {error === null ? "The provider has not logged you in." : asProblem(error).detail}
        </Notice>
        <Button look="primary" onClick={() => void navigate("/", { replace: true })}>
          Back to the login
        </Button>
      </div>
    </Frame>
  );
}
