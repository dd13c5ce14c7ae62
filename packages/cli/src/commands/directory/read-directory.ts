/** Reads the objects of a directory from files in the formats of Consul's commands and API. */
import { tenancyNamed } from '@tribune/agent-client/tenancy';
import type { Directory } from '@tribune/catalog-api';
import { exactText, hclText } from '@tribune/formats/file-text';
import { nearest } from '@tribune/platform/nearest';
import { JsonSyntaxError, parseJson, printJson, type JsonObject } from '../../json/exact-json';
import { parseEntry } from '../config/entry-file';
import { readEntries } from '../kv/export-import';
import { directories } from './directories';
import { Files, InvalidDirectory, type FileProblem } from './files';
import { IDENTITY_FILE, optionalIdentity } from './identity';
import { IGNORE_FILE } from './ignored-files';
import { entriesOfIntentions } from './intention-files';

/** An object with the file that declares it. */
export interface Declared {
  readonly file: string;
  readonly object: JsonObject;
}

type List = keyof Directory;
type Reader = (files: Files, paths: readonly string[]) => readonly Declared[];

export const KEYS_FILE = 'kv.json';

/** By the names at the top of a directory. */
const PARTS: Readonly<Record<string, readonly [List, Reader]>> = {
  kv: ['Keys', keyFiles],
  [KEYS_FILE]: ['Keys', exportedKeys],
  config: ['ConfigEntries', entryFiles],
  intentions: ['ConfigEntries', intentionFiles],
  policies: ['Policies', policyFiles],
  roles: ['Roles', jsonFiles],
  queries: ['Queries', jsonFiles],
};

export class DirectoryContents {
  private readonly lists: { [Name in List]?: Declared[] } = {};
  /** The files that were skipped because they look like backups. */
  readonly backups: readonly string[];
  /** The request as JSON. */
  readonly body: string;

  /** Throws with all problems of the files. Those in `kept` are read although they look like backups. */
  constructor(
    readonly root: string,
    kept?: ReadonlySet<string>,
  ) {
    const files = new Files(root, kept);
    for (const entry of files.entriesOf('')) {
      const { name } = entry;
      if (Object.hasOwn(PARTS, name) && entry.isFile() === (name === KEYS_FILE)) {
        const [list, read] = PARTS[name]!;
        this.lists[list] = [...(this.lists[list] ?? []), ...read(files, files.below(entry))];
      } else if (!entry.isFile() || (/\.(hcl|json)$/.test(name) && name !== IDENTITY_FILE))
        files.refuse(name, unknownPart(name));
    }
    this.backups = files.backups;
    this.body = printJson(this.request);
    const tooLarge = directories().sizeProblemOf(0, Buffer.byteLength(this.body));
    if (tooLarge !== undefined) files.refuse('', tooLarge);
    if (files.problems.length > 0) throw new InvalidDirectory(root, files.problems);
  }

  get request(): Directory {
    return Object.fromEntries(Object.entries(this.lists).map(([list, all]) => [list, all.map(({ object }) => object)]));
  }

  /** Returns the object at a place of the request, such as `Roles[0]`. */
  at(place: string): Declared | undefined {
    const [, list, position] = /^(\w+)\[(\d+)\]$/.exec(place) ?? [];
    return this.lists[list as List]?.[Number(position)];
  }

  /** Puts files in the place of the positions in a problem that the servers report. */
  located(place: string, message: string): FileProblem {
    const { file = '', object } = this.at(place) ?? {};
    const key = file === KEYS_FILE ? `${JSON.stringify(object!['Key'])}: ` : '';
    return {
      file,
      message: key + message.replace(/(?<=declared in )\w+\[\d+\]$/, (other) => this.at(other)?.file ?? other),
    };
  }
}

/** With -prune, a misspelt name would delete the objects that are below it. */
function unknownPart(name: string): string {
  const known = Object.keys(PARTS);
  const meant = nearest(name, known);
  return meant && meant !== name
    ? `unknown name; did you mean ${meant}?`
    : `a directory holds only ${known.join(', ')}; list other files in ${IGNORE_FILE}`;
}

function keyFiles(files: Files, paths: readonly string[]): readonly Declared[] {
  const valueOf = optionalIdentity(files.root)?.trimsNewlines ? withoutFinalNewlines : (bytes: Buffer) => bytes;
  return each(files, paths, (bytes, file) => ({
    Key: file.slice('kv/'.length),
    Value: valueOf(bytes).toString('base64'),
  }));
}

const withoutFinalNewlines = (bytes: Buffer): Buffer =>
  bytes.subarray(0, bytes.findLastIndex((byte) => byte !== 0x0a && byte !== 0x0d) + 1);

function exportedKeys(files: Files, paths: readonly string[]): readonly Declared[] {
  return paths.flatMap((file) =>
    (files.read(file, (bytes) => readEntries(bytes, file)) ?? []).map(
      ({ key, value, flags, namespace, partition }) => ({
        file,
        object: {
          Key: key,
          Value: Buffer.from(value).toString('base64'),
          Flags: flags,
          ...tenancyNamed(namespace, partition),
        },
      }),
    ),
  );
}

const entryIn = (bytes: Buffer): JsonObject => parseEntry(bytes).entry;

function entryFiles(files: Files, paths: readonly string[]): readonly Declared[] {
  return each(files, withExtension(files, paths, ['.hcl', '.json']), entryIn);
}

/** A file is a `service-intentions` entry, or one intention as for `intention create -file`. */
function intentionFiles(files: Files, paths: readonly string[]): readonly Declared[] {
  const isSingle = (text: string): boolean => /"(Source|Destination)Name"\s*:/i.test(text) && !/"Kind"\s*:/i.test(text);
  const all = each(files, withExtension(files, paths, ['.hcl', '.json']), (bytes) =>
    isSingle(bytes.toString()) ? jsonObjectIn(bytes) : entryIn(bytes),
  );
  const singles = all.filter(({ object }) => !('Kind' in object));
  return [...all.filter(({ object }) => 'Kind' in object), ...entriesOfIntentions(files, singles)];
}

function jsonFiles(files: Files, paths: readonly string[]): readonly Declared[] {
  return each(files, withExtension(files, paths, ['.json']), jsonObjectIn);
}

/** `NAME.hcl` has the rules of a policy. `NAME.json` has its other fields, or all of them, or its rules in JSON. */
function policyFiles(files: Files, paths: readonly string[]): readonly Declared[] {
  const policies = new Map<string, Declared>();
  for (const { file, object } of each(files, withExtension(files, paths, ['.hcl', '.json']), policyPart)) {
    const Name = file.slice('policies/'.length).replace(/\.\w+$/, '');
    const other = policies.get(Name);
    if (other && hasMember(object, /^rules$/i)) files.refuse(file, `${other.file} has the rules of this policy, too`);
    policies.set(Name, { file: other?.file ?? file, object: { ...(other?.object ?? { Name }), ...object } });
  }
  return [...policies.values()];
}

/** Line ends depend on the machine that has checked the file out, and mean nothing in rules. */
function policyPart(bytes: Buffer, file: string): JsonObject {
  const rules = { Rules: hclText(bytes).replaceAll('\r\n', '\n') };
  if (file.endsWith('.hcl')) return rules;
  const object = jsonObjectIn(bytes);
  return hasMember(object, /^(name|description|rules|datacenters)$/i) || hasMember(object, /^(Namespace|Partition)$/)
    ? object
    : rules;
}

const hasMember = (object: JsonObject, name: RegExp): boolean => Object.keys(object).some((key) => name.test(key));

const each = (
  files: Files,
  paths: readonly string[],
  parse: (bytes: Buffer, file: string) => JsonObject,
): readonly Declared[] =>
  paths.flatMap((file) => files.read(file, (bytes) => ({ file, object: parse(bytes, file) })) ?? []);

/** Markdown files explain the others. */
function withExtension(files: Files, paths: readonly string[], extensions: readonly string[]): readonly string[] {
  return paths.filter((path) => {
    const fits = extensions.some((extension) => path.endsWith(extension));
    if (!fits && !path.endsWith('.md')) files.refuse(path, `the name must end with ${extensions.join(' or ')}`);
    return fits;
  });
}

function jsonObjectIn(bytes: Buffer): JsonObject {
  const text = exactText(bytes);
  try {
    const value = parseJson(text);
    if (typeof value === 'object' && value !== null && !Array.isArray(value)) return value as JsonObject;
  } catch (error) {
    if (!(error instanceof JsonSyntaxError)) throw error;
    throw new Error(`invalid JSON: line ${text.slice(0, error.offset).split('\n').length}: ${error.message}`, {
      cause: error,
    });
  }
  throw new Error('expected a JSON object');
}
