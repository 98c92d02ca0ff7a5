import { readFileSync } from "node:fs";
import { Refusal } from "./answers.ts";
import { type Schema, misfits } from "./schema.ts";

interface Media {
  content?: Record<string, { schema?: Schema }>;
}

interface OperationDoc {
  requestBody?: Media;
  responses: Record<string, Media>;
}

interface Document {
  paths: Record<string, Record<string, OperationDoc>>;
  components: { schemas: Record<string, Schema> };
}

// The real API's OpenAPI document, against which the mock is checked.
const document = JSON.parse(
  readFileSync(new URL("../docs/openapi.json", projectUrl()), "utf8"),
) as Document;

const TEMPLATE = /\{[^}]+\}/g;

// Concrete paths come before templated ones (OpenAPI 3.1, 4.8.8).
const PATTERNS = Object.keys(document.paths)
  .map((path) => ({
    path,
    templates: path.match(TEMPLATE)?.length ?? 0,
    pattern: new RegExp(`^${path.replaceAll(TEMPLATE, "[^/:]+")}$`),
  }))
  .toSorted((a, b) => a.templates - b.templates);

/** Validates a request body as the API does: unknown fields, wrong types, missing fields. */
export function checkRequest(method: string, path: string, body: unknown, given: boolean): void {
  const schema = operationAt(method, path)?.requestBody?.content?.["application/json"]?.schema;
  if (schema === undefined || !given) {
    return;
  }
  const [wrong] = misfits(schema, body, document.components.schemas);
  if (wrong !== undefined) {
    throw new Refusal(400, "malformed_body", `The body does not match the API: ${wrong}.`);
  }
}

/** Throws if a response of the mock does not match the OpenAPI document. */
export function checkAnswer(method: string, path: string, status: number, body: unknown): void {
  const operation = operationAt(method, path);
  if (operation === undefined) {
    throw new Error(`The API has no ${method} ${path}.`);
  }
  const schema = operation.responses[String(status)]?.content?.["application/json"]?.schema;
  if (schema !== undefined) {
    report(`${method} ${path}`, misfits(schema, body, document.components.schemas));
  }
}

/** Returns the schema violations of a stream event. */
export function checkEvent(name: string, value: unknown): string[] {
  const schema = document.components.schemas[name];
  const wrong =
    schema === undefined
      ? [`no schema ${name}`]
      : misfits(schema, value, document.components.schemas);
  return wrong.map((each) => `${name}: ${each}`);
}

function operationAt(method: string, path: string): OperationDoc | undefined {
  // Paths below a cluster are documented only once, under the alias `self`.
  const alias = path.replace(/^\/v1\/clusters\/(?!self\/)[^/]+\/[^/]+\//, "/v1/clusters/self/");
  const found = [path, alias].flatMap((each) => PATTERNS.filter((p) => p.pattern.test(each)))[0];
  return found && document.paths[found.path]?.[method.toLowerCase()];
}

function report(what: string, wrong: readonly string[]): void {
  if (wrong.length > 0) {
    throw new Error(`The mock breaks the contract of ${what}: ${wrong.join("; ")}`);
  }
}

/** The console's directory. Also works when the Vite configuration is bundled. */
function projectUrl(): URL {
  return new URL(`file://${process.cwd()}/`);
}
