import { useState } from "react";
import { sender } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import { useWriteReason } from "~/platform/session/useWriteReason";
import { FormProblem } from "~/platform/forms/FormProblem";
import { useAction } from "~/platform/forms/useAction";
import { Button } from "~/platform/ui/Button";
import { CopyLine } from "~/platform/ui/Copy";
import { FieldStack } from "~/platform/ui/Field";
import { Notice } from "~/platform/ui/Notice";

/** Fetches the first password of a cluster that was created over SSH. That works once. */
export function ClusterPassword(props: { cluster: string }) {
  const [shown, setShown] = useState<{ password: string }>();
  const path = apiPath("/v1/clusters/{name}/{id}:password", "linked", props.cluster);
  const action = useAction(sender("POST", path), setShown);
  const reason = useWriteReason();
  return shown === undefined ? (
    <FieldStack>
      <Button busy={action.busy} reason={reason} onClick={() => void action.run(undefined)}>
        Show the password
      </Button>
      <FormProblem problem={action.problem} />
    </FieldStack>
  ) : (
    <FieldStack>
      <CopyLine text={shown.password} name="Copy password" wrap />
      <Notice tone="warn" title="It is shown only now.">
        Log in to the new cluster’s own console with it, as “admin”.
      </Notice>
    </FieldStack>
  );
}
