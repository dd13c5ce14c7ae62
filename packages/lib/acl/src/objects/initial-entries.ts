import { formatTime } from '@tribune/http-api';
import type { Command, ReadTables } from '@tribune/state-store';
import { ANONYMOUS_ACCESSOR, ANONYMOUS_SECRET, BOOTSTRAP_SETTING } from '../kinds';
import { bootstrapIndex } from './bootstrap-index';
import { BUILTIN_POLICIES, MANAGEMENT_POLICY } from './builtin-policies';
import { secretName } from './hash';
import { INITIAL_DESCRIPTION, recordOf, usedSecrets } from './initial-secrets';
import { policyEntry, tokenEntry, type ObjectEntry } from './entries';
import type { Token } from './objects';

export interface InitialConfig {
  /** `acl.tokens.initial_management`; '' for none. */
  readonly managementSecret: string;
  /** The accessor for that token, if it must be created: a new UUID. */
  readonly managementAccessor: string;
  /** Wall clock. */
  readonly nowMs: number;
  /** Tokens come from the primary datacenter. @default false */
  readonly isSecondary?: boolean;
}

/** What a leader with access control must write, in this order, for the objects that always exist. Nothing is written over. */
export function initialEntries(config: InitialConfig, tables: ReadTables): readonly Command[] {
  const { managementAccessor, nowMs, isSecondary = false } = config;
  const managementSecret = isSecondary ? '' : config.managementSecret;
  const CreateTime = formatTime(nowMs);
  const anonymous = { AccessorID: ANONYMOUS_ACCESSOR, SecretID: ANONYMOUS_SECRET, Description: 'Anonymous Token' };
  const tokens: Omit<Token, 'Hash'>[] = isSecondary ? [] : [{ ...anonymous, Local: false, CreateTime }];
  const used = usedSecrets(tables);
  const isUnused = managementSecret !== '' && !used.includes(secretName(managementSecret));
  if (isUnused) tokens.push(managementToken(managementAccessor, managementSecret, INITIAL_DESCRIPTION, CreateTime));
  const objects = [
    ...BUILTIN_POLICIES.map((policy) => policyEntry(policy)),
    ...tokens.map((token) => tokenEntry(token)),
  ]
    .filter(({ kind, name }) => !tables.entries.get(kind, name))
    .map(creation);
  const missing = [...objects, ...recordOf(isUnused ? [...used, secretName(managementSecret)] : used, tables)];
  if (isSecondary || tables.settings.get(BOOTSTRAP_SETTING)) return missing;
  // The record outlasts the tokens.
  const isBootstrapped = managementSecret !== '' || bootstrapIndex(tables) > 0;
  return isBootstrapped ? [...missing, bootstrapCommand(managementAccessor, 0)] : missing;
}

/** A token that may do everything. */
export const managementToken = (
  AccessorID: string,
  SecretID: string,
  Description: string,
  CreateTime: string,
): Omit<Token, 'Hash'> => ({
  AccessorID,
  SecretID,
  Description,
  Policies: [{ ID: MANAGEMENT_POLICY.ID }],
  Local: false,
  CreateTime,
});

/** Writes an object only if there is none under its name. */
export const creation = (entry: ObjectEntry): Command => ({ type: 'entry-set', ...entry, cas: 0 });

/** Takes the right to create the first token, or, with the index of the last time, to create one again. */
export const bootstrapCommand = (accessor: string, resetIndex: number): Command => ({
  type: 'setting',
  name: BOOTSTRAP_SETTING,
  value: JSON.stringify(accessor),
  cas: resetIndex,
});
