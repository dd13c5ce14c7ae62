import { href } from '../../shell/router';
import { nameProblem } from './key-name';

/** What an address below `/ui/<dc>/kv` shows. The words are those of Consul's UI. */
export type KvPlace =
  /** Everything below a prefix that is empty or ends in a slash. */
  | { readonly kind: 'folder'; readonly name: string }
  | { readonly kind: 'key'; readonly name: string }
  /** A new key within a folder. */
  | { readonly kind: 'create'; readonly name: string };

export function kvPlaceOf(path: readonly string[]): KvPlace {
  const last = path.at(-1);
  const above = path.slice(0, -1);
  if (last === 'edit' && above.length > 0) return { kind: 'key', name: above.join('/') };
  if (last === 'create') return { kind: 'create', name: asFolder(above.join('/')) };
  return { kind: 'folder', name: asFolder(path.join('/')) };
}

const asFolder = (name: string): string => (name === '' || name.endsWith('/') ? name : `${name}/`);

/** A browser would shorten `a/./b`, so such a name is one part of the address. */
const partsOf = (name: string): readonly string[] => (nameProblem(name) ? [name] : name.split('/'));

export const folderHref = (folder: string): string => (folder === '' ? href('kv') : href('kv', ...partsOf(folder)));
export const keyHref = (key: string): string => href('kv', ...partsOf(key), 'edit');
export const createHref = (folder: string): string => href('kv', ...folder.split('/').slice(0, -1), 'create');

/** `a/b/` of `a/b/c` and of `a/b/c/`; '' at the top. */
export const folderOf = (name: string): string => name.slice(0, name.slice(0, -1).lastIndexOf('/') + 1);

/** `c` of `a/b/c`, `c/` of `a/b/c/`. */
export const lastName = (name: string): string => name.slice(folderOf(name).length);

/** `a/`, `a/b/` of `a/b/c`. */
export function foldersAbove(name: string): readonly string[] {
  const folder = folderOf(name);
  return folder === '' ? [] : [...foldersAbove(folder), folder];
}
