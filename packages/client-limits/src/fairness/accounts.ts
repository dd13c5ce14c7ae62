import { BoundedMap, isLocalClient } from '@tribune/platform';
import { Account, Client, Machine, type Origin } from './account';

const ACCOUNTS_MAX = 4_096;
/** Recent cost is an exponential average with this time constant. */
export const RECENT_MS = 10_000;
const FADE_STEP_MS = 250;
/** A longer text is no token, and is not kept. */
const TOKEN_LENGTH_MAX = 256;

/** Clients on the machine of an agent all have the same address, whichever machine it is. */
export const machineOf = ({ node, address }: Origin): string =>
  address === '' || isLocalClient(address) ? `agent ${node}` : address;

/** The accounts of the clients that were seen most recently. */
export class Accounts {
  private readonly clients = new Map<string, Client>();
  private readonly all: BoundedMap<Account, Account>;
  private fadedMs = -Infinity;

  /** @param isBusy tells which accounts must not be forgotten */
  constructor(isBusy: (account: Account) => boolean) {
    this.all = new BoundedMap({ sizeMax: ACCOUNTS_MAX, isPinned: isBusy, onEvict: (one) => this.forget(one) });
  }

  /** The token must have been verified, or be ''. Otherwise a client could invent any number of shares. */
  of(token: string, origin: Origin, verb: string, route: string): Account {
    const client = this.clientOf(token, origin);
    const { last } = client;
    const { node, address } = origin;
    if (last?.route === route && last.verb === verb && last.address === address && last.node === node) return last;
    const key = `${verb} ${route} ${address} ${node}`;
    const known = client.accounts.get(key);
    return (client.last = known ?? this.add(new Account(this.machineIn(client, origin), key, origin, verb, route)));
  }

  /** The accounts that were not refreshed for the longest time are forgotten first. */
  refresh(account: Account): void {
    this.all.use(account);
  }

  values(): Iterable<Account> {
    return this.all.keys();
  }

  /** Lets recent costs and counts fade for the time that has passed. */
  fade(nowMs: number): void {
    if (nowMs - this.fadedMs < FADE_STEP_MS) return;
    const factor = this.fadedMs === -Infinity ? 1 : Math.exp((this.fadedMs - nowMs) / RECENT_MS);
    this.fadedMs = nowMs;
    for (const account of this.all.keys()) {
      account.spent *= factor;
      account.requests *= factor;
    }
  }

  /** No token has a line feed, so none can be taken for a machine. */
  private clientOf(token: string, origin: Origin): Client {
    const hasToken = token !== '' && token.length <= TOKEN_LENGTH_MAX;
    const given = hasToken ? token : `\n${machineOf(origin)}`;
    const known = this.clients.get(given);
    if (known) return known;
    // A part of a string keeps the whole in memory, which can be a long URL.
    const key = Buffer.from(given, 'utf16le').toString('utf16le');
    const client = new Client(key, hasToken ? key : '');
    this.clients.set(key, client);
    return client;
  }

  private machineIn(client: Client, origin: Origin): Machine {
    const name = machineOf(origin);
    const machine = client.machines.get(name) ?? new Machine(client, name);
    client.machines.set(name, machine);
    return machine;
  }

  private add(account: Account): Account {
    account.machine.accounts++;
    account.client.accounts.set(account.key, account);
    this.all.set(account, account);
    return account;
  }

  private forget({ client, machine, key }: Account): void {
    if (--machine.accounts === 0) client.machines.delete(machine.name);
    client.accounts.delete(key);
    client.last = undefined;
    if (client.accounts.size === 0) this.clients.delete(client.key);
  }
}
