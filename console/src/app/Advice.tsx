import { Link } from "react-router";
import { PLACES, commandsIn } from "./places";

/** A message of the API. It links to the page for each command that it recommends. */
export function Advice({ text }: { text: string }) {
  const places = new Set(commandsIn(text).flatMap((command) => PLACES.get(command) ?? []));
  return (
    <>
      {text}
      {[...places].map(({ name, to }) => (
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
