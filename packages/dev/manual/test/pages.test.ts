import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { CODE_WIDTH, GENERATED } from '../src/markdown';

const DOCS = join(__dirname, '../../../../docs');

const read = (path: string): string => readFileSync(join(DOCS, path), 'utf8');
const pages = readdirSync(DOCS, { recursive: true, encoding: 'utf8' })
  .map((path) => path.replaceAll('\\', '/'))
  .filter((path) => path.endsWith('.md'));
const written = pages.filter((path) => !read(path).startsWith(GENERATED));

test.each(['get-started', 'concepts', 'guides', 'reference', 'maintainers'])(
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

test("the pages use the field's terms, which readers search for", () => {
  const paraphrases =
    /\b(processor time|folders?|by itself|by themselves|the way back|there and back|letter case|first token)\b/gi;
  const found = written.flatMap((path) => {
    const prose = read(path).replace(/```.*?```|`[^`]*`|\]\([^)]*\)/gs, '');
    return (prose.match(paraphrases) ?? []).map((words) => `${path}: ${words}`);
  });
  expect(found).toEqual([]);
});

test('only the pages on upgrades speak of earlier releases', () => {
  const releases = read('../CHANGELOG.md').match(/(?<=^## \[)[\d.]+/gm)!;
  // The next versions count, too, or the commit that releases one would be the first to fail.
  const [major, minor, patch] = releases[0].split('.').map(Number);
  const versions = [...releases, `${major}.${minor}.${patch + 1}`, `${major}.${minor + 1}.0`];
  const mention = new RegExp(`(?<![\\d.])(${versions.join('|').replaceAll('.', '\\.')})(?!\\.?\\d)`);
  expect(written.filter((path) => mention.test(read(path))).sort()).toEqual([
    'guides/upgrade.md',
    'reference/older-releases.md',
  ]);
});

test('the changelog gives a release three lines and at most fifteen items, or only one line', () => {
  const sections = read('../CHANGELOG.md').split(/^## /m).slice(1);
  const detailed = sections.filter((section) => section.trim().split(/\n+/).length > 2);
  expect(detailed.length).toBeGreaterThan(0);
  for (const section of detailed) {
    const [summary, ...lists] = section.split(/^### /m);
    expect(summary.match(/(?<=^- \*\*)[^*]+/gm)).toEqual(['Who is affected:', 'What to do:', 'Rollback:']);
    expect(lists.join('').match(/^ *- /gm).length).toBeLessThanOrEqual(15);
  }
});

/** Returns the code that a page shows: its own blocks, and the files of `deploy/` that the site includes. */
function codeLines(path: string): readonly string[] {
  const text = read(path);
  const blocks = [...text.matchAll(/^( *)```\w*\n(.*?)^ *```$/gms)].flatMap(([, indent, code]) =>
    code!.split('\n').map((line) => line.slice(indent!.length)),
  );
  const files = [...text.matchAll(/^\[`deploy\/[^`]+`\]\(([^)]+)\)$/gm)].map(([, link]) => join(dirname(path), link!));
  return [...blocks, ...files.flatMap((file) => read(file).split('\n'))];
}

test('every line of code and of a diagram fits the page', () => {
  const lines = [...pages, '../README.md', '../CONTRIBUTING.md'].flatMap((path) =>
    codeLines(path).map((line) => ({ path, line })),
  );
  expect(lines.map(({ line }) => line)).toContain('Description=Tribune agent');
  expect(lines.filter(({ line }) => line.length > CODE_WIDTH)).toEqual([]);
});
