import type { PackedMap, PackedValue } from '@tribune/formats/msgpack';
import { AUTHORITY_CONFIGURATION, CERTIFICATE_ROOT, SIGNING_AUTHORITY, type SigningAuthority } from '@tribune/model';
import type { EntryRow } from '@tribune/state-store';
import { activeRootIn, configurationOf, providerOf, rootOf, signerAmong, type Provider } from './consul-certificates';
import { indexOf, membersOf, textOf } from './consul-json';
import { rejectIf, type ReplayStep } from './replay-step';

/** In the log, all changes of the certificate authority have one type. */
export function replayAuthority(step: ReplayStep, request: PackedMap): void {
  const member = (name: string): PackedMap => membersOf(request.get(name), `ConnectCA.${name}`);
  const operation = textOf(request, 'Op');
  if (operation === 'increment-provider-serial') return;
  if (!step.notes.providers) step.note({ providers: providersInTables(step) });
  if (operation.startsWith('set-roots')) setRoots(step, request);
  if (operation.endsWith('-config')) setConfiguration(step, member('Config'));
  if (operation.endsWith('-provider-state')) changeProvider(step, providerOf(member('ProviderState')), operation);
  const signer = signerAmong(step.notes.providers!, authorityRows(step));
  if (signer) step.transaction.putEntry(signer);
  else step.remove(signerRow(step));
}

const signerRow = ({ tables }: ReplayStep): EntryRow | undefined =>
  tables.entries.get(SIGNING_AUTHORITY.kind, SIGNING_AUTHORITY.name);

const authorityRows = ({ tables }: ReplayStep): readonly EntryRow[] =>
  [CERTIFICATE_ROOT, AUTHORITY_CONFIGURATION.kind].flatMap((kind) => tables.entries.ofKind(kind));

/** An earlier version of Tribune has stored a follower's state without notes. */
function providersInTables(step: ReplayStep): readonly Provider[] {
  const row = signerRow(step);
  if (!row) return [];
  const { certificate, privateKey } = JSON.parse(row.value) as SigningAuthority;
  const root = activeRootIn(authorityRows(step))?.certificate ?? '';
  return [{ id: '', root, certificate, privateKey, createIndex: row.createIndex, modifyIndex: row.modifyIndex }];
}

/** The given roots replace those before, unless another request has done that since they were read. */
function setRoots(step: ReplayStep, request: PackedMap): void {
  const given = ((request.get('Roots') ?? []) as readonly PackedValue[]).map((one) =>
    membersOf(one, 'ConnectCA.Roots'),
  );
  rejectIf(given.filter((root) => root.get('Active') === true).length !== 1);
  const stored = step.tables.entries.ofKind(CERTIFICATE_ROOT);
  if (stored.some(({ modifyIndex }) => modifyIndex > indexOf(request, 'Index'))) return;
  const roots = given.map(rootOf);
  for (const row of stored) if (!roots.some(({ name }) => name === row.name)) step.remove(row);
  for (const root of roots) step.set(root);
}

/** An outdated index skips only the configuration: the roots of the same request are stored already. */
function setConfiguration(step: ReplayStep, given: PackedMap): void {
  const expected = indexOf(given, 'ModifyIndex');
  const stored = step.tables.entries.get(AUTHORITY_CONFIGURATION.kind, AUTHORITY_CONFIGURATION.name);
  if (stored && expected !== 0 && expected !== stored.modifyIndex) return;
  const entry = configurationOf(given);
  if (typeof entry === 'string') step.leaveOut(entry);
  else if (entry) step.set(entry);
}

function changeProvider(step: ReplayStep, provider: Provider, operation: string): void {
  const { providers = [] } = step.notes;
  const { index } = step.transaction;
  const createIndex = providers.find(({ id }) => id === provider.id)?.createIndex ?? index;
  const written = operation.startsWith('set') ? [{ ...provider, createIndex, modifyIndex: index }] : [];
  step.note({ providers: [...providers.filter(({ id }) => id !== provider.id), ...written] });
}
