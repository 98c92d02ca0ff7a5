import { Monitor, SquareTerminal, X } from "lucide-react";
import { Suspense, lazy } from "react";
import type { Instance } from "~/platform/api/types/instance";
import { useWriteReason } from "~/platform/session/useWriteReason";
import { Button } from "~/platform/ui/Button";
import { Card, CardHead } from "~/platform/ui/Card";
import { IconButton } from "~/platform/ui/IconButton";
import { useParam } from "~/platform/util/useParam";
import styles from "./Console.module.css";

const Serial = lazy(() => import("./Serial"));
const OF_CONTAINERS = [{ type: "shell", label: "Shell", icon: SquareTerminal, view: Serial }];
const OF_MACHINES = [
  { type: "vnc", label: "Display", icon: Monitor, view: lazy(() => import("./Display")) },
  { type: "serial", label: "Serial", icon: SquareTerminal, view: Serial },
];

/** The consoles of an instance. Opening one is audited, so none is open by default. */
export function ConsoleCard(props: { instance: Instance }) {
  const [type, setType] = useParam("console");
  const reason = useWriteReason("guests");
  const vm = props.instance.guest?.vm;
  const consoles = vm ? OF_MACHINES : OF_CONTAINERS;
  const shown = consoles.find((each) => each.type === type);
  return (
    <Card>
      <CardHead
        title="Console"
        text={
          shown
            ? undefined
            : vm
              ? "Use its display and keyboard, or its serial port."
              : "Run /bin/sh in the container."
        }
        action={
          <div className={styles["buttons"]}>
            {consoles.map((each) => (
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
