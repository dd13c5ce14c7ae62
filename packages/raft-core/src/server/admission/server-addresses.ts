/** Servers check a leased instance at its own address. At a server's address, that would show the caller the server's private ports. */
import { CONSUL_SERVICE_NAME } from '@tribune/model';
import { IpAddress, isLocalClient, isLoopback, Networks } from '@tribune/platform';
import type { Sender } from '@tribune/protocol';
import type { ReadTables } from '@tribune/state-store';
import { inDefaultTenant } from '@tribune/tenancy';
import { hasNewCheck, leasedRowsOf, movedInstances } from './leased-rows';
import { refused, type Finding, type Write } from './write';

const REFUSAL = refused("only a client on a server can lease an instance at that server's address", false);

/** An instance that is already there stays, but gets no new check. */
export function serverAddressRefusal(write: Write, tables: ReadTables): Finding {
  const { origin } = write.by;
  if (origin.address === '' || (write.kind !== 'register' && write.kind !== 'txn')) return undefined;
  const rows = leasedRowsOf(write.command);
  const isForeign = (address: string): boolean => isOfOtherServer(address, origin, tables);
  return movedInstances(rows, tables, isForeign).length > 0 || hasNewCheck(rows, tables, isForeign)
    ? REFUSAL
    : undefined;
}

/** Loopback addresses have a rule of their own. */
function isOfOtherServer(address: string, sender: Sender, { nodes, services }: ReadTables): boolean {
  if (isLoopback(address)) return false;
  const from = isLocalClient(sender.address) ? nodes.get(inDefaultTenant(sender.node))?.address : sender.address;
  const machines = services.named(CONSUL_SERVICE_NAME).flatMap(({ node: name }) => {
    const node = nodes.get(name);
    return node ? [networksOf([node.address, ...Object.values(node.taggedAddresses ?? {})])] : [];
  });
  const meant = machines.filter((machine) => machine.has(address.replace(/%.*/s, '')));
  return meant.length > 0 && !meant.some((machine) => machine.has(from ?? ''));
}

/** A network matches every spelling of an address. */
const networksOf = (addresses: readonly string[]): Networks =>
  new Networks(
    addresses.flatMap((address) => {
      const parsed = IpAddress.parse(address);
      return parsed ? [`${parsed.address}/${parsed.bits}`] : [];
    }),
  );
