import { createHash } from "node:crypto";
import fs from "node:fs";
import { defineConfig } from "vitepress";

const INLINE_SCRIPT = /<script(?![^>]* src=)[^>]*>([^]*?)<\/script>/g;

// Vite's hashes depend on how deep the checkout lies, and a release must be the same bytes
// everywhere. So scripts are named by the digest of all sources, which scripts/build.mjs sets.
const reproducibleNames = {
  name: "reproducible-names",
  apply: (config) => !config.build.ssr,
  outputOptions: (options) => ({
    ...options,
    entryFileNames: `assets/[name].${process.env.SITE_DIGEST}.js`,
    chunkFileNames: `assets/chunks/[name].${process.env.SITE_DIGEST}.js`,
  }),
};

// scripts/build.mjs writes target/pages.
export default defineConfig({
  title: "Covey",
  description: "The documentation of Covey.",
  base: "/docs/",
  srcDir: "target/pages",
  outDir: "target/dist",
  cacheDir: "target/cache",
  cleanUrls: true,
  // Rendering more pages at once only takes more memory.
  buildConcurrency: 4,
  // Switching off transitions would take an inline style sheet, which masters do not allow.
  appearance: { disableTransition: false },
  ignoreDeadLinks: "localhostLinks",
  head: [["link", { rel: "icon", href: "/docs/favicon.svg" }]],
  markdown: {
    // The pages are plain Markdown, as a code host shows it: no HTML, attributes or Vue.
    html: false,
    attrs: false,
    emoji: false,
    component: false,
    anchor: {
      slugify: (heading) =>
        heading
          .toLowerCase()
          .replace(/[^\p{L}\p{N} _-]/gu, "")
          .trim()
          .replaceAll(" ", "-"),
    },
    config(markdown) {
      const render = markdown.renderer.render.bind(markdown.renderer);
      markdown.renderer.render = (...all) => `<div v-pre>${render(...all)}</div>`;
    },
  },
  themeConfig: {
    logo: "/favicon.svg",
    logoLink: "/docs/introduction",
    nav: [
      { text: "Contents", link: "/contents" },
      { text: "Commands", link: "/reference/commands" },
      { text: "API", link: "/reference/api" },
      { text: "Console", link: "/../", target: "_self" },
    ],
    sidebar: JSON.parse(fs.readFileSync(new URL("../target/pages/sidebar.json", import.meta.url))),
    search: { provider: "local", options: { detailedView: true } },
    notFound: {
      quote: "There is no such page, or your login has ended. Reload to find out.",
      link: "/contents",
      linkText: "Contents",
    },
  },
  // Masters allow no inline script, so VitePress's own become files.
  transformHtml: (html, _, { siteConfig }) =>
    html.replace(INLINE_SCRIPT, (_all, script) => {
      const hash = createHash("sha256").update(script).digest("hex").slice(0, 8);
      fs.writeFileSync(`${siteConfig.outDir}/assets/inline.${hash}.js`, script);
      return `<script src="/docs/assets/inline.${hash}.js"></script>`;
    }),
  vite: {
    plugins: [reproducibleNames],
    build: {
      reportCompressedSize: false,
      chunkSizeWarningLimit: 4000,
      // The licences of what the pages load must accompany them.
      license: { fileName: "licenses.txt" },
    },
  },
});
