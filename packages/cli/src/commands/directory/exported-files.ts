import { printJson, type JsonObject } from '../../json/exact-json';
import { directories } from './directories';
import { IgnoredFiles } from './ignored-files';
import { KEYS_FILE } from './read-directory';
import { readableJson } from './readable-json';

type Content = string | Uint8Array;

/** Every file system, and git on each, takes such a name as it is. */
const PORTABLE_NAME = /^(?!(con|prn|aux|nul|com\d|lpt\d)(\.|$))\w([\w.@+=,-]{0,120}\w)?$/i;
const KEY_LENGTH_MAX = 200;

const jsonText = (value: JsonObject | readonly JsonObject[]): string => `${readableJson(value)}\n`;

/** Chooses the files for the objects of an export. No two of them differ only in letter case. */
export class ExportedFiles {
  count = 0;
  /** This is about the size of the request that plans them. */
  requestBytes = 0;
  readonly leftOut: string[] = [];
  private readonly ignored = new IgnoredFiles();
  private readonly files = new Map<string, Content>();
  /** The spelling of each path, by its lower case. The path of a directory ends with a slash. */
  private readonly taken = new Map<string, string>();
  /** No file can stand for these keys. */
  private readonly listedKeys: JsonObject[] = [];

  all(): readonly (readonly [file: string, content: Content])[] {
    return [...this.files, ...(this.listedKeys.length > 0 ? [[KEYS_FILE, jsonText(this.listedKeys)] as const] : [])];
  }

  addKey(key: string, value: Buffer, flags: bigint): void {
    const listed = { key, flags, value: value.toString('base64') };
    this.measure(listed);
    const isPortable = key.length <= KEY_LENGTH_MAX && key.split('/').every((part) => PORTABLE_NAME.test(part));
    const path = `kv/${key}`;
    if (flags === 0n && isPortable && !this.ignored.has(path) && this.take(path)) this.files.set(path, value);
    else this.listedKeys.push(listed);
  }

  /** @param shown the object as the API shows it */
  add(directory: string, kind: string, shown: object): void {
    const form = this.formOf(kind, shown);
    if (form) this.files.set(`${this.stemFor(directory, form)}.json`, jsonText(form));
  }

  addPolicy(shown: object): void {
    const form = this.formOf('acl-policy', shown);
    if (!form) return;
    const stem = this.stemFor('policies', form);
    const { Rules = '', ...others } = form as JsonObject & { readonly Rules?: string };
    // A file of rules is read without these characters.
    if (/^\uFEFF|\r/.test(Rules)) return void this.files.set(`${stem}.json`, jsonText(form));
    this.files.set(`${stem}.hcl`, Rules);
    if (Object.keys(others).length > 1 || stem !== `policies/${form['Name'] as string}`)
      this.files.set(`${stem}.json`, jsonText(others));
  }

  private formOf(kind: string, shown: object): JsonObject | undefined {
    const { declaredForm, whyNotDeclared, isBuiltIn } = directories();
    if (isBuiltIn(kind, shown)) return undefined;
    const reason = whyNotDeclared(shown);
    const { Name, ID } = shown as { readonly Name?: string; readonly ID?: string };
    if (reason !== undefined) return void this.leftOut.push(`${kind} ${Name || ID}, because ${reason}`);
    const form = declaredForm(kind, shown);
    this.measure(form);
    return form;
  }

  private measure(object: JsonObject): void {
    this.count++;
    this.requestBytes += Buffer.byteLength(printJson(object)) + 1;
  }

  /** Returns a free path without an extension. */
  private stemFor(directory: string, { Name }: JsonObject): string {
    const name = Name === '*' ? 'all' : ((Name as string | undefined) ?? '').replace(/[^\w-]/g, '_').slice(0, 100);
    const stem = `${directory}/${PORTABLE_NAME.test(name) ? name : `_${name}_`}`;
    for (let number = 1; ; number++) {
      const path = number === 1 ? stem : `${stem}-${number}`;
      if (this.take(`${path}.json`)) return path;
    }
  }

  /** Returns false if the path, or one of its directories, would clash with another file. */
  private take(path: string): boolean {
    const parents = [...path.matchAll(/\//g)].map(({ index }) => path.slice(0, index + 1));
    const keyOf = (one: string): string => one.toLowerCase().replace(/\/$/, '');
    const isFree = !this.taken.has(keyOf(path)) && parents.every((one) => (this.taken.get(keyOf(one)) ?? one) === one);
    if (isFree) for (const one of [...parents, path]) this.taken.set(keyOf(one), one);
    return isFree;
  }
}
