import { useElasticFields } from "./useElasticForm";

const SECONDS = { optional: true, suffix: "seconds" };

/** The release command and the deadlines of an elastic cluster's instances. */
export function LifecycleFields() {
  const { form, cloud } = useElasticFields();
  return (
    <>
      {cloud === "" ? (
        <>
          <form.Text
            name="healthCommand"
            label="Health command"
            optional
            help
            placeholder="pg_isready"
          />
          <form.Text
            name="releaseCommand"
            label="Release command"
            optional
            hint="Runs once from each new version before it starts. Its failure stops the rollout."
            placeholder="python manage.py migrate"
          />
          <form.Text name="releaseTimeoutSeconds" label="Release time-out" help {...SECONDS} />
        </>
      ) : null}
      <form.Text name="startupTimeoutSeconds" label="Start-up deadline" help {...SECONDS} />
      <form.Text
        name="unhealthyTimeoutSeconds"
        label="Replace if unhealthy for"
        hint="How long an instance that was healthy may fail its checks."
        {...SECONDS}
      />
      {cloud === "" ? (
        <form.Text name="shutdownSeconds" label="Shutdown time-out" help {...SECONDS} />
      ) : null}
    </>
  );
}
