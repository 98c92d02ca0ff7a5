import { FieldRow } from "~/platform/ui/Field";
import { TRIMMED } from "~/platform/forms/codecs";
import { useEnclosingForm } from "~/platform/forms/useForm";

/** The service and the keys of an S3 bucket. */
export function BucketFields({ keyHint }: { keyHint?: string }) {
  const form = useEnclosingForm<"AddRepositoryRequest" | "UpdateBackupScheduleRequest">();
  return (
    <>
      <FieldRow>
        <form.Text name="endpoint" label="Endpoint" optional placeholder="https://s3.example.org" />
        <form.Text name="region" label="Region" optional placeholder="us-east-1" />
      </FieldRow>
      <FieldRow>
        <form.Text name="accessKey" label="Access key" hint={keyHint} />
        <form.Text
          name="secretKey"
          label="Secret key"
          as={TRIMMED}
          type="password"
          autoComplete="new-password"
          hint={keyHint}
        />
      </FieldRow>
    </>
  );
}
