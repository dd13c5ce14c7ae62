import type { CheckServiceNode, HealthCheck, KvEntry, Node } from '@tribune/model';
import type { ServiceSummary } from '../api/catalog';

/* These estimate the size of a row in a message, to divide lists into pages and events into parts. */

export const nameBytes = (name: string): number => name.length * 3 + 8;

const namesBytes = (names: readonly string[] | null): number =>
  names?.reduce((sum, name) => sum + nameBytes(name), 0) ?? 0;

function mapBytes(map: Readonly<Record<string, string>> | null): number {
  let bytes = 0;
  for (const [key, value] of Object.entries(map ?? {})) bytes += key.length + nameBytes(value);
  return bytes;
}

export const entryBytes = ({ key, value }: KvEntry): number => 72 + nameBytes(key) + value.length;

export const summaryBytes = ({ service, tags }: ServiceSummary): number => nameBytes(service) + namesBytes(tags);

export const nodeBytes = (node: Node): number => 150 + mapBytes(node.meta) + mapBytes(node.taggedAddresses);

const checkBytes = ({ output, notes, serviceTags }: HealthCheck): number =>
  300 + nameBytes(output) + nameBytes(notes) + namesBytes(serviceTags);

export function instanceBytes({ node, service, checks }: CheckServiceNode): number {
  const own = 300 + mapBytes(service.meta) + namesBytes(service.tags) + (service.proxy ? 4096 : 0);
  return checks.reduce((sum, check) => sum + checkBytes(check), nodeBytes(node) + own);
}
