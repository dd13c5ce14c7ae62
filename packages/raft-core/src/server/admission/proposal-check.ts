import { crc32 } from 'node:zlib';
import { quoteGo } from '@tribune/http-api';
import { BOOTSTRAP_SETTING, SERVER_TOKEN_SETTING } from '@tribune/acl';
import {
  ACL_MODE_SETTING,
  entryKind,
  FEATURE_GATE_SETTING,
  gateChoicesProblem,
  SAVED_SNAPSHOT,
  storedAclModeIn,
  WRITE_FREEZE,
} from '@tribune/model';
import { originProblem, type Origin } from '@tribune/protocol';
import {
  readProposal,
  type Command,
  type EntryCondition,
  type Proposal,
  type RestoreCommand,
  type SettingCommand,
} from '@tribune/state-store';
import { AUTOPILOT_SETTING, autopilotProblem } from '../../leader-duties/autopilot-settings';

/**
 * Commands that clients may send to the server RPC port. All others are proposed by the leader in its own process, so
 * that other processes that can connect to the port cannot expire a lock delay or report a wrong state.
 */
const FROM_CLIENTS: Readonly<Record<Command['type'], boolean>> = {
  register: true,
  deregister: true,
  'lease-end': true,
  override: true,
  kv: true,
  txn: true,
  'session-create': true,
  'session-destroy': true,
  'coordinate-update': true,
  setting: true,
  'restore-begin': true,
  'restore-chunk': true,
  'restore-commit': true,
  'restore-abort': true,
  'lock-delay-expire': false,
  'tombstone-reap': false,
  'entry-set': true,
  'entry-delete': true,
  batch: true,
  audit: false,
  'cluster-level': false,
};

type Sender = 'client' | 'server';

/** The command that another process has sent, or why it is refused. */
export function checkedProposal(bytes: Uint8Array, origin: Origin, sender: Sender): Proposal {
  const wrongOrigin = originProblem(origin);
  if (wrongOrigin !== undefined) return { problem: wrongOrigin };
  const proposal = readProposal(bytes);
  if ('problem' in proposal) return { problem: `invalid command: ${proposal.problem}` };
  const problem = problemOf(proposal.command, sender);
  return problem === undefined ? proposal : { problem };
}

function problemOf(command: Command, sender: Sender): string | undefined {
  if (!FROM_CLIENTS[command.type]) return `permission denied: only the leader proposes ${command.type} commands`;
  if (command.type === 'setting') return settingProblem(command, sender);
  if (command.type === 'restore-chunk') return checksumProblem(command);
  if (command.type === 'entry-set' || command.type === 'entry-delete') return kindProblem(command, sender);
  if (command.type === 'batch') return command.entries.map((entry) => kindProblem(entry, sender)).find(Boolean);
  return undefined;
}

function kindProblem({ kind }: EntryCondition, sender: Sender): string | undefined {
  const writers = entryKind(kind)?.writtenBy;
  const isAllowed = writers === 'clients' || (writers === 'servers' && sender === 'server');
  return isAllowed ? undefined : `permission denied: only servers write ${quoteGo(kind)} entries`;
}

function settingProblem({ name, value, cas }: SettingCommand, sender: Sender): string | undefined {
  if (name === BOOTSTRAP_SETTING) return undefined;
  // A server may replace the servers' secret, but only the leader creates the first one.
  if (name === SERVER_TOKEN_SETTING && sender === 'server' && cas && /^"[\da-f-]{36}"$/.test(value)) return undefined;
  // Only the leader stores the first mode, because that needs a cluster level.
  if (name === ACL_MODE_SETTING && cas && storedAclModeIn(value)) return undefined;
  if (name === SAVED_SNAPSHOT)
    return /^\{"Size":\d{1,15},"AtMs":\d{1,15}\}$/.test(value)
      ? undefined
      : 'invalid command: a saved snapshot has a size and a time';
  if (name === WRITE_FREEZE)
    return value === 'true' || value === 'false' ? undefined : 'invalid command: a freeze is true or false';
  if (name === FEATURE_GATE_SETTING) {
    const problem = gateChoicesProblem(value);
    return problem === undefined ? undefined : `invalid command: feature gates: ${problem}`;
  }
  if (name !== AUTOPILOT_SETTING) return `invalid command: unknown setting ${JSON.stringify(name)}`;
  const problem = autopilotProblem(value);
  return problem === undefined ? undefined : `invalid command: autopilot configuration: ${problem}`;
}

function checksumProblem({ rows, checksum, sequence }: Extract<RestoreCommand, { type: 'restore-chunk' }>) {
  const isDamaged = checksum !== undefined && crc32(rows) !== checksum;
  return isDamaged ? `invalid command: checksum mismatch in chunk ${sequence} of the snapshot` : undefined;
}
