import { Link, useLocation } from "react-router";
import { PLACES, commandsIn } from "./places";

/** Shows an API message with links to the pages that replace the commands it recommends. */
export function Advice({ text }: { text: string }) {
  const places = new Set(commandsIn(text).flatMap((command) => PLACES.get(command) ?? []));
  const { pathname } = useLocation();
  const elsewhere = [...places].filter(({ to }) => to !== pathname);
  return (
    <>
      {text}
      {elsewhere.map(({ name, to }) => (
        <span key={to}>
          {" "}
          In the console:{" "}
          <Link to={to} className="underlined">
            {name}
          </Link>
          .
        </span>
      ))}
    </>
  );
}
