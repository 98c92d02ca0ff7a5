import { useState } from "react";
import { sender } from "~/api/client";
import { apiPath } from "~/api/paths";
import { useWriteReason } from "~/app/useWriteReason";
import { FormProblem } from "~/forms/FormProblem";
import { useAction } from "~/forms/useAction";
import { Button } from "~/ui/Button";
import { CopyLine } from "~/ui/Copy";
import { FieldStack } from "~/ui/Field";
import { Notice } from "~/ui/Notice";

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
