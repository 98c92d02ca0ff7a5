import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { call } from "~/api/client";
import { apiPath } from "~/api/paths";
import { asProblem } from "~/api/problem";
import { Button } from "~/ui/Button";
import { Dialog, DialogBody } from "~/ui/Dialog";
import { Fact, Facts } from "~/ui/Facts";
import { Notice } from "~/ui/Notice";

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
