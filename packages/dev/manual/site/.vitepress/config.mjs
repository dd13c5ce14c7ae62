import { likeGitHub, slugify } from '../markdown.mjs';
import { linksOf, sections } from '../pages.mjs';

const sidebar = sections();

export default {
  title: 'Tribune',
  description: 'Service discovery, health checks, configuration and a service mesh in one agent.',
  // bin/site.mjs copies the pages there, because Vite finds Vue only below this package.
  srcDir: '../dist/pages',
  outDir: '../dist/site',
  cacheDir: '../dist/site-cache',
  head: [['link', { rel: 'icon', href: 'data:,' }]],
  ignoreDeadLinks: 'localhostLinks',
  markdown: { anchor: { slugify }, attrs: { disable: true }, linkify: false, config: likeGitHub },
  vite: { build: { chunkSizeWarningLimit: 2000 } },
  themeConfig: {
    nav: sidebar.map((section) => ({
      text: section.text,
      link: linksOf(section)[0],
      activeMatch: `^/${slugify(section.text)}/`,
    })),
    sidebar: sidebar.map((section) => ({ ...section, collapsed: section !== sidebar[0] })),
    search: {
      provider: 'local',
      options: {
        detailedView: true,
        miniSearch: {
          options: {
            // Every word must match, so the words of a question are left out. This function is sent to the browser as text, too.
            processTerm: (term) =>
              /^(a|an|the|i|my|do|does|is|are|can|to|of|for|in|how|what|which|where|when|why|need)$/i.test(term)
                ? null
                : term.toLowerCase(),
          },
          searchOptions: {
            combineWith: 'AND',
            fuzzy: 0.15,
            boost: { title: 8, titles: 1, text: 1 },
            // A page's title ranks above a section's, and the generated pages with their hundreds of headings rank last.
            // VitePress sends this function to the browser as text, so it cannot use anything outside itself.
            boostDocument: (id, _term, { titles }) =>
              (titles.length === 0 ? 2 : 1) * (/\/reference\/(commands|http-)/.test(id) ? 0.4 : 1),
          },
        },
      },
    },
  },
};
