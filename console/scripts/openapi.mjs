// Writes src/platform/api/schema.ts out of the API's own document: node scripts/openapi.mjs [--check]
// openapi-typescript would do this, but it needs the compiler API that TypeScript 7 dropped.
import { readFileSync, writeFileSync } from "node:fs";

const source = new URL("../../docs/openapi.json", import.meta.url);
const target = new URL("../src/platform/api/schema.ts", import.meta.url);
const document = JSON.parse(readFileSync(source, "utf8"));
const schemas = Object.keys(document.components.schemas).map(declare);
const written = header() + [...schemas, declarePaths(), describeRequests()].join("\n");

if (process.argv.includes("--check")) {
  if (readFileSync(target, "utf8") !== written) {
    console.error(
      "src/platform/api/schema.ts does not match docs/openapi.json. Run npm run openapi.",
    );
    process.exit(1);
  }
} else {
  writeFileSync(target, written);
}

function header() {
  return "// Written by scripts/openapi.mjs out of docs/openapi.json. Do not edit.\n\n";
}

function declare(name) {
  const schema = document.components.schemas[name];
  const type = typeOf(schema, "");
  return type.startsWith("{")
    ? `export interface ${name} ${type}\n`
    : `export type ${name} = ${type};\n`;
}

// Paths below the cluster's own are written relative to it: see apiPath in src/platform/api/paths.ts.
function declarePaths() {
  const paths = Object.entries(document.paths).map(([path, methods]) => {
    const lines = Object.entries(methods).map(
      ([method, each]) => `    ${method.toUpperCase()}: ${members(operation(each), "    ")};\n`,
    );
    return `  "${path.replace("/v1/clusters/self/", "")}": {\n${lines.join("")}  };\n`;
  });
  return `export interface Paths {\n${paths.join("")}}\n`;
}

// What forms need to know about each request's fields at run time: see src/platform/forms/request.ts.
function describeRequests() {
  const bodies = Object.values(document.paths)
    .flatMap((methods) => Object.values(methods))
    .map(({ requestBody }) => requestBody?.content["application/json"]?.schema.$ref);
  const names = [...new Set(bodies.filter(Boolean).map((ref) => ref.split("/").at(-1)))];
  const requests = names.map((name) => {
    const lines = describeFields(document.components.schemas[name], "").map(fieldLines);
    return `  ${name}: {\n${lines.join("")}  },\n`;
  });
  return [
    `export interface Requests {\n${names.map((name) => `  ${name}: ${name};\n`).join("")}}\n`,
    "export interface FieldSchema {",
    "  type?: string;\n  required?: true;\n  minimum?: number;\n  maximum?: number;",
    "  default?: unknown;\n  enum?: string[];\n  description?: string;\n}\n",
    "export const REQUESTS: Record<keyof Requests, Record<string, FieldSchema>> = {",
    `${requests.join("")}};\n`,
  ].join("\n");
}

/** Writes a field's description, on one line if that fits into 100 columns. */
function fieldLines([path, field]) {
  const line = `    "${path}": ${JSON.stringify(field)},\n`;
  const entries = Object.entries(field)
    .filter(([, value]) => value !== undefined)
    .map(([key, value]) => `      ${key}: ${JSON.stringify(value)},\n`);
  return line.length <= 100 ? line : `    "${path}": {\n${entries.join("")}    },\n`;
}

/** Lists an object's fields by their paths, such as `server.port`. */
function describeFields(object, prefix) {
  return Object.entries(object.properties ?? {}).flatMap(([name, declared]) => {
    const field = resolve(declared);
    if (field.properties !== undefined) {
      return describeFields(field, `${prefix}${name}.`);
    }
    const description = {
      type: [field.type].flat().find((type) => type !== "null"),
      required: object.required?.includes(name) || undefined,
      minimum: field.minimum,
      maximum: field.maximum,
      default: field.default,
      enum: field.enum ?? resolve(field.items ?? {}).enum,
      description: field.description,
    };
    return [[prefix + name, description]];
  });
}

/** Follows a reference, and drops the alternative `null`. */
function resolve({ $ref, anyOf, ...own }) {
  const target = $ref
    ? document.components.schemas[$ref.split("/").at(-1)]
    : anyOf?.find(({ type }) => type !== "null");
  return target === undefined ? own : { ...resolve(target), ...own };
}

function operation({ parameters = [], requestBody, responses }) {
  const query = parameters
    .filter((each) => each.in === "query")
    .map(({ name, required, schema }) => `${name}${required ? "" : "?"}: ${typeOf(schema, "")}`);
  const answers = Object.entries(responses)
    .filter(([status]) => status.startsWith("2"))
    .flatMap(([, response]) => contentOf(response).split(" | "))
    // Only a dry run returns a plan, and planRemoval in src/platform/api/client.ts sends those.
    .filter((type) => type !== "Plan");
  return [
    ...(query.length === 0 ? [] : [`query: ${members(query, "      ")}`]),
    ...(requestBody === undefined ? [] : [`body: ${contentOf(requestBody)}`]),
    `answer: ${answers.join(" | ")}`,
  ];
}

/** Returns an object type, on one line if that is short. */
function members(fields, indent) {
  const line = `{ ${fields.join("; ")} }`;
  const lines = fields.map((field) => `${indent}  ${field};\n`);
  return line.length <= 80 && !line.includes("\n") ? line : `{\n${lines.join("")}${indent}}`;
}

function contentOf({ content }) {
  if (content === undefined) {
    return "undefined";
  }
  if (content["text/event-stream"]) {
    return "ReadableStream";
  }
  const json = content["application/json"];
  return json ? typeOf(json.schema, "") : "Blob";
}

function typeOf(schema, indent) {
  if (schema.$ref !== undefined) {
    return schema.$ref.split("/").at(-1);
  }
  if (schema.enum !== undefined) {
    const words = schema.enum.map((word) => JSON.stringify(word));
    const line = words.join(" | ");
    return line.length > 90 ? words.join(`\n${indent}  | `) : line;
  }
  const choices = schema.anyOf ?? schema.oneOf;
  if (choices !== undefined) {
    return choices.map((choice) => typeOf(choice, indent)).join(" | ");
  }
  if (schema.allOf !== undefined) {
    return schema.allOf.map((part) => typeOf(part, indent)).join(" & ");
  }
  if (Array.isArray(schema.type)) {
    return schema.type.map((type) => typeOf({ ...schema, type }, indent)).join(" | ");
  }
  return plain(schema, indent);
}

function plain(schema, indent) {
  switch (schema.type) {
    case "array": {
      const item = typeOf(schema.items ?? {}, indent);
      return item.includes(" | ") && !item.startsWith("{") ? `(${item})[]` : `${item}[]`;
    }
    case "object":
      return object(schema, indent);
    case "integer":
    case "number":
      return "number";
    case "string":
    case "boolean":
    case "null":
      return schema.type;
    default:
      return "unknown";
  }
}

function object(schema, indent) {
  const required = new Set(schema.required ?? []);
  const inner = `${indent}  `;
  const fields = Object.entries(schema.properties ?? {}).map(([name, field]) => {
    const optional = required.has(name) ? "" : "?";
    return `${inner}${name}${optional}: ${typeOf(field, inner)};\n`;
  });
  if (fields.length === 0) {
    const value = schema.additionalProperties
      ? typeOf(schema.additionalProperties, indent)
      : "never";
    return `Record<string, ${value}>`;
  }
  return `{\n${fields.join("")}${indent}}`;
}
