import { isDeepStrictEqual } from 'node:util';
import type { Kind, Resource } from '../delta/messages';
import type { Trials, TrialsOf } from '../delta/salvage';
import { salvaged } from '../delta/versions';
import type { Message } from '../resources/message';
import { resourceOf, type Encoded } from './resource-encoder';

/** How the services share a kind of resource. */
interface Layout {
  readonly kind: Kind;
  readonly field: string;
  /** Returns a section that refuses the same calls that the given one serves. Without it, they would reach another section. */
  readonly closed: (section: Message) => Message;
}

const ROUTES: Layout = { kind: 'routes', field: 'virtualHosts', closed: ({ name, domains }) => ({ name, domains }) };
const LISTENERS: Layout = {
  kind: 'listeners',
  field: 'filterChains',
  closed: ({ filterChainMatch }) => ({ filterChainMatch }),
};

/** Each trial is a whole resource, so the work grows with the square of this number. */
const TRIALS_MAX = 256;

export const SECTION_TRIALS: { readonly [kind in Kind]?: TrialsOf } = {
  routes: (invalid, had) => trials(ROUTES, invalid, had),
  listeners: (invalid, had) => trials(LISTENERS, invalid, had),
};

type Sections = readonly Message[];
type Search = Generator<Resource, Sections | undefined, boolean>;

const sectionsOf = ({ field }: Layout, resource: Resource | undefined): Sections =>
  ((resource as Encoded | undefined)?.message[field] as Sections | undefined) ?? [];

/** No trial that Envoy accepts takes a valid section away from it. */
function* trials(layout: Layout, invalid: Resource, had: Resource | string | undefined): Trials {
  const { message } = invalid as Encoded;
  const sections = sectionsOf(layout, invalid);
  const version = salvaged(invalid.version);
  // A sidecar's own listener has one service, whose health check must fail while it cannot be reached.
  if (sections.length < 2 || String(message.name).startsWith('public_listener')) return;
  if (typeof had === 'string' && had.endsWith(version)) return;
  const encode = (some: Sections): Resource => resourceOf(layout.kind, { ...message, [layout.field]: some }) as Encoded;
  const valid = yield* typeof had === 'string'
    ? withoutOne(layout, sections, encode)
    : oneByOne(layout, sections, sectionsOf(layout, had), encode);
  if (valid) yield { ...encode(valid), version };
}

/** Begins with what Envoy has, and keeps each change that it accepts. */
function* oneByOne(
  { closed }: Layout,
  sections: Sections,
  had: Sections,
  encode: (some: Sections) => Resource,
): Search {
  const keyOf = (section: Message): string => JSON.stringify(closed(section));
  const earlier = new Map(had.map((section) => [keyOf(section), section]));
  const first = sections.map((section) => earlier.get(keyOf(section)) ?? closed(section));
  const changed = [...sections.entries()].filter(([at, section]) => !isDeepStrictEqual(first[at], section));
  let valid = first;
  for (const [at, section] of changed.slice(0, TRIALS_MAX))
    if (yield encode(valid.with(at, section))) valid = valid.with(at, section);
  return valid !== first || had.length > 0 ? valid : undefined;
}

/** It is not known what Envoy has, so only the invalid section may be missing. */
function* withoutOne({ closed }: Layout, sections: Sections, encode: (some: Sections) => Resource): Search {
  for (const [at, section] of sections.slice(0, TRIALS_MAX).entries()) {
    const others = sections.with(at, closed(section));
    if (yield encode(others)) return others;
  }
  return undefined;
}
