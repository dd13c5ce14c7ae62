import { BoundedMap, ownedText } from '@tribune/platform';
import { identityOf, machineOf } from '../identity';
import { Account, Client, Machine, type Origin } from './account';

const ACCOUNTS_MAX = 4_096;
/** The keys of accounts contain the node and the address that another agent has sent. */
const KEY_BYTES_MAX = 2 << 20;
/** Recent cost is an exponential average with this time constant. */
export const RECENT_MS = 10_000;
const FADE_STEP_MS = 250;

/** The accounts of the clients that were seen most recently. */
export class Accounts {
  private readonly clients = new Map<string, Client>();
  private readonly all: BoundedMap<Account, Account>;
  private fadedMs = -Infinity;

  /** @param isBusy tells which accounts must not be forgotten */
  constructor(isBusy: (account: Account) => boolean) {
    this.all = new BoundedMap({
      sizeMax: ACCOUNTS_MAX,
      weightMax: KEY_BYTES_MAX,
      isPinned: isBusy,
      onEvict: (one) => this.forget(one),
    });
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

  private clientOf(token: string, origin: Origin): Client {
    const identity = identityOf(token, origin);
    const known = this.clients.get(identity);
    if (known) return known;
    const key = ownedText(identity);
    const client = new Client(key, identity === token ? key : '');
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
    this.all.set(account, account, account.key.length);
    return account;
  }

  private forget({ client, machine, key }: Account): void {
    if (--machine.accounts === 0) client.machines.delete(machine.name);
    client.accounts.delete(key);
    client.last = undefined;
    if (client.accounts.size === 0) this.clients.delete(client.key);
  }
}
