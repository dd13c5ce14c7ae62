import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { AgentConfig } from '@tribune/config';
import { CodedError, fileErrorText, makeFolder, type Random } from '@tribune/platform';
import { continuesConsul, refuseConsulState } from './consul-predecessor';
import { nodeIdOfHost } from './host-id';
import { makeTemporaryFolder } from './temporary-folder';

class DataFolderError extends CodedError<{ code: 'DATA_FOLDER_UNUSABLE' }> {}

/** The persistent data of an agent. */
export interface DataFolder {
  readonly path: string;
  readonly nodeId: string;
  /** Removes a temporary folder; leaves a given one. */
  release(): void;
}

const UUID = /^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/;

export function openDataFolder(config: AgentConfig, random: Random): DataFolder {
  const { attaches, isPublicGateway } = config.pieces.node;
  // The owner keeps all state of its components.
  if (attaches || isPublicGateway) return { path: '', nodeId: config.nodeId, release: () => undefined };
  const isTemporary = config.keys.data_dir === '';
  const path = isTemporary ? makeTemporaryFolder() : config.keys.data_dir;
  if (config.mode === 'server' && !continuesConsul(config)) refuseConsulState(path);
  try {
    makeFolder(path, 0o755);
    const nodeId = resolveNodeId(join(path, 'node-id'), config.nodeId, () => newNodeId(config, random), !isTemporary);
    return { path, nodeId, release: () => isTemporary && rmSync(path, { recursive: true, force: true }) };
  } catch (cause) {
    if (cause instanceof DataFolderError) throw cause;
    throw new DataFolderError({ code: 'DATA_FOLDER_UNUSABLE' }, reasonOf(path, cause), { cause });
  }
}

function reasonOf(path: string, cause: unknown): string {
  const { code } = cause as NodeJS.ErrnoException;
  if (code === 'EEXIST') return `data_dir ${JSON.stringify(path)} is not a directory`;
  const text = fileErrorText('data_dir', path, cause);
  return code === 'EACCES' && process.getuid ? `${text} for user ${process.getuid()}` : text;
}

const newNodeId = ({ keys }: AgentConfig, random: Random): string =>
  (keys.disable_host_node_id ? undefined : nodeIdOfHost()) ?? random.uuid();

/** The configured id, else the one in the file, else a new one. It is stored in the file, as in Consul. */
function resolveNodeId(file: string, given: string, make: () => string, isKept: boolean): string {
  const kept = readIfThere(file);
  if (given === '' && kept !== '' && !UUID.test(kept)) {
    throw new DataFolderError(
      { code: 'DATA_FOLDER_UNUSABLE' },
      `${file} holds ${JSON.stringify(kept)}, which is not a UUID`,
    );
  }
  const nodeId = given || kept || make();
  // Flushed: after a power failure an empty file would give the server a new id, but its old log.
  if (nodeId !== kept) writeFileSync(file, nodeId, { mode: 0o600, flush: isKept });
  return nodeId;
}

function readIfThere(file: string): string {
  try {
    return readFileSync(file, 'utf8').trim().toLowerCase();
  } catch (thrown) {
    if ((thrown as NodeJS.ErrnoException).code === 'ENOENT') return '';
    throw thrown;
  }
}
