import type { ReactNode } from "react";
import { Link } from "react-router";
import { linked } from "~/platform/api/paths";

/** Links to the fleet page. From a linked cluster's pages, this is a full page load. */
export function FleetLink(props: { children: ReactNode; className?: string | undefined }) {
  return linked === undefined ? (
    <Link to="/" className={props.className}>
      {props.children}
    </Link>
  ) : (
    <a href="/" className={props.className}>
      {props.children}
    </a>
  );
}
