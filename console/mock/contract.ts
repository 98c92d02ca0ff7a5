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

// The API's own document. The mock keeps to it, so that what works here works there.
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

/** Refuses a body as the API does: unknown fields, wrong types, missing ones. */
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

/** Fails loudly where the mock answers with what the API never would. */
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

/** What is wrong with what a stream tells. */
export function checkEvent(name: string, value: unknown): string[] {
  const schema = document.components.schemas[name];
  const wrong =
    schema === undefined
      ? [`no schema ${name}`]
      : misfits(schema, value, document.components.schemas);
  return wrong.map((each) => `${name}: ${each}`);
}

function operationAt(method: string, path: string): OperationDoc | undefined {
  // What lies below a cluster's own path is documented once, below its alias.
  const alias = path.replace(/^\/v1\/clusters\/(?!self\/)[^/]+\/[^/]+\//, "/v1/clusters/self/");
  const found = [path, alias].flatMap((each) => PATTERNS.filter((p) => p.pattern.test(each)))[0];
  return found && document.paths[found.path]?.[method.toLowerCase()];
}

function report(what: string, wrong: readonly string[]): void {
  if (wrong.length > 0) {
    throw new Error(`The mock breaks the contract of ${what}: ${wrong.join("; ")}`);
  }
}

/** Where the console is, whether its configuration is bundled or not. */
function projectUrl(): URL {
  return new URL(`file://${process.cwd()}/`);
}
