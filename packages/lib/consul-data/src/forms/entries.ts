import { boundApiGateway, kindNamed, proxyDefaults, reference, type Kind } from '@tribune/config-entry';
import { formOf, membersOf } from './described';
import { integers, list, map, sealed, structure, text, type Form } from './form';

/** Agents of Consul do not ask for them. */
const NOT_SENT: ReadonlySet<string> = new Set(['control-plane-request-limit', 'key-rules']);

const made = new Map<string, Form<unknown>>();

/** The structure of a configuration entry depends on its kind. */
export function entryForm(name: string): Form<unknown> {
  const kind = NOT_SENT.has(name) ? undefined : kindNamed(name);
  if (!kind) throw new Error(`invalid config entry kind: ${name}`);
  if (!made.has(name)) made.set(name, formOfKind(kind));
  return made.get(name)!;
}

function formOfKind({ kind, type }: Kind): Form<unknown> {
  const stored = structure({
    ...membersOf(type),
    ...(kind === boundApiGateway.kind && { Services: map(list(formOf(reference)), structure({ Name: text })) }),
    ...integers('Hash', 'CreateIndex', 'ModifyIndex'),
  });
  return kind === proxyDefaults.kind ? withOwnCodec(stored) : stored;
}

function withOwnCodec(form: Form<unknown>): Form<unknown> {
  const inside = sealed(form);
  return { read: (value) => inside.read(value)[0], write: (value, to) => inside.write([value], to) };
}
