import type { JsonObject } from '../../json/exact-json';
import type { Files } from './files';
import type { Declared } from './read-directory';

/** These map the fields of a single intention to those of its entry, and of its source in that entry. */
const OF_ENTRY = { destinationname: 'Name', destinationns: 'Namespace', destinationpartition: 'Partition' };
const OF_SOURCE = {
  ...{ sourcename: 'Name', sourcens: 'Namespace', sourcepartition: 'Partition', sourcetype: 'Type' },
  ...{ sourcepeer: 'Peer', sourcesamenessgroup: 'SamenessGroup' },
  ...{ action: 'Action', permissions: 'Permissions', description: 'Description' },
};
/** The servers add these. */
const IGNORED = ['id', 'precedence', 'hash', 'createdat', 'updatedat', 'createindex', 'modifyindex'];

/** Joins the single intentions of each destination to one `service-intentions` entry, which is how they are stored. */
export function entriesOfIntentions(files: Files, intentions: readonly Declared[]): readonly Declared[] {
  const entries = new Map<string, { readonly file: string; readonly object: JsonObject & { Sources: JsonObject[] } }>();
  for (const { file, object } of intentions) {
    const given = Object.entries(object).filter(([, value]) => value && JSON.stringify(value) !== '{}');
    const known = [...Object.keys(OF_ENTRY), ...Object.keys(OF_SOURCE), ...IGNORED];
    for (const [name] of given)
      if (!known.includes(name.toLowerCase()))
        files.refuse(file, `an intention of a directory cannot have the field ${JSON.stringify(name)}`);
    const destination = fieldsOf(given, OF_ENTRY);
    const id = JSON.stringify(Object.values(OF_ENTRY).map((name) => destination[name])).toLowerCase();
    if (!entries.has(id))
      entries.set(id, { file, object: { Kind: 'service-intentions', ...destination, Sources: [] } });
    entries.get(id)!.object.Sources.push(fieldsOf(given, OF_SOURCE));
  }
  return [...entries.values()];
}

function fieldsOf(given: readonly (readonly [string, unknown])[], names: Readonly<Record<string, string>>): JsonObject {
  const own = given.filter(([name]) => Object.hasOwn(names, name.toLowerCase()));
  return Object.fromEntries(own.map(([name, value]) => [names[name.toLowerCase()], value])) as JsonObject;
}
