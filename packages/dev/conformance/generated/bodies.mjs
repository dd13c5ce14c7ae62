// Cases that vary the body of a write: letter case, zero values, the default tenant and repetition.
import { FURTHER_SAMPLES, samplesNamed, SURROUNDINGS } from './objects.mjs';
import { differencesOf } from './pair.mjs';

const SAMPLES = samplesNamed('sample');
const ZEROS = { string: [''], boolean: [false], integer: [0], number: [0], array: [null, []], object: [null, {}] };

/** Writes, reads and removes an object. Tribune may accept a body that Consul rejects, because its users can depend on that. */
async function lifeOf(pair, { kind, write, reads, remove }, title, body) {
  const responses = await pair.ask({ ...write, body });
  const [ofWrite, later] = [differencesOf(write, responses), await pair.compare([...reads, remove])];
  const isAccepted = responses[0].status === 200;
  return {
    name: `${kind}, ${title}`,
    isAccepted,
    differences: isAccepted ? (ofWrite.length > 0 ? ofWrite : later) : [],
  };
}

/** Returns each object in a body, with its path. */
function objectsIn(value, path = []) {
  if (typeof value !== 'object' || value === null) return [];
  const inner = Object.entries(value).flatMap(([name, member]) => objectsIn(member, [...path, name]));
  return Array.isArray(value) ? inner : [{ path, object: value }, ...inner];
}

/** Returns a copy of the body in which the object at `path` has these members. Undefined removes one. */
function changed(body, path, members) {
  const copy = structuredClone(body);
  Object.assign(
    path.reduce((inner, name) => inner[name], copy),
    members,
  );
  return copy;
}

function spellingsOf(name, value) {
  const names = new Set([
    name.toUpperCase(),
    name.toLowerCase(),
    name.replace(/([a-z])([A-Z])/g, '$1_$2').toLowerCase(),
  ]);
  const isKeyword = typeof value === 'string' && /^[a-z/-]+$/.test(value) && !value.startsWith('sample');
  return [
    ...[...names].map((other) => ({ title: `as ${other}`, members: { [name]: undefined, [other]: value } })),
    ...(isKeyword ? [{ title: `= ${value.toUpperCase()}`, members: { [name]: value.toUpperCase() } }] : []),
  ];
}

export async function* letterCase(pair) {
  for (const sample of SAMPLES)
    for (const { path, object } of objectsIn(sample.write.body))
      for (const [name, value] of Object.entries(object))
        for (const { title, members } of spellingsOf(name, value))
          yield lifeOf(
            pair,
            sample,
            `${[...path, name].join('.')} ${title}`,
            changed(sample.write.body, path, members),
          );
}

/** Returns the zero values of each field that the API's description has and the sample lacks. */
function zerosOf({ paths, components }, { line, body }) {
  const resolved = (schema = {}) => {
    if (schema.$ref) return resolved(components.schemas[schema.$ref.split('/').pop()]);
    const options = (schema.oneOf ?? schema.anyOf)?.map(resolved);
    return options?.find(({ properties }) => properties?.Kind?.enum?.includes(body.Kind)) ?? options?.[0] ?? schema;
  };
  const [method, route] = line.split(/[ ?]/);
  const root = resolved(paths[route][method.toLowerCase()].requestBody.content['application/json'].schema);
  return objectsIn(body).flatMap(({ path, object }) => {
    const { properties = {} } = path.reduce(
      (schema, name) => resolved(schema.items ?? schema.properties?.[name]),
      root,
    );
    const given = Object.keys(object).map((name) => name.toLowerCase());
    return Object.entries(properties)
      .filter(([name]) => !given.includes(name.toLowerCase()))
      .flatMap(([name, schema]) =>
        [resolved(schema).type]
          .flat()
          .flatMap((type) => ZEROS[type] ?? [])
          .map((zero) => ({ path, name, zero })),
      );
  });
}

export async function* zeroValues(pair) {
  for (const sample of SAMPLES) {
    const { body } = sample.write;
    let complete = body;
    for (const { path, name, zero } of zerosOf(pair.description, sample.write).toReversed()) {
      const title = `${[...path, name].join('.')} = ${JSON.stringify(zero)}`;
      const result = await lifeOf(pair, sample, title, changed(body, path, { [name]: zero }));
      if (result.isAccepted && result.differences.length === 0) complete = changed(complete, path, { [name]: zero });
      yield result;
    }
    yield lifeOf(pair, sample, 'all fields', complete);
  }
}

/** Programs that also work with Consul Enterprise fill these fields in. */
export const DEFAULT_TENANTS = ['Partition', 'Namespace']
  .flatMap((name) => [name, `Source${name.replace('Namespace', 'NS')}`, `Destination${name}`])
  .flatMap((name) => [{ [name]: 'default' }, { [name]: 'Default' }]);

export async function* tenantsInBodies(pair) {
  for (const request of SURROUNDINGS) await pair.ask(request);
  for (const sample of [...FURTHER_SAMPLES, ...SAMPLES]) {
    const { body } = sample.write;
    const plain = await lifeOf(pair, sample, 'unchanged', body);
    yield plain.isAccepted ? plain : { ...plain, differences: ['Consul rejects the sample'] };
    for (const { path } of objectsIn(body))
      for (const members of DEFAULT_TENANTS)
        yield lifeOf(pair, sample, `${path.join('.')} ${JSON.stringify(members)}`, changed(body, path, members));
  }
}

export async function* repetitions(pair) {
  for (const { kind, write, reads, remove } of SAMPLES) {
    const update =
      write.capture && remove.line.startsWith('DELETE')
        ? { line: remove.line.replace('DELETE', 'PUT'), body: write.body }
        : write;
    const playbooks = {
      'created twice': [write, write, ...reads, remove],
      'updated twice': [write, update, update, ...reads, remove],
      'removed twice': [write, remove, remove, ...reads],
      'updated after its removal': [write, remove, update, ...reads, remove],
      'created again': [write, remove, write, ...reads, remove],
    };
    for (const [title, requests] of Object.entries(playbooks))
      yield { name: `${kind}, ${title}`, differences: await pair.compare(requests) };
  }
}
