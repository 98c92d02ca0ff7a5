import { CSPProvider } from "@base-ui/react/csp-provider";
import { QueryClient, QueryClientProvider } from "@tanstack/react-query";
import { useState } from "react";
import { BrowserRouter, useLocation } from "react-router";
import { linked, pagesOf } from "~/platform/api/paths";
import { OIDC_PAGE, OidcReturn } from "~/cluster/login/OidcLogin";
import { ToastList } from "~/platform/ui/ToastList";
import { FailedPage } from "./FailedPage";
import { Gate } from "./Gate";

const QUERIES = {
  defaultOptions: {
    // Events and writes keep data fresh, so nothing is refetched on a timer or on focus.
    queries: {
      staleTime: 30_000,
      refetchOnWindowFocus: false,
      refetchOnReconnect: false,
      retry: 1,
    },
    // Writes are never retried automatically: their outcome may be unknown.
    mutations: { retry: false },
  },
};

export function App() {
  const [client] = useState(() => new QueryClient(QUERIES));
  return (
    <CSPProvider disableStyleElements>
      <QueryClientProvider client={client}>
        <BrowserRouter basename={linked === undefined ? "/" : pagesOf(linked)}>
          <FailedPage>
            <FirstPage />
          </FailedPage>
        </BrowserRouter>
        <ToastList />
      </QueryClientProvider>
    </CSPProvider>
  );
}

function FirstPage() {
  return useLocation().pathname === OIDC_PAGE ? <OidcReturn /> : <Gate />;
}
