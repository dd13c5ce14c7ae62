import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { GENERATED } from '../src/markdown';

const DOCS = join(__dirname, '../../../docs');

const read = (path: string): string => readFileSync(join(DOCS, path), 'utf8');
const pages = readdirSync(DOCS, { recursive: true, encoding: 'utf8' }).filter((path) => path.endsWith('.md'));
const written = pages.filter((path) => !read(path).startsWith(GENERATED));

test.each(['get-started', 'concepts', 'guides', 'reference'])(
  'docs/README.md lists all of %s under its heading',
  (kind) => {
    const section = read('README.md')
      .split(/^## /m)
      .find((part) => part.toLowerCase().replace(' ', '-').startsWith(kind))!;
    const own = pages.filter((path) => path.startsWith(`${kind}/`));
    expect(own.length).toBeGreaterThan(0);
    expect(own.filter((path) => !section.includes(`](${path})`))).toEqual([]);
  },
);

test('the paths that the alert rules and examples of released packages name still lead somewhere', () => {
  for (const path of ['SECURITY.md', 'consul-agents.md', 'datacenters.md', 'mesh.md', 'operations.md'])
    expect(read(path)).toMatch(/\]\(guides\//);
});

test("the pages use the field's terms, which readers search for", () => {
  const paraphrases =
    /\b(processor time|folders?|by itself|by themselves|the way back|there and back|letter case|first token)\b/gi;
  const found = written.flatMap((path) => {
    const prose = read(path).replace(/```.*?```|`[^`]*`|\]\([^)]*\)/gs, '');
    return (prose.match(paraphrases) ?? []).map((words) => `${path}: ${words}`);
  });
  expect(found).toEqual([]);
});

test('every diagram fits the page, because a wrapped line would tear it', () => {
  const isTooWide = (line: string): boolean => /[─│]/.test(line) && line.length > 88;
  expect(written.filter((path) => read(path).split('\n').some(isTooWide))).toEqual([]);
});
