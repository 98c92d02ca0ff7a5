// Writes the reference for commands, the API and the files of `covey apply` as Markdown.

/** Returns the pages by path in the site, and a sidebar for each of the three parts. */
export function reference(model, openApi) {
  const parts = [commands(model.covey), api(openApi), kinds(model.kinds)];
  return {
    pages: parts.flatMap((part) =>
      [part, ...part.pages].map(({ link, blocks }) => [
        `${link.slice(1)}.md`,
        `${blocks.flat(Infinity).filter(Boolean).join("\n\n")}\n`,
      ]),
    ),
    sidebars: parts.map(({ text, link, pages }) => ({
      text,
      link,
      items: pages.map((page) => ({ text: page.text, link: page.link })),
    })),
  };
}

const code = (text) => `\`${text}\``;
const fence = (language, text) => `\`\`\`${language}\n${text}\n\`\`\``;
const sentences = (...parts) => parts.filter(Boolean).join(" ");

/** Escapes what Markdown would interpret in a plain text. */
const plain = (text = "") => text.replace(/[\\*_[\]<&]/g, "\\$&").replace(/\s+/g, " ");

function table(headings, rows) {
  const line = (cells) => `| ${cells.map((cell) => cell.replaceAll("|", "\\|")).join(" | ")} |`;
  return rows.length === 0
    ? ""
    : [headings, headings.map(() => "---"), ...rows].map(line).join("\n");
}

function commands(covey) {
  const link = "/reference/commands";
  const all = (command) => [command, ...command.commands.flatMap(all)];
  const [isCommon, common] = shared(
    all(covey).map((command) => command.arguments.filter((each) => each.names).map(argumentRow)),
  );
  const describe = (command, index) => {
    const rows = command.arguments.map(argumentRow).filter((row) => !isCommon(row));
    const examples = command.examples.replace("Examples:", "").trim().replace(/^ +/gm, "");
    return [
      `${index === 0 ? "#" : "##"} ${command.name}`,
      plain(sentences(command.header, command.description)),
      (command.commands.length === 0 || rows.length > 0) && [
        fence("text", synopsis(command)),
        table(["Argument", "Description"], rows),
      ],
      examples && fence("sh", examples),
    ];
  };
  // The same groups and summaries as in `covey --help`.
  const groups = covey.commandList
    .replace(/^(\S.*):$/gm, "## $1\n")
    .replace(
      /^ {2}(\S+) +(.*)$/gm,
      (_, name, text) => `- [${name}](${link}/${name}): ${plain(text)}`,
    );
  return {
    text: "Commands",
    link,
    blocks: [
      "# Commands",
      "`covey COMMAND --help` prints the same. See also [the command line](/command-line).",
      groups,
      "## Options of most commands",
      table(["Option", "Description"], common),
    ],
    pages: covey.commands
      .toSorted((a, b) => (a.name < b.name ? -1 : 1))
      .map((command) => ({
        text: command.name,
        link: `${link}/${command.name.split(" ")[1]}`,
        blocks: [
          all(command).map(describe),
          `See also [the options of most commands](${link}#options-of-most-commands).`,
        ],
      })),
  };
}

/** Finds the rows that more than half of the lists have. Returns a test for them, and the rows. */
function shared(lists) {
  const counts = new Map();
  for (const row of lists.flat()) {
    counts.set(String(row), [row, (counts.get(String(row))?.[1] ?? 0) + 1]);
  }
  const isShared = (row) => counts.get(String(row))?.[1] > lists.length / 2;
  return [isShared, [...counts.values()].map(([row]) => row).filter(isShared)];
}

function argumentRow({ names, label, description, required }) {
  return [
    code(sentences(names, label)),
    sentences(required && "**Required.**", plain(description)),
  ];
}

function synopsis(command) {
  const words = command.arguments
    .filter(({ names, required }) => required || !names)
    .map(({ names, label, required, repeated }) => {
      const word = sentences(names?.split(", ").at(-1), label) + (repeated ? "..." : "");
      return required ? word : `[${word}]`;
    });
  return sentences(command.name, ...words, "[OPTIONS]");
}

const SCHEMAS = "/reference/api/schemas";
const nameOf = (ref) => ref.split("/").at(-1);

/** Returns a schema without its alternative of null. */
function present(schema) {
  const [only, ...others] = schema.anyOf?.filter((each) => each.type !== "null") ?? [];
  return only && others.length === 0 ? { ...schema, anyOf: undefined, ...only } : schema;
}

function typeOf(whole) {
  const schema = present(whole);
  const alternatives = schema.anyOf ?? schema.oneOf;
  if (schema.$ref) {
    return `[${nameOf(schema.$ref)}](${SCHEMAS}#${nameOf(schema.$ref).toLowerCase()})`;
  }
  if (alternatives) {
    return alternatives.map(typeOf).join(" or ");
  }
  if (schema.enum) {
    return schema.enum.map(code).join(", ");
  }
  if (schema.items) {
    return `list of ${typeOf(schema.items)}`;
  }
  if (schema.additionalProperties) {
    return schema.properties ? "object" : `map of ${typeOf(schema.additionalProperties)}`;
  }
  return schema.format ?? [schema.type ?? "any"].flat().filter((type) => type !== "null")[0];
}

/** Returns the rows of a field and of the fields that it contains. */
function fieldRows(name, whole, note) {
  const schema = present(whole);
  const range = "minimum" in schema && "maximum" in schema;
  const description = sentences(
    note,
    plain(schema.description)
      .replace(/^./, (first) => first.toUpperCase())
      .replace(/[^.]$/, "$&."),
    range && `From ${schema.minimum} to ${schema.maximum}.`,
    "default" in schema && `Default: ${code(JSON.stringify(schema.default))}.`,
  );
  const inner = schema.items ? [`${name}[].`, present(schema.items)] : [`${name}.`, schema];
  return [[code(name), typeOf(schema), description], ...propertyRows(inner[1], inner[0])];
}

function propertyRows(schema, prefix = "", isRequest = false) {
  return Object.entries(schema.properties ?? {}).flatMap(([name, field]) =>
    fieldRows(
      prefix + name,
      field,
      isRequest && schema.required?.includes(name) && "**Required.**",
    ),
  );
}

const FIELD = ["Field", "Type", "Description"];

function api(openApi) {
  const link = "/reference/api";
  const operations = Object.entries(openApi.paths).flatMap(([path, methods]) =>
    Object.entries(methods).map(([method, rest]) => ({ path, method, parameters: [], ...rest })),
  );
  const parameterRow = ({ name, in: place, schema, description, required }) => [
    code(name),
    `${typeOf(schema)} in the ${place}`,
    sentences(required && "**Required.**", plain(description)),
  ];
  // A parameter that many operations share is explained once, and only named at each of them.
  const uses = new Map();
  for (const each of operations.flatMap(({ parameters }) => parameters)) {
    uses.set(JSON.stringify(each), (uses.get(JSON.stringify(each)) ?? 0) + 1);
  }
  const isCommon = (each) => each.in !== "path" && uses.get(JSON.stringify(each)) >= 10;
  const content = (body) =>
    Object.entries(body.content ?? {})
      .map(([type, { schema }]) => (type.endsWith("json") && schema ? typeOf(schema) : code(type)))
      .join(" or ");
  const describe = (operation) => {
    const { method, path, parameters, requestBody, responses } = operation;
    const common = parameters.filter(isCommon).map(({ name }) => code(name));
    const own = parameters.filter((each) => !isCommon(each) && each.description);
    const answers = Object.entries(responses)
      .filter(([status]) => status < 400)
      .map(([status, answer]) => sentences(status, content(answer)));
    return [
      `## ${operation.operationId}`,
      fence("text", `${method.toUpperCase()} ${path}`),
      plain(sentences(operation.summary, operation.description)),
      [
        `- Access: ${operation["x-covey-access"] ?? "public"}`,
        requestBody && `- Body: ${content(requestBody)}`,
        `- Answers: ${answers.join("; ")}`,
        common.length > 0 &&
          `- [Common parameters](${link}#common-parameters): ${common.join(", ")}`,
      ]
        .filter(Boolean)
        .join("\n"),
      table(["Parameter", "Type", "Description"], own.map(parameterRow)),
    ];
  };
  const pages = [...new Set(operations.map(({ tags }) => tags[0]))].sort().map((tag) => ({
    text: tag,
    link: `${link}/${tag}`,
    blocks: [`# API: ${tag}`, operations.filter(({ tags }) => tags[0] === tag).map(describe)],
  }));
  const schemas = Object.entries(openApi.components.schemas).map(([name, schema]) => [
    `## ${name}`,
    plain(schema.description),
    table(FIELD, propertyRows(schema, "", name.endsWith("Request"))) || typeOf(schema),
  ]);
  pages.push({ text: "Schemas", link: SCHEMAS, blocks: ["# API: schemas", schemas] });
  const common = [...uses.keys()].map((each) => JSON.parse(each)).filter(isCommon);
  return {
    text: "API",
    link,
    blocks: [
      "# API",
      plain(openApi.info.description),
      "See also [how to use the API](/api), and [the OpenAPI document](/openapi.json).",
      pages.map((page) => `[${page.text}](${page.link})`).join(" · "),
      "## Common parameters",
      table(["Parameter", "Type", "Description"], common.map(parameterRow)),
    ],
    pages,
  };
}

function kinds(all) {
  const link = "/reference/apply";
  const rows = ({ name, schema, required, updatable, secret, refersTo }) =>
    fieldRows(
      name,
      // Files give names where the API has ids.
      { ...schema, description: schema.description?.replace(/ ?By id; a request may.*?\./, "") },
      sentences(
        required && "**Required.**",
        !updatable && "**Cannot be updated.**",
        secret && "Takes [`fromEnv` or `fromFile`](/apply#keep-secrets-out-of-the-files).",
        refersTo && `Refers to [${refersTo}](${link}/${refersTo}) by name.`,
      ),
    );
  const pages = all.map(({ kind, named, fields }) => {
    const needed = fields.filter((field) => field.required).map((field) => field.name);
    const lines = [...(named ? ["name"] : []), ...needed].map((name) => `\n${name}: …`);
    return {
      text: kind,
      link: `${link}/${kind}`,
      blocks: [
        `# kind: ${kind}`,
        fence("yaml", `kind: ${kind}${lines.join("")}`),
        table(FIELD, fields.flatMap(rows)),
      ],
    };
  });
  return {
    text: "Files for apply",
    link,
    blocks: [
      "# Files for covey apply",
      "The kinds that [a file](/apply) can declare, in the order in which they are applied:",
      pages.map((page) => `1. [${page.text}](${page.link})`).join("\n"),
    ],
    pages,
  };
}
