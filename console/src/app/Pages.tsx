import { lazy } from "react";
import { Navigate, Route, Routes } from "react-router";
import { linked } from "~/api/paths";
import { FleetPage } from "~/pages/fleet/FleetPage";
import { Empty } from "~/ui/Empty";
import { ToDocumentation } from "./Documentation";
import { FleetLink } from "./FleetLink";
import { useSession } from "./session";

const ElasticListPage = lazy(() => import("~/pages/elastic/ElasticListPage"));
const ElasticPage = lazy(() => import("~/pages/elastic/ElasticPage"));
const FilesPage = lazy(() => import("~/pages/files/FilesPage"));
const FirewallPage = lazy(() => import("~/pages/firewall/FirewallPage"));
const FlavorsPage = lazy(() => import("~/pages/flavors/FlavorsPage"));
const ImagesPage = lazy(() => import("~/pages/images/ImagesPage"));
const InboundsPage = lazy(() => import("~/pages/inbounds/InboundsPage"));
const InstancePage = lazy(() => import("~/pages/instances/InstancePage"));
const InstancesPage = lazy(() => import("~/pages/instances/InstancesPage"));
const MapPage = lazy(() => import("~/pages/map/MapPage"));
const NetworksPage = lazy(() => import("~/pages/networks/NetworksPage"));
const NotificationsPage = lazy(() => import("~/pages/notifications/NotificationsPage"));
const OperationsPage = lazy(() => import("~/pages/operations/OperationsPage"));
const PanelsPage = lazy(() => import("~/pages/panels/PanelsPage"));
const PlansPage = lazy(() => import("~/pages/plans/PlansPage"));
const RoutesPage = lazy(() => import("~/pages/routes/RoutesPage"));
const SecretsPage = lazy(() => import("~/pages/secrets/SecretsPage"));
const SettingsPage = lazy(() => import("~/pages/settings/SettingsPage"));
const UsersPage = lazy(() => import("~/pages/users/UsersPage"));
const BackupsPage = lazy(() => import("~/pages/backups/BackupsPage"));
const VolumePage = lazy(() => import("~/pages/volumes/VolumePage"));
const VolumesPage = lazy(() => import("~/pages/volumes/VolumesPage"));

/** The routes. Most pages are lazy-loaded. */
export function Pages() {
  if (useSession().session.reseller) {
    return (
      <Routes>
        <Route path="/clusters/self/users" element={<UsersPage />} />
        <Route path="/clusters/self/plans" element={<PlansPage />} />
        <Route path="/settings/*" element={<SettingsPage />} />
        <Route path="*" element={<Navigate to="/clusters/self/users" replace />} />
      </Routes>
    );
  }
  return (
    <Routes>
      <Route
        path="/"
        element={linked === undefined ? <FleetPage /> : <Navigate to="/clusters/self" replace />}
      />
      {linked === undefined ? (
        <>
          <Route path="/elastic" element={<ElasticListPage />} />
          <Route path="/elastic/:id" element={<ElasticPage />} />
        </>
      ) : null}
      <Route path="/clusters/self" element={<MapPage />} />
      <Route path="/clusters/self/inbounds" element={<InboundsPage />} />
      <Route path="/clusters/self/panels" element={<PanelsPage />} />
      <Route path="/clusters/self/routes" element={<RoutesPage />} />
      <Route path="/clusters/self/users" element={<UsersPage />} />
      <Route path="/clusters/self/plans" element={<PlansPage />} />
      <Route path="/clusters/self/instances" element={<InstancesPage />} />
      <Route path="/clusters/self/instances/:id" element={<InstancePage />} />
      <Route path="/clusters/self/images" element={<ImagesPage />} />
      <Route path="/clusters/self/flavors" element={<FlavorsPage />} />
      <Route path="/clusters/self/networks" element={<NetworksPage />} />
      <Route path="/clusters/self/secrets" element={<SecretsPage />} />
      <Route path="/clusters/self/backups" element={<BackupsPage />} />
      <Route path="/clusters/self/volumes" element={<VolumesPage />} />
      <Route path="/clusters/self/volumes/:id" element={<VolumePage />} />
      <Route path="/clusters/self/files" element={<FilesPage />} />
      <Route path="/clusters/self/firewall" element={<FirewallPage />} />
      <Route path="/clusters/self/operations" element={<OperationsPage />} />
      <Route path="/clusters/self/notifications" element={<NotificationsPage />} />
      <Route path="/settings/*" element={<SettingsPage />} />
      <Route path="/docs/*" element={<ToDocumentation />} />
      <Route
        path="*"
        element={
          <Empty title="Page not found" action={<FleetLink>Go to the fleet</FleetLink>}>
            The address may be mistyped, or the resource was deleted.
          </Empty>
        }
      />
    </Routes>
  );
}
