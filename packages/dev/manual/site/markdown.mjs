// These rules make the site render a page as GitHub does.
import { readFileSync, statSync } from 'node:fs';
import { join, posix } from 'node:path';
import { DOCS } from './pages.mjs';

const LANGUAGES = { '.hcl': 'hcl', '.yaml': 'yaml', '.service': 'ini' };

/** Returns the anchor that GitHub gives a heading, so that the same links work in both places. */
export const slugify = (heading) =>
  heading
    .trim()
    .toLowerCase()
    .replace(/[^\p{L}\p{N}_\- ]/gu, '')
    .replaceAll(' ', '-');

/** The site has only the manual. A link to another file of the repository becomes text that names the file. */
function markSourceLinks(tokens, page) {
  for (const [at, token] of tokens.entries()) {
    const href = token.type === 'link_open' ? token.attrGet('href') : '';
    if (!href || /^([a-z]+:|#)/.test(href)) continue;
    const target = posix.join('docs', posix.dirname(page), href);
    if (target.startsWith('docs/')) {
      token.attrSet('href', href.replace('README.md', 'index.md'));
      continue;
    }
    const close = tokens.find((other, index) => index > at && other.type === 'link_close');
    Object.assign(token, {
      type: 'source_open',
      tag: 'span',
      attrs: [
        ['class', 'source'],
        ['title', `In the repository: ${target}`],
      ],
    });
    Object.assign(close, { type: 'source_close', tag: 'span' });
  }
}

/** A paragraph that is only a link to a file of `deploy/` is followed by that file, so that the page cannot differ from it. */
function includeDeployFiles({ tokens, Token }, page) {
  for (const [at, { content, type }] of [...tokens.entries()].reverse()) {
    const href = type === 'inline' && /^\[`deploy\/[^`]+`\]\(([^)]+)\)$/.exec(content)?.[1];
    const path = href && join(DOCS, posix.dirname(page), href);
    if (!path || tokens[at + 1].type !== 'paragraph_close' || !statSync(path).isFile()) continue;
    const info = LANGUAGES[posix.extname(href)] ?? 'text';
    const file = { info, content: readFileSync(path, 'utf8'), markup: '```', block: true };
    tokens.splice(at + 2, 0, Object.assign(new Token('fence', 'code', 0), file));
  }
}

/** The web UI's copy of the manual uses these rules, too. */
export function repositoryLinks(md) {
  md.core.ruler.push('repository-links', (state) => {
    const page = state.env.relativePath ?? '';
    includeDeployFiles(state, page);
    for (const { children } of state.tokens) if (children) markSourceLinks(children, page);
  });
}

export function likeGitHub(md) {
  repositoryLinks(md);
  // Vue would evaluate the {{ }} of templates that the manual shows.
  for (const rule of ['text', 'code_inline']) {
    const render = md.renderer.rules[rule];
    md.renderer.rules[rule] = (...args) => render(...args).replaceAll('{{', '<span v-pre>{{</span>');
  }
}
