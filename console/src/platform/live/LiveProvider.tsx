import { type ReactNode, useCallback, useEffect, useMemo, useRef, useState } from "react";
import { observe } from "~/platform/api/client";
import { apiPath, linked, urlOf } from "~/platform/api/paths";
import { type Live, LiveContext } from "./hooks";
import { KIND_NAMES, type KindName, LiveStore } from "./store";
import { type Stream, type StreamState, openStream } from "./stream";

/** A linked cluster has no pages for projects here, and may be too old to know that kind. */
const GROUP = KIND_NAMES.filter(
  (kind) => kind !== "users" && kind !== "trash" && (kind !== "projects" || linked === undefined),
);

/**
 * Opens the event stream that all pages share. The trash has its own, and users are not streamed.
 */
export function LiveProvider(props: { children: ReactNode; onSignedOut(): void }) {
  const { onSignedOut } = props;
  const [store] = useState(() => new LiveStore((flush) => void setTimeout(flush, 16)));
  const [state, setState] = useState<StreamState>({ phase: "connecting" });
  const [stale, setStale] = useState<number | undefined>(undefined);
  const [opened, setOpened] = useState(0);
  const [written, setWritten] = useState(0);
  const stream = useRef<Stream | null>(null);

  useEffect(() => {
    observe({
      stale: setStale,
      unauthenticated: onSignedOut,
      written: () => setWritten((times) => times + 1),
    });
    const followed = follow(store, GROUP, ["metrics"], setState, onSignedOut, () =>
      setOpened((times) => times + 1),
    );
    stream.current = followed;
    return () => {
      followed.stop();
      observe(null);
    };
  }, [store, onSignedOut]);

  const retry = useCallback(() => stream.current?.retry(), []);
  const streamStale = state.phase === "live" ? state.staleSeconds : undefined;
  const live = useMemo<Live>(
    () => ({
      store,
      state,
      opened,
      written,
      retry,
      staleSeconds: stale ?? streamStale,
    }),
    [store, state, opened, written, retry, stale, streamStale],
  );
  return <LiveContext value={live}>{props.children}</LiveContext>;
}

/** Binds one stream to the store. */
export function follow(
  store: LiveStore,
  kinds: readonly KindName[],
  besides: readonly string[],
  onState: (state: StreamState) => void,
  onSignedOut: () => void,
  onOpened: () => void = () => {},
): Stream {
  const stream: Stream = openStream({
    url: urlOf(apiPath("watch"), { kinds: [...kinds, ...besides].join(",") }),
    onOpen: (resumed) => {
      if (!resumed) {
        store.begin(kinds);
      }
      onOpened();
    },
    onMessage: (message) => {
      if (!store.take(message, kinds)) {
        stream.restart();
      }
    },
    onState,
    onUnauthenticated: onSignedOut,
  });
  return stream;
}
