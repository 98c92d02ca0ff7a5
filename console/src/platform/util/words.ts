/** Display labels for the API's enum values that need a special spelling. */
const SENTENCES: Readonly<Record<string, string>> = {
  AwaitingCode: "Awaiting code",
  leastLoaded: "Least loaded",
  roundRobin: "Round-robin",
};

export function sentence(word: string): string {
  const known = SENTENCES[word];
  if (known !== undefined) {
    return known;
  }
  const spaced = word.replace(/([a-z])([A-Z])/g, "$1 $2").toLowerCase();
  return spaced.charAt(0).toUpperCase() + spaced.slice(1);
}

/** An audit actor's display name: "admin:anna" → "anna". */
export function who(actor: string): string {
  const at = actor.indexOf(":");
  const [kind, name] = [actor.slice(0, at), actor.slice(at + 1)];
  switch (kind) {
    case "admin":
      return name;
    case "token":
      return `Token ${name}`;
    case "join":
      return "Join string";
    default:
      return actor;
  }
}

export function plural(count: number, one: string, many = `${one}s`): string {
  return `${count.toLocaleString("en")} ${count === 1 ? one : many}`;
}

/** 1000 → "1.0": the load coefficient is kept in thousandths. */
export function coefficient(milli: number): string {
  const text = (milli / 1000).toFixed(3).replace(/0+$/, "");
  return text.endsWith(".") ? `${text}0` : text;
}
