import type { HttpClient } from '@tribune/agent-client/http-client';
import { CommandError, withContext } from '../../errors/command-error';
import { text } from '../../flags/flag';

/** The node or service instance that a command is about. */
export const subjectFlags = {
  node: text('Name of the node.'),
  service: text('ID of a service on the node. Without it, the node and everything on it is meant.'),
};

interface Subject {
  readonly node: string;
  readonly service: string;
}

/** Changes what is set for a node or a service; without changes, both return to what their agent says. */
export async function setOverride(client: HttpClient, subject: Subject, changes?: object): Promise<void> {
  const { node, service } = named(subject);
  const sent = changes && { body: JSON.stringify(changes) };
  const method = changes ? 'PUT' : 'DELETE';
  await withContext(`Error changing ${nameOf(subject)}`, () =>
    service === ''
      ? client.tell(`${method} /v1/catalog/node/{node}`, { node }, sent)
      : client.tell(`${method} /v1/catalog/instance/{node}/{service}`, { node, service }, sent),
  );
}

export function named(subject: Subject): Subject {
  if (subject.node === '') throw new CommandError('Missing -node, the name of the node');
  return subject;
}

export const nameOf = ({ node, service }: Subject): string =>
  service === ''
    ? `node ${JSON.stringify(node)}`
    : `service ${JSON.stringify(service)} on node ${JSON.stringify(node)}`;

/** Exactly one of these switches. */
export function oneOf(flags: Readonly<Record<string, unknown>>, ...names: readonly string[]): void {
  if (names.filter((name) => flags[name] === true).length === 1) return;
  const list = names.map((name) => `-${name}`);
  throw new CommandError(`Exactly one of ${list.slice(0, -1).join(', ')} and ${list.at(-1)} is needed`);
}
