// These rules make the site render a page as GitHub does.
import { posix } from 'node:path';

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

export function likeGitHub(md) {
  md.core.ruler.push('source-links', ({ tokens, env }) => {
    for (const { children } of tokens) if (children) markSourceLinks(children, env.relativePath ?? '');
  });
  // Vue would evaluate the {{ }} of templates that the manual shows.
  for (const rule of ['text', 'code_inline']) {
    const render = md.renderer.rules[rule];
    md.renderer.rules[rule] = (...args) => render(...args).replaceAll('{{', '<span v-pre>{{</span>');
  }
}
