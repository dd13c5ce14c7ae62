// Writes the manual as plain HTML pages into the web UI, so that every agent serves the manual of its own version.
import { copyFile, mkdir, readFile, writeFile } from 'node:fs/promises';
import { dirname, join, posix } from 'node:path';
import MarkdownIt from 'markdown-it';
import { repositoryLinks, slugify } from '../../dev/manual/site/markdown.mjs';
import { DOCS, linksOf, sections } from '../../dev/manual/site/pages.mjs';
import { writeRedirects } from '../../dev/manual/site/redirects.mjs';

const htmlPathOf = (path) => path.replace(/(README|index)\.md(?=#|$)/, 'index.md').replace(/\.md(?=#|$)/, '.html');

function anchorsAndLinks({ tokens }) {
  for (const [at, token] of tokens.entries()) {
    if (token.type === 'heading_open') token.attrSet('id', slugify(tokens[at + 1].content));
    for (const link of token.children?.filter(({ type }) => type === 'link_open') ?? [])
      if (!/^[a-z]+:/.test(link.attrGet('href'))) link.attrSet('href', htmlPathOf(link.attrGet('href')));
  }
}

const markdown = new MarkdownIt({ html: true }).use(repositoryLinks);
markdown.core.ruler.push('anchors-and-links', anchorsAndLinks);

function htmlOf(page, text) {
  const top = posix.relative(posix.dirname(page), '.') || '.';
  const title = markdown.utils.escapeHtml(/^# (.*)/m.exec(text)[1]);
  return `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${title}</title>
<link rel="icon" href="${top}/../icon.svg">
<link rel="stylesheet" href="${top}/manual.css">
<nav><a href="${top}/index.html">Contents</a> <a href="${top}/../">Web UI</a></nav>
<main>${markdown.render(text, { relativePath: page })}</main>
`;
}

export async function buildManual(directory) {
  const listed = sections().flatMap(linksOf);
  for (const page of ['README.md', ...listed.map((link) => link.slice(1))]) {
    const target = join(directory, htmlPathOf(page));
    await mkdir(dirname(target), { recursive: true });
    await writeFile(target, htmlOf(page, await readFile(join(DOCS, page), 'utf8')));
  }
  writeRedirects(directory);
  await copyFile(new URL('../src/styles/manual.css', import.meta.url), join(directory, 'manual.css'));
}
