import { Dialog } from "@base-ui/react/dialog";
import { Search as SearchIcon, X } from "lucide-react";
import { type KeyboardEvent, type RefObject, useEffect, useId, useRef, useState } from "react";
import { useNavigate } from "react-router";
import { IconButton } from "~/platform/ui/IconButton";
import { plural } from "~/platform/util/words";
import type { Hit } from "./hits";
import styles from "./Search.module.css";
import { useHits } from "./useHits";

const SHORTCUT = /Mac|iPad/.test(navigator.userAgent) ? "⌘K" : "Ctrl K";
/** Names are shorter, and the API refuses much longer texts. */
const MOST_CHARACTERS = 100;

/** The search across resources and pages. It is not loaded lazily, so no keystroke is lost. */
export function Search() {
  const [open, setOpen] = useState(false);
  const input = useRef<HTMLInputElement>(null);
  useEffect(() => {
    function listen(event: globalThis.KeyboardEvent) {
      // A terminal takes the key for itself, and leaving an open form would lose its input.
      const taken = event.defaultPrevented || document.querySelector("[role=dialog][data-open]");
      if ((event.ctrlKey || event.metaKey) && !event.shiftKey && isK(event)) {
        event.preventDefault();
        setOpen((was) => !was && !taken);
      }
    }
    window.addEventListener("keydown", listen);
    return () => window.removeEventListener("keydown", listen);
  }, []);
  return (
    <Dialog.Root open={open} onOpenChange={setOpen}>
      <Dialog.Trigger className={styles["trigger"]} aria-keyshortcuts="Control+K Meta+K">
        <SearchIcon size={15} aria-hidden />
        <span>Search</span>
        <kbd aria-hidden>{SHORTCUT}</kbd>
      </Dialog.Trigger>
      <Dialog.Portal>
        <Dialog.Backdrop className={styles["backdrop"]} />
        <Dialog.Popup className={styles["popup"]} aria-label="Search" initialFocus={input}>
          <Finder input={input} onDone={() => setOpen(false)} />
        </Dialog.Popup>
      </Dialog.Portal>
    </Dialog.Root>
  );
}

/** A combobox as in the ARIA Authoring Practices: the focus stays in the field. */
function Finder({ input, onDone }: { input: RefObject<HTMLInputElement | null>; onDone(): void }) {
  const [query, setQuery] = useState("");
  const [chosen, choose] = useState<string>();
  const { hits, busy, failed } = useHits(query);
  const navigate = useNavigate();
  const list = useId();
  const at = Math.max(
    0,
    hits.findIndex((hit) => keyOf(hit) === chosen),
  );

  function go(hit: Hit) {
    onDone();
    void (hit.linked ? location.assign(hit.to) : navigate(hit.to));
  }

  function onKeyDown(event: KeyboardEvent) {
    const step = { ArrowDown: 1, ArrowUp: -1, Enter: 0 }[event.key];
    const hit = step === undefined ? undefined : hits.at((at + step) % hits.length);
    if (hit !== undefined && !event.nativeEvent.isComposing) {
      event.preventDefault();
      if (step === 0) {
        go(hit);
      } else {
        choose(keyOf(hit));
      }
    }
  }

  return (
    <>
      <div className={styles["field"]}>
        <SearchIcon size={16} aria-hidden />
        <input
          ref={input}
          role="combobox"
          aria-label="Search"
          aria-expanded={hits.length > 0}
          aria-controls={list}
          aria-autocomplete="list"
          aria-activedescendant={hits.length > 0 ? `${list}-${at}` : undefined}
          placeholder="Search by name or address"
          maxLength={MOST_CHARACTERS}
          spellCheck={false}
          autoComplete="off"
          autoCapitalize="off"
          value={query}
          onChange={(event) => {
            setQuery(event.target.value);
            choose(undefined);
          }}
          onKeyDown={onKeyDown}
        />
        <Dialog.Close render={<IconButton name="Close" icon={<X size={16} />} />} />
      </div>
      <div
        id={list}
        role="listbox"
        aria-label="Results"
        className={styles["hits"]}
        hidden={hits.length === 0}
      >
        {hits.map((hit, i) => (
          <button
            key={keyOf(hit)}
            ref={i === at ? scrollIntoView : undefined}
            id={`${list}-${i}`}
            type="button"
            role="option"
            tabIndex={-1}
            aria-selected={i === at}
            className={styles["hit"]}
            onClick={() => go(hit)}
          >
            <span className={styles["name"]}>{hit.name}</span>{" "}
            <span className={styles["detail"]}>{hit.detail}</span>{" "}
            <span className={styles["kind"]}>{hit.kind}</span>
          </button>
        ))}
      </div>
      <p role="status" className={styles["status"]}>
        {busy
          ? "Searching…"
          : hits.length === 0
            ? "Nothing found."
            : `${plural(hits.length, "result")}.`}
        {failed ? " Some resources could not be searched." : null}
      </p>
    </>
  );
}

/** On a layout without Latin letters, the key's place decides. */
function isK({ key, code }: globalThis.KeyboardEvent): boolean {
  return /^[a-z]$/i.test(key) ? key.toLowerCase() === "k" : code === "KeyK";
}

const keyOf = (hit: Hit) => `${hit.kind}/${hit.id}`;

function scrollIntoView(option: HTMLElement | null) {
  option?.scrollIntoView({ block: "nearest" });
}
