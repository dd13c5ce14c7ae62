/** Finds the calls between services whose verdict a change of entries alters. */
import { wildcardsOf } from '@tribune/model';
import type { StoredName } from '@tribune/tenancy';
import { samenessGroup } from '../kinds/sameness-group';
import { serviceIntentions } from '../kinds/service-intentions';
import { nameKey } from '../name';
import { externalIn, type StoredEntries } from '../stored-entries';
import type { Intention } from './intention';
import { coveringNames, matchIntentions } from './match';

/** `conditional` depends on the request. `default` is the verdict without an intention, if the default policy is not known. */
export type CallVerdict = 'allow' | 'deny' | 'conditional' | 'default';

export interface ChangedCall {
  /** A wildcard stands for the services that no intention for this destination names. */
  readonly source: StoredName;
  readonly peer: string;
  /** A wildcard stands for the services without intentions of their own. */
  readonly destination: StoredName;
  readonly before: CallVerdict;
  readonly after: CallVerdict;
}

export interface CallComparison {
  readonly before: StoredEntries;
  readonly after: StoredEntries;
  readonly changed: readonly { readonly kind: string; readonly name: StoredName }[];
  readonly byDefault: CallVerdict;
  /** The callers of each destination that are compared although no intention names them. */
  readonly known: ReadonlyMap<StoredName, Iterable<StoredName>>;
}

export const decidesCalls = ({ kind }: { readonly kind: string }): boolean =>
  kind === serviceIntentions.kind || kind === samenessGroup.kind;

/** Yields the changed calls to one destination at a time. */
export function* changedCalls(comparison: CallComparison): Generator<readonly ChangedCall[]> {
  const { before, after, changed, known } = comparison;
  const names = new Set(changed.filter(decidesCalls).map(({ name }) => nameKey(name)));
  const changesGroups = changed.some(({ kind }) => kind === samenessGroup.kind);
  const named = [before, after].flatMap((entries) => entries.ofKind(serviceIntentions).map(({ Name }) => Name));
  const destinations = new Map([...named, ...known.keys()].map((name) => [nameKey(name), name]));
  for (const key of [...destinations.keys()].sort()) {
    const destination = destinations.get(key)!;
    if (changesGroups || coveringNames(destination).some((name) => names.has(nameKey(name))))
      yield callsTo(destination, comparison);
  }
}

function callsTo(destination: StoredName, { before, after, byDefault, known }: CallComparison): readonly ChangedCall[] {
  const [earlier, later] = [new Callers(before, destination), new Callers(after, destination)];
  const sources = new Map<string, { readonly source: StoredName; readonly peer: string }>();
  for (const source of known.get(destination) ?? []) sources.set(keyOf(source, ''), { source, peer: '' });
  for (const { SourceName: source, SourcePeer: peer } of [...earlier.intentions, ...later.intentions])
    sources.set(keyOf(source, peer), { source, peer });
  return [...sources.values()].flatMap(({ source, peer }) => {
    const [was, is] = [earlier.deciding(source, peer), later.deciding(source, peer)];
    const call = { source, peer, destination, before: verdictOf(was, byDefault), after: verdictOf(is, byDefault) };
    const isSame = call.before === call.after && (call.after !== 'conditional' || termsOf(was!) === termsOf(is!));
    return isSame ? [] : call;
  });
}

const keyOf = (source: StoredName, peer: string): string => `${peer}\n${source}`;

const termsOf = ({ Permissions, JWT }: Intention): string => JSON.stringify([Permissions, JWT]);

function verdictOf(intention: Intention | undefined, byDefault: CallVerdict): CallVerdict {
  if (!intention) return byDefault;
  if (intention.Permissions?.length) return 'conditional';
  if (intention.Action !== 'allow') return 'deny';
  return intention.JWT?.Providers?.length ? 'conditional' : 'allow';
}

/** The intentions for one destination, in the order of their precedence. */
class Callers {
  readonly intentions: readonly Intention[];
  private readonly places = new Map<string, number>();

  constructor(entries: StoredEntries, destination: StoredName) {
    const stored = entries.intentionsTo(destination);
    this.intentions = matchIntentions(stored, 'destination', destination, externalIn(entries));
    for (const [place, { SourceName, SourcePeer }] of [...this.intentions.entries()].reverse())
      this.places.set(keyOf(SourceName, SourcePeer), place);
  }

  deciding(source: StoredName, peer: string): Intention | undefined {
    const places = [source, ...wildcardsOf(source)].map((name) => this.places.get(keyOf(name, peer)) ?? Infinity);
    return this.intentions[Math.min(...places)];
  }
}
