// Joins what each language's tools know about a package into one CycloneDX bill of materials and
// one list of licences. Fails if a shipped library is not accounted for or has no licence.
// Usage: node sbom.mjs OUTPUT VERSION ARCHITECTURE APP LISTS RUNTIME GO_PROGRAM...
// LISTS has maven.json from Maven's CycloneDX plugin, and console.txt from the console's bundler.
import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { basename } from "node:path";
import { gunzipSync } from "node:zlib";

/** Go modules do not declare a licence. Each of these phrases identifies one in their files. */
const PHRASES = {
  "Apache-2.0": /Apache License,? Version 2\.0/,
  "BSD-2-Clause": /Redistributions in binary form(?!.{0,400}(Neither the name|The names? of))/,
  "BSD-3-Clause": /Redistributions in binary form.{0,400}(Neither the name|The names? of)/,
  "GPL-3.0-or-later": /GNU General Public License as published by .{0,40} either version 3/,
  ISC: /and(\/or)? distribute this software for any purpose with or without fee/,
  "LGPL-3.0-only": /GNU LESSER GENERAL PUBLIC LICENSE Version 3/,
  MIT: /Permission is hereby granted, free of charge/,
  "MPL-2.0": /Mozilla Public License,? [Vv]ersion 2\.0/,
};

/** The jars that tools/Lift.java rewrites. Their hashes differ from those of Maven Central. */
const REWRITTEN = [
  [/^picocli-/, { notes: "Rewritten by Covey's build: its classes have a newer class file version." }],
  [/^bc.*-jdk18on-/, { notes: "Rewritten by Covey's build: its signature is removed." }],
];

/** The VPN core links modules under the GPL, so the program as a whole has that licence. */
const CORE = "bin/xray";

const [output, version, architecture, app, lists, runtime, ...programs] = process.argv.slice(2);
const text = (file) => readFileSync(file, "utf8");
const apache = [{ license: { id: "Apache-2.0" } }];
/** The licence texts and notices that nothing else in the package carries, by component. */
const notices = new Map();

function fail(message) {
  console.error(`covey: ${message}`);
  process.exit(1);
}

function component(type, name, version, purl, licenses, more = {}) {
  if (!licenses?.length) fail(`Cannot tell the licence of ${purl}.`);
  return { type, "bom-ref": purl, name, version, purl, licenses, ...more };
}

/** The folder decides what ships; Maven only says what each file is. */
function java() {
  const known = new Map();
  for (const each of JSON.parse(text(`${lists}/maven.json`)).components) {
    const classifier = new URL(each.purl).searchParams.get("classifier");
    known.set(`${each.name}-${each.version}${classifier ? `-${classifier}` : ""}.jar`, each);
  }
  return readdirSync(`${app}/lib`)
    .filter((file) => !/^covey[.-]/.test(file))
    .map((file) => {
      const { name, group, version, purl, licenses } =
        known.get(file) ?? fail(`${file} is left from an earlier build. Delete node/target.`);
      const hash = createHash("sha256").update(readFileSync(`${app}/lib/${file}`));
      const hashes = [{ alg: "SHA-256", content: hash.digest("hex") }];
      const pedigree = REWRITTEN.find(([pattern]) => pattern.test(file))?.[1];
      return component("library", name, version, purl, licenses, { group, hashes, pedigree });
    });
}

/** What a bundler has put into a page, from the list that it writes. */
function npm(list) {
  const [, ...fields] = list.split(/^## (\S+) - (\S+)(?: \((.+)\))?$/m);
  const found = [];
  while (fields.length > 0) {
    const [name, version, expression, notice] = fields.splice(0, 4);
    const purl = `pkg:npm/${name.replace("@", "%40")}@${version}`;
    notices.set(purl, notice.trim());
    found.push(component("library", name, version, purl, expression && [{ expression }]));
  }
  return found;
}

/** The modules that the linker has recorded in a program. */
function go(program) {
  // Outside any module, so that no go.mod has a say.
  const run = (...words) => execFileSync("go", words, { cwd: "/", encoding: "utf8" });
  const { Main, Deps = [], GoVersion } = JSON.parse(run("version", "-m", "-json", program));
  const modules = [Main, ...Deps]
    .map((each) => each.Replace ?? each)
    .filter(({ Path, Version }) => !Path.startsWith("covey.dev/") && Version !== "(devel)")
    .map(({ Path, Version }) => `${Path}@${Version}`);
  const sources = run("mod", "download", "-json", ...modules).split(/^(?={)/m);
  const library = { Path: "stdlib", Version: GoVersion, Dir: run("env", "GOROOT").trim() };
  return [...sources.map((each) => JSON.parse(each)), library].map(({ Path, Version, Dir }) => {
    const purl = `pkg:golang/${Path}@${Version}`;
    const notice = readdirSync(Dir, { withFileTypes: true })
      .filter((each) => each.isFile() && /^(licen[cs]e|copying|notice)/i.test(each.name))
      .map((each) => text(`${Dir}/${each.name}`).trim())
      .join("\n\n");
    notices.set(purl, notice);
    const words = notice.replace(/\s+/g, " ");
    const ids = Object.keys(PHRASES).filter((id) => PHRASES[id].test(words));
    // Distributions move the licence out of Go's own folder.
    if (Path === "stdlib" && !notice) ids.push("BSD-3-Clause");
    return component("library", Path, Version, purl, ids.map((id) => ({ license: { id } })));
  });
}

function javaRuntime() {
  const [, number] = /^JAVA_VERSION="(.*)"/m.exec(text(`${runtime}/release`));
  const licenses = [{ expression: "GPL-2.0-only WITH Classpath-exception-2.0" }];
  const cpe = `cpe:2.3:a:oracle:openjdk:${number}:*:*:*:*:*:*:*`;
  const purl = `pkg:generic/openjdk@${number}`;
  return [component("platform", "OpenJDK", number, purl, licenses, { cpe })];
}

const site = `${app}/share/docs`;
const siteList = () => gunzipSync(readFileSync(`${site}/licenses.txt.gz`)).toString();
const contents = new Map([
  ["lib", java()],
  ["console", npm(text(`${lists}/console.txt`))],
  ...(existsSync(site) ? [["share/docs", npm(siteList())]] : []),
  ["runtime", javaRuntime()],
  // A package may lack Xray.
  ...programs.filter(existsSync).map((file) => [`bin/${basename(file)}`, go(file)]),
]);
const libraries = new Map([...contents.values()].flat().map((each) => [each.purl, each]));
const purl = `pkg:generic/covey@${version}?arch=${architecture}`;

// No time and no serial number: the same package has the same bill.
const bom = {
  bomFormat: "CycloneDX",
  specVersion: "1.6",
  version: 1,
  metadata: { component: component("application", "covey", version, purl, apache) },
  components: [
    ...[...contents.keys()].map((name) => ({
      type: "application",
      "bom-ref": name,
      name,
      licenses: name === CORE ? [{ license: { id: "GPL-3.0-or-later" } }] : undefined,
    })),
    ...libraries.values(),
  ],
  dependencies: [
    { ref: purl, dependsOn: [...contents.keys()] },
    ...[...contents].map(([ref, all]) => ({ ref, dependsOn: all.map((each) => each.purl) })),
  ],
};
writeFileSync(`${output}.cdx.json`, `${JSON.stringify(bom, null, 2)}\n`);

const title = ({ group, name, version }) => `${group ? `${group}:` : ""}${name} ${version}`;
const terms = ({ licenses }) =>
  licenses.map((each) => each.expression ?? each.license.id ?? each.license.name).join(", ");
const list = [
  `Covey ${version} for ${architecture} is licensed under Apache-2.0. It contains the software below.`,
  `The VPN core, ${CORE}, is a separate program. It is distributed under GPL-3.0-or-later, whose text`,
  "is in GPL-3.0.txt. Its complete source is covey-vpn-core-source.tar.gz, in the same release.",
  "Licence texts are at the end of this file, in runtime/legal, and in the jars that bring one.",
  "The source of each part is available under the name and version given here: from Maven Central",
  "(lib), npm (console), the Go module proxy (bin) and Eclipse Adoptium (runtime).",
];
for (const [name, all] of contents) {
  list.push("", `${name}:`, ...all.map((each) => `  ${title(each).padEnd(84)} ${terms(each)}`));
}
for (const [key, notice] of notices) {
  list.push("", "=".repeat(100), title(libraries.get(key)), "", notice);
}
writeFileSync(`${output}.licenses.txt`, `${list.join("\n")}\n`);
