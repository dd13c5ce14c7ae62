import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { dirname, join, normalize, relative } from 'node:path';

const root = join(__dirname, '../../../..');
const SKIPPED = new Set(['node_modules', 'dist', '.git', '.tribune']);

function files(folder: string): string[] {
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    const path = join(folder, entry.name).replaceAll('\\', '/');
    if (entry.isDirectory()) return SKIPPED.has(entry.name) ? [] : files(path);
    return [path];
  });
}

// The artefacts of a release include a copy of its changelog, whose links begin at the root.
const all = files(root).filter((path) => relative(root, path).split(/[\\/]/)[0] !== 'release');
const documents = all.filter((path) => path.endsWith('.md')).map((path) => [relative(root, path), path] as const);

/** GitHub's anchor of a heading. */
const anchorOf = (heading: string): string =>
  heading
    .trim()
    .toLowerCase()
    .replace(/[^\p{L}\p{N}_\- ]/gu, '')
    .replaceAll(' ', '-');

const anchorsOf = (path: string): string[] =>
  [...readFileSync(path, 'utf8').matchAll(/^#+ (.*)$/gm)].map(([, heading]) => anchorOf(heading!));

/** Links to files and headings of this repository that do not exist. */
function brokenLinks(path: string): string[] {
  const text = readFileSync(path, 'utf8').replace(/```[\s\S]*?```/g, '');
  return [...text.matchAll(/\]\(([^)\s]+)\)/g)]
    .map(([, link]) => link!)
    .filter((link) => !/^[a-z]+:/.test(link))
    .filter((link) => {
      const [file = '', anchor] = link.split('#');
      const target = file === '' ? path : normalize(join(dirname(path), file));
      if (!existsSync(target)) return true;
      return anchor !== undefined && statSync(target).isFile() && !anchorsOf(target).includes(anchor);
    });
}

test.each(documents)('%s has no broken link', (_, path) => {
  expect(brokenLinks(path)).toEqual([]);
});

const named = documents.flatMap(([document, path]) =>
  [...readFileSync(path, 'utf8').matchAll(/`([\w./-]+\.test\.ts)`/g)].map(([, test]) => `${document}: ${test}`),
);

test('every test that a page names exists', () => {
  const tests = all.filter((path) => path.endsWith('.test.ts'));
  const exists = (name: string): boolean => tests.some((path) => path.endsWith(`/${name.replace(/^(\.\.\/)+/, '')}`));
  expect(named.length).toBeGreaterThan(0);
  expect(named.filter((line) => !exists(line.split(': ')[1]!))).toEqual([]);
});
