import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { call } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import { asProblem } from "~/platform/api/problem";
import { Button } from "~/platform/ui/Button";
import { Dialog, DialogBody } from "~/platform/ui/Dialog";
import { Fact, Facts } from "~/platform/ui/Facts";
import { Notice } from "~/platform/ui/Notice";

/** Lists the services that rules can name. */
export function Macros() {
  const [open, setOpen] = useState(false);
  const { data, error } = useQuery({
    queryKey: ["firewall-macros"],
    queryFn: ({ signal }) => call(apiPath("firewall/macros"), { signal }),
    enabled: open,
  });
  return (
    <>
      <Button onClick={() => setOpen(true)}>Macros</Button>
      {open ? (
        <Dialog
          place="side"
          title="Macros"
          description="Services that rules can name."
          onClose={() => setOpen(false)}
        >
          <DialogBody>
            {error ? <Notice tone="bad">{asProblem(error).detail}</Notice> : null}
            <Facts>
              {data?.items.map(({ name, services }) => (
                <Fact key={name} name={name}>
                  {services.join(", ")}
                </Fact>
              ))}
            </Facts>
          </DialogBody>
        </Dialog>
      ) : null}
    </>
  );
}
