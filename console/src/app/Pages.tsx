import { Fragment, lazy } from "react";
import { Navigate, Route, Routes } from "react-router";
import { SELF, linked } from "~/platform/api/paths";
import { FleetPage } from "./fleet/FleetPage";
import { SECTIONS } from "./products";
import { Empty } from "~/platform/ui/Empty";
import { ToDocumentation } from "./Documentation";
import { FleetLink } from "./FleetLink";
import { useSession } from "~/platform/session/session";

const SettingsPage = lazy(() => import("./settings/SettingsPage"));

/** The routes. Most pages are lazy-loaded, and declared by their product. */
export function Pages() {
  const { reseller } = useSession().session;
  const sections = SECTIONS.filter((section) => !reseller || section.reseller);
  return (
    <Routes>
      {sections.map(({ to, List, Item }) => (
        <Fragment key={List ? to : `${to}/:id`}>
          {List ? <Route path={to} element={<List />} /> : null}
          {Item ? <Route path={`${to}/:id`} element={<Item />} /> : null}
        </Fragment>
      ))}
      <Route path="/settings/*" element={<SettingsPage />} />
      {reseller ? (
        <Route path="*" element={<Navigate to={`${SELF}/users`} replace />} />
      ) : (
        <>
          <Route
            path="/"
            element={linked === undefined ? <FleetPage /> : <Navigate to={SELF} replace />}
          />
          <Route path="/docs/*" element={<ToDocumentation />} />
          <Route
            path="*"
            element={
              <Empty title="Page not found" action={<FleetLink>Go to the fleet</FleetLink>}>
                The address may be mistyped, or the resource was deleted.
              </Empty>
            }
          />
        </>
      )}
    </Routes>
  );
}
