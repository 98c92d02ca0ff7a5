import type { Cluster, Elastic } from "~/platform/api/types/cluster";
import { useEditForm, useEnclosingForm } from "~/platform/forms/useForm";

/** An elastic cluster's settings as the values of a form. Variables and user data are secret. */
export function useElasticForm(cluster: Cluster, overrides: Partial<Elastic> = {}) {
  return useEditForm("UpdateClusterRequest", {
    ...cluster.elastic,
    ...overrides,
    volumes:
      cluster.elastic?.volumes
        .filter(({ automatic }) => !automatic)
        .map(({ id, path, readOnly }) => ({ volume: id, path, readOnly })) ?? [],
    environment: {},
    userData: "",
  });
}

/** The form around a group of an elastic cluster's fields. `cloud` is empty on own workers. */
export function useElasticFields() {
  const form = useEnclosingForm<"UpdateClusterRequest">();
  return { form, cloud: form.values.cloud };
}
