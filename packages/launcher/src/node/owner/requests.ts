import { join } from 'node:path';
import { BOOTSTRAP_RESET_FILE } from '@tribune/model';
import { AGENT_TOKENS, type ComponentHello, type ComponentRequest } from '@tribune/protocol';
import type { LocalNode } from '../local-node';
import type { OwnerFiles } from './owner-files';

/** Executes what an attached program asks of its owner. Only `catalog-api` acts for clients, whose tokens it has checked. */
export async function execute(
  request: ComponentRequest,
  from: ComponentHello,
  node: LocalNode,
  files: OwnerFiles,
): Promise<readonly string[]> {
  const { writeFiles, setToken, audit } = request;
  const token = AGENT_TOKENS.find((name) => name === setToken?.name);
  const resetFile = join(node.directory, BOOTSTRAP_RESET_FILE);
  if (writeFiles) await files.write(from, writeFiles.files, writeFiles.durable);
  else if (!from.kinds.includes('catalog-api')) throw new Error('only catalog-api may make this request');
  else if (audit !== undefined) writeAudit(audit, node);
  else if (request.readReset) return [node.files.read(resetFile) ?? ''];
  else if (request.removeReset) await node.files.remove(resetFile);
  else if (request.reload) return node.reload();
  else if (request.leave) await node.leave();
  else if (token) await node.setToken(token, setToken!.secret);
  else throw new Error('the owner does not know this request');
  return [];
}

function writeAudit(lines: string, node: LocalNode): void {
  const sink = node.audit();
  if (!sink) throw new Error('the configuration of the owner has no audit log');
  sink.write(lines);
}
