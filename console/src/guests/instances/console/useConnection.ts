import { useEffect, useState } from "react";
import type { Instance } from "~/platform/api/types/instance";
import { ConsoleChannel, type ConsoleType, type Ending } from "./channel";

/** Every connection is audited, so the retries are few. */
const RETRY_MILLIS = [500, 2000, 4000, 8000, 15_000];
/** A connection that lasts this long resets the retry count. */
const STABLE_MILLIS = 10_000;

export interface Connection {
  open: boolean;
  /** The state as display text. */
  text: string;
  /** Set if it will not reconnect automatically. */
  reconnect?: () => void;
}

/**
 * Keeps a console connected while its virtual machine runs, across restarts and migrations.
 * `attach` must be stable; it gets each new channel and returns a cleanup function.
 */
export function useConnection(
  instance: Instance,
  type: ConsoleType,
  attach: (channel: ConsoleChannel) => () => void,
): Connection {
  const { id, status } = instance;
  const node = status.state === "Running" ? status.node : undefined;
  const [attempt, setAttempt] = useState(0);
  // A takeover is remembered across restarts and migrations, or both viewers would reconnect.
  const [refusal, setRefusal] = useState<string>();
  const wanted = node === undefined || refusal !== undefined ? undefined : `${node}/${attempt}`;
  const [last, setLast] = useState<{ open: boolean; text: string; spent?: true }>();

  useEffect(() => {
    if (wanted === undefined) {
      return;
    }
    const stop = keepOpen(id, type, attach, (state) => {
      if (state === "open") {
        setLast({ open: true, text: "Connected" });
      } else if (state.retry) {
        const text = state.spent ? state.why : `${state.why} Reconnecting…`;
        setLast({ open: false, text, spent: state.spent });
      } else {
        setRefusal(state.why);
      }
    });
    return () => {
      stop();
      setLast(undefined);
    };
  }, [id, type, attach, wanted]);

  function reconnect() {
    setRefusal(undefined);
    setAttempt(attempt + 1);
  }

  if (refusal !== undefined) {
    return { open: false, text: refusal, reconnect };
  }
  if (wanted === undefined) {
    return {
      open: false,
      text: `The console connects when the ${type === "shell" ? "container" : "virtual machine"} runs.`,
    };
  }
  return last
    ? { open: last.open, text: last.text, reconnect: last.spent && reconnect }
    : { open: false, text: "Connecting…" };
}

function keepOpen(
  instance: string,
  type: ConsoleType,
  attach: (channel: ConsoleChannel) => () => void,
  report: (state: "open" | (Ending & { spent?: true })) => void,
): () => void {
  let stopped = false;
  let stop = () => {};

  function connect(failures: number): void {
    let openedAt = Infinity;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const channel = new ConsoleChannel(instance, type, {
      opened() {
        openedAt = performance.now();
        report("open");
      },
      ended(ending) {
        const count = performance.now() - openedAt > STABLE_MILLIS ? 0 : failures;
        const wait = ending.retry ? RETRY_MILLIS[count] : undefined;
        if (stopped) {
          return;
        }
        report(wait === undefined ? { ...ending, spent: true } : ending);
        if (wait !== undefined) {
          timer = setTimeout(() => {
            detach();
            connect(count + 1);
          }, wait);
        }
      },
    });
    const detach = attach(channel);
    stop = () => {
      clearTimeout(timer);
      detach();
      channel.close();
    };
  }

  connect(0);
  return () => {
    stopped = true;
    stop();
  };
}
