import { withoutOptions } from "~/platform/api/messages";
import { Link, useLocation } from "react-router";
import { DOCUMENT, urlOf } from "./documents";
import { PLACES, commandsIn } from "./places";

/**
 * Shows an API message with links to the documents that it names, to a problem's `documentation`,
 * and to the pages that replace the commands it recommends.
 */
export function Advice(props: { text: string; documentation?: string | undefined }) {
  const { text, documentation } = props;
  const places = new Set(commandsIn(text).flatMap((command) => PLACES.get(command) ?? []));
  const { pathname } = useLocation();
  const elsewhere = [...places].filter(({ to }) => to !== pathname);
  return (
    <>
      <Linked text={withoutOptions(text)} />
      {documentation?.startsWith("/docs/") ? (
        <>
          {" "}
          <DocumentLink href={documentation} text="Read more" />.
        </>
      ) : null}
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

/** A text in which each document's name is a link. */
function Linked({ text }: { text: string }) {
  const found = DOCUMENT.exec(text);
  if (found === null) {
    return text;
  }
  const [name] = found;
  return (
    <>
      {text.slice(0, found.index)}
      <DocumentLink href={urlOf(name)} text={name} />
      <Linked text={text.slice(found.index + name.length)} />
    </>
  );
}

function DocumentLink({ href, text }: { href: string; text: string }) {
  return (
    <a href={href} target="_blank" rel="noreferrer" className="underlined">
      {text}
    </a>
  );
}
