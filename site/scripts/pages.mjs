// Turns the repository's Markdown into the site's pages, and docs/README.md into its sidebar.
import fs from "node:fs";
import { posix } from "node:path";

/** The documents that are not at their path below docs/. Masters serve no path that ends in "/". */
const MOVED = new Map([
  ["README.md", "introduction.md"],
  ["CHANGELOG.md", "changelog.md"],
  ["CONTRIBUTING.md", "contributing.md"],
  ["SECURITY.md", "reporting.md"],
  ["console/README.md", "console-development.md"],
  ["examples/two-tier/README.md", "two-tier.md"],
  ["docs/README.md", "contents.md"],
  ["docs/decisions/README.md", "decisions.md"],
]);
const IMAGE = /\.(png|svg|jpg|gif|webp)$/;
const CODE = /(^ *```[\s\S]*?^ *```|`[^`\n]*`)/m;
const CODE_OR_LINK = new RegExp(
  `${CODE.source}|\\[([^\\]]*)\\]\\(([^)\\s]+)\\)|<!--[^]*?-->`,
  "gm",
);

/** Returns the pages and their images by path in the site. Throws if a link leads nowhere. */
export function writtenPages(root) {
  const inDocs = fs
    .readdirSync(`${root}/docs`, { recursive: true })
    .filter((file) => file.endsWith(".md"))
    .sort();
  const places = new Map([...inDocs.map((file) => [`docs/${file}`, file]), ...MOVED]);
  const files = new Map();

  function link(source, text, href) {
    const [path, anchor = ""] = href.split(/(?=#)/);
    const target = posix.join(posix.dirname(source), path);
    const page = places.get(target) ?? places.get(posix.join(target, "README.md"));
    if (!fs.existsSync(`${root}/${target}`)) {
      throw new Error(`${source} links to ${href}, which does not exist.`);
    }
    if (page !== undefined) {
      return `[${text}](/${page}${anchor})`;
    }
    if (IMAGE.test(target)) {
      files.set(target, fs.readFileSync(`${root}/${target}`));
      return `[${text}](/${target})`;
    }
    // Source files are not part of the site, so the reader gets their path.
    return target === "docs/openapi.json" ? `[${text}](/openapi.json)` : `${text} (\`${target}\`)`;
  }

  for (const [source, page] of places) {
    const markdown = fs
      .readFileSync(`${root}/${source}`, "utf8")
      .replace(/^( *```\w+) .*$/gm, "$1") // the marks for DocumentedCommandsTest
      .replace(CODE_OR_LINK, (all, code, text, href) => {
        if (href === undefined) {
          return code ?? "";
        }
        return /^(#|\w+:)/.test(href) ? all : link(source, text, href);
      });
    files.set(page, markdown);
  }
  return files;
}

/**
 * Returns the sidebars by path. In the table of contents, a heading is a group and a list item
 * that starts with a link is an entry. Pages that it does not list come last, under "More".
 */
export function contents(files, generated) {
  const text = files.get("contents.md");
  const groups = [];
  let current;
  const lines = text.matchAll(/^(?:(##+) (.*)|- \[(.*?)\]\((.*?)\.md\))/gm);
  for (const [, level, heading, title, link] of lines) {
    if (level === "##") {
      groups.push((current = { text: heading, items: [] }));
    } else if (level !== undefined) {
      groups.at(-1).items.push((current = { text: heading, collapsed: true, items: [] }));
    } else {
      current.items.push({ text: title, link });
    }
  }
  groups
    .find((group) => group.text === "Reference")
    .items.unshift(...generated.map(({ text, link }) => ({ text, link })));
  const unlisted = entries(
    files,
    (page) => !/^(contents\.md|decisions\/)/.test(page) && !text.includes(`](/${page})`),
  );
  if (unlisted.length > 0) {
    groups.push({ text: "More", items: unlisted });
  }
  const back = { text: "← All documentation", link: "/contents" };
  const decisions = { text: "Decisions", link: "/decisions" };
  return Object.fromEntries([
    ["/", groups],
    ["/decisions/", [back, decisions]],
    ...generated.map((part) => [part.link, [back, part]]),
  ]);
}

function entries(files, wanted) {
  return [...files]
    .filter(([page]) => page.endsWith(".md") && wanted(page))
    .map(([page, text]) => ({
      text: /^# (.*)/m.exec(text)?.[1] ?? page,
      link: `/${page.replace(/\.md$/, "")}`,
    }));
}
