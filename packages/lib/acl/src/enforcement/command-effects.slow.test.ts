import { isDeepStrictEqual } from 'node:util';
import type { Command, Delta } from '@tribune/state-store';
import { harness, randomCommands, type Harness } from '@tribune/state-store/testing';
import { AccessError } from '../access-error';
import type { Grant } from '../grant';
import { grantOf } from '../testing/grant-of';
import { vetCommand } from './command-access';

const COMMANDS = 5000;
/** Rows that follow from others. */
const DERIVED: ReadonlySet<string> = new Set(['indexes', 'tombstones', 'lockDelays']);

const fieldsOf = (row: object): Record<string, string | undefined> => row as never;

function mayWrite(grant: Grant, command: Command, state: Harness): boolean {
  try {
    return vetCommand(grant, command, state.tables) === undefined;
  } catch (error) {
    if (error instanceof AccessError) return false;
    throw error;
  }
}

const isOnlyWeighed = (delta: Delta): boolean => {
  if (delta.table !== 'services' || delta.op !== 'put' || !delta.before) return false;
  const unweighed = ({ weights: _, ownWeights: _own, modifyIndex: _index, ...rest }: typeof delta.row) => rest;
  return isDeepStrictEqual(unweighed(delta.row), unweighed(delta.before));
};

/** What a single permission may change, written from the documentation of the rules, not from the checks. */
function isCovered(permission: string, delta: Delta, changes: readonly Delta[], { tables }: Harness): boolean {
  const isRemoved = delta.op === 'delete';
  const ends = (table: Delta['table']): readonly Delta[] =>
    changes.filter((one) => one.op === 'delete' && one.table === table);
  /** A check keeps the name that its instance had when it was written. */
  const serviceOf = (node: string, id: string): string | undefined =>
    tables.services.get(node, id)?.service ??
    ends('services')
      .map(({ row }) => fieldsOf(row))
      .find((one) => one.id?.toLowerCase() === id.toLowerCase())?.service;
  const covers = (row: object): boolean => {
    const { key, node = '', service, serviceId = '', kind } = fieldsOf(row);
    if (isRemoved && permission === 'node:write n1' && node.toLowerCase() === 'n1') return true;
    switch (delta.table) {
      case 'kv':
        // The locks of a session end with it.
        return permission === `key:write ${key}` || ends('sessions').length > 0;
      case 'sessions':
        // A service and a check take their sessions with them.
        return permission === `session:write ${node}` || (isRemoved && /^(node|service)/.test(permission));
      case 'nodes':
        return permission === `node:write ${node}`;
      case 'coordinates':
        return permission === `node:write ${node.toLowerCase()}`;
      case 'services':
        // Who may write a node sets the weight of everything on it. Instances can spell its name in their own way.
        return (
          permission === `service:write ${service}` ||
          (permission === `node:write ${node.toLowerCase()}` && isOnlyWeighed(delta))
        );
      case 'checks':
        return permission === (serviceId === '' ? `node:write ${node}` : `service:write ${serviceOf(node, serviceId)}`);
      case 'entries':
        return /^(virtual-address|override\/)/.test(kind!) && /^(node|service)/.test(permission);
      default:
        return false;
    }
  };
  return covers(delta.row) && (delta.op === 'delete' || !delta.before || covers(delta.before));
}

it.each(['', 'key:write a/b', 'node:write n1', 'service:write web', 'session:write n1'])(
  `with the permission '%s', none of ${COMMANDS} random commands changes anything else`,
  async (permission) => {
    const state = harness();
    const grant = grantOf(permission);
    let accepted = 0;
    (await randomCommands(permission.length, COMMANDS)).forEach((command, n) => {
      // Others write, too, so that there is something to change.
      const isOwn = n % 4 > 0;
      if (isOwn && !mayWrite(grant, command, state)) return;
      // Without any permission, nothing even enters the log.
      if (isOwn && permission === '') throw new Error(`accepted: ${JSON.stringify(command)}`);
      state.apply(command);
      if (!isOwn) return;
      const changes = state.last.deltas.filter(({ table }) => !DERIVED.has(table));
      const forbidden = changes.filter((delta) => !isCovered(permission, delta, changes, state));
      if (forbidden.length > 0)
        throw new Error(JSON.stringify({ command, forbidden }, (_, v) => (typeof v === 'bigint' ? `${v}` : v), 1));
      if (changes.length > 0) accepted++;
    });
    if (permission !== '') expect(accepted).toBeGreaterThan(10);
  },
);
