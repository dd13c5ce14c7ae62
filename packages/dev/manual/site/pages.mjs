// docs/README.md lists the pages of the manual. The site's navigation follows that list.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

export const DOCS = fileURLToPath(new URL('../../../../docs', import.meta.url));

const linksIn = (text) =>
  Array.from(text.matchAll(/\[([^\]]+)\]\(([^)]+)\)/g), ([, label, path]) => ({ text: label, link: `/${path}` }));

/** A list item is one link, or a group such as `- Operate: [Monitoring](…), [Upgrade](…)`. */
function itemOf(line) {
  const group = /^- ([^[]+): /.exec(line)?.[1];
  return group === undefined ? linksIn(line)[0] : { text: group, items: linksIn(line) };
}

/** Returns the kinds of pages, in the form of VitePress's sidebar. */
export function sections() {
  const [, ...parts] = readFileSync(join(DOCS, 'README.md'), 'utf8').split(/^## /m);
  return parts.map((part) => {
    const [text, ...lines] = part.split('\n');
    return { text, items: lines.filter((line) => line.startsWith('- ')).map(itemOf) };
  });
}

export const linksOf = (item) => (item.items ? item.items.flatMap(linksOf) : [item.link]);
