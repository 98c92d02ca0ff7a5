// Builds the site into target/dist, unless nothing that it is made of has changed. Standard input
// is what tools/ReferenceModel.java prints.
import { createHash } from "node:crypto";
import fs from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { contents, writtenPages } from "./pages.mjs";
import { reference } from "./reference.mjs";

const site = fileURLToPath(new URL("..", import.meta.url));
const root = join(site, "..");
const read = (...path) => fs.readFileSync(join(...path));

const openApi = read(root, "docs/openapi.json");
const generated = reference(JSON.parse(fs.readFileSync(0)), JSON.parse(openApi));
const written = writtenPages(root);
const files = new Map([
  ...written,
  ...generated.pages,
  ["public/openapi.json", openApi],
  ["public/favicon.svg", read(root, "console/public/favicon.svg")],
  ["sidebar.json", JSON.stringify(contents(written, generated.sidebars))],
]);

const hash = createHash("sha256").update(read(site, "package-lock.json"));
for (const file of ["config.mjs", "theme/index.js", "theme/style.css"]) {
  hash.update(read(site, ".vitepress", file));
}
files.forEach((content, name) => hash.update(`${name}\0`).update(content));
const digest = hash.digest("hex");
const stamp = join(site, "target/digest");

if (!fs.existsSync(stamp) || String(read(stamp)) !== digest) {
  fs.rmSync(join(site, "target"), { recursive: true, force: true });
  for (const [name, content] of files) {
    const path = join(site, "target/pages", name);
    fs.mkdirSync(dirname(path), { recursive: true });
    fs.writeFileSync(path, content);
  }
  process.env.SITE_DIGEST = digest.slice(0, 8);
  const { build } = await import("vitepress");
  await build(site);
  fs.writeFileSync(stamp, digest);
}
