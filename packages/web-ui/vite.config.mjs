import { fileURLToPath } from 'node:url';
import { defineConfig } from 'vite';

const agent = process.env.CONSUL_HTTP_ADDR ?? '127.0.0.1:8500';

/** What pages have in common comes in one file: one for each part would mean twenty requests before the first page. */
const PARTS = { name: 'parts', test: /src\/(styles|live\/(?!hub)|parts\/(?!editor|diff))/ };

export default defineConfig({
  root: 'src',
  // The agent fills in the real path as the base of the page: ui_config.content_path.
  base: './',
  oxc: { jsx: { runtime: 'automatic', importSource: 'preact' } },
  worker: { format: 'es' },
  // The editor of policies has the server's own parser, whose imports are taken from their sources.
  resolve: {
    alias: {
      '@tribune/formats/hcl': fileURLToPath(new URL('../lib/formats/src/hcl/index.ts', import.meta.url)),
      '@tribune/platform/coded-error': fileURLToPath(
        new URL('../lib/platform/src/errors/coded-error.ts', import.meta.url),
      ),
      '@tribune/http-api/text': fileURLToPath(new URL('../lib/http-api/src/text/quote-go.ts', import.meta.url)),
    },
  },
  build: {
    outDir: '../dist',
    emptyOutDir: true,
    target: 'es2022',
    // The Content-Security-Policy allows no data: URLs.
    assetsInlineLimit: 0,
    // Goes with the packages, as the licences ask.
    license: { fileName: 'licences.txt' },
    modulePreload: { polyfill: false },
    reportCompressedSize: false,
    rolldownOptions: {
      checks: { bundlerTimings: false, pluginTimings: false },
      output: { codeSplitting: { groups: [PARTS] } },
    },
  },
  server: { port: 5173, proxy: { '/v1': `http://${agent}` } },
});
