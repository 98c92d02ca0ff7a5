import { Monitor, SquareTerminal, X } from "lucide-react";
import { Suspense, lazy } from "react";
import type { Instance } from "~/api/types/instance";
import { useWriteReason } from "~/app/useWriteReason";
import { Button } from "~/ui/Button";
import { Card, CardHead } from "~/ui/Card";
import { IconButton } from "~/ui/IconButton";
import { useParam } from "~/util/useParam";
import styles from "./Console.module.css";

const CONSOLES = [
  { type: "vnc", label: "Display", icon: Monitor, view: lazy(() => import("./Display")) },
  { type: "serial", label: "Serial", icon: SquareTerminal, view: lazy(() => import("./Serial")) },
];

/** The consoles of a virtual machine. Opening one is audited, so none is open by default. */
export function ConsoleCard(props: { instance: Instance }) {
  const [type, setType] = useParam("console");
  const reason = useWriteReason();
  const shown = CONSOLES.find((each) => each.type === type);
  return (
    <Card>
      <CardHead
        title="Console"
        text={shown ? undefined : "Use its display and keyboard, or its serial port."}
        action={
          <div className={styles["buttons"]}>
            {CONSOLES.map((each) => (
              <Button
                key={each.type}
                look={each === shown ? "primary" : "plain"}
                icon={<each.icon size={15} />}
                aria-pressed={each === shown}
                reason={reason}
                onClick={() => setType(each.type)}
              >
                {each.label}
              </Button>
            ))}
            {shown ? (
              <IconButton
                name="Close the console"
                icon={<X size={15} />}
                onClick={() => setType(null)}
              />
            ) : null}
          </div>
        }
      />
      <Suspense fallback={null}>{shown ? <shown.view instance={props.instance} /> : null}</Suspense>
    </Card>
  );
}
