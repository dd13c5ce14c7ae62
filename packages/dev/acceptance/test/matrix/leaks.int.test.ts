// Objects of many kinds get markers. No response, plan, stream or xDS resource may contain a marker that its token may not read.
import { checkDns } from './checks/dns';
import { isAllSelected, reporting } from './checks/report';
import { checkStreams } from './checks/streams';
import { Sweep } from './checks/sweep';
import { deleted, management, type Caller } from './fixture/callers';
import { BANK, LifeCycle } from './fixture/life-cycle';
import { mayRead, placeOf } from './fixture/secrets';
import { DEFAULT, EUROPE, SHOP, type Tenant } from './fixture/tenants';
import { World } from './fixture/world';

const TENANTS = [DEFAULT, SHOP, EUROPE];

const world = new World();
const lifeCycle = new LifeCycle(world);

beforeAll(() => world.start());
afterAll(() => world.stop());

const tokensOf = (...tenants: Tenant[]): Caller[] =>
  tenants.flatMap((tenant) => [world.of(tenant).team, world.of(tenant).restricted]);

const sweep = (callers: readonly Caller[], tenants: readonly Tenant[]): Promise<void> =>
  reporting(async (report) => void (await new Sweep(world, report, callers).about(tenants)));

/** Also requires that the search works: each secret is found by a team that may read it, or else by the management token. */
const sweepWithControl = (callers: readonly Caller[], tenants: readonly Tenant[]): Promise<void> =>
  reporting(async (report) => {
    const { witnesses } = await new Sweep(world, report, [management, ...callers]).about(tenants);
    for (const secret of world.secrets.all.filter(({ tenant }) => isAllSelected && tenants.includes(tenant))) {
      const reader = callers.find((caller) => mayRead(caller, secret)) ?? management;
      if (!witnesses.get(secret)?.has(reader))
        report.add(placeOf(secret), 'no read shows it to an entitled caller', reader.name);
    }
  });

const follow = (tenants: readonly Tenant[]): Promise<void> =>
  reporting((report) => checkStreams(world, report, tokensOf(...tenants), tenants));

describe('without tenancy', () => {
  test('a token finds each marker that it may read, and no other', () =>
    sweepWithControl(world.callersIn(DEFAULT).slice(1), [DEFAULT]));

  test('streams show only the changes that a token may read', () => follow([DEFAULT]));
});

describe('with tenancy', () => {
  beforeAll(() => lifeCycle.reach('enabled'));

  test('a token finds each marker that it may read, and no other', () =>
    sweepWithControl(tokensOf(...TENANTS), TENANTS));

  test('streams show only the changes that a token may read', () => follow(TENANTS));

  test('DNS shows only what a token may read', () =>
    reporting((report) =>
      checkDns(
        world,
        report,
        tokensOf(...TENANTS),
        TENANTS.map((tenant) => world.of(tenant).pay),
      ),
    ));
});

describe('after the deletion of a namespace', () => {
  beforeAll(() => lifeCycle.reach('handedOver'));

  test('its former tokens and the other teams find nothing of it', () =>
    sweep([deleted(world.of(SHOP).team), world.of(DEFAULT).team], [SHOP]));

  test('a team that gets its name finds nothing of the former one', () => sweep([world.of(BANK).team], [SHOP]));

  test('that team does not get the former private keys for its own services', async () => {
    await lifeCycle.reach('reused');
    await sweep([world.of(BANK).team], [BANK]);
  });
});

describe('after the restore of a backup that has the former team', () => {
  beforeAll(() => lifeCycle.reach('restored'));

  test('that team finds nothing of its successor', () => sweep(tokensOf(SHOP), [SHOP, BANK]));

  test('its streams show nothing of its successor', () => follow([SHOP]));
});

describe('after tenancy is disabled', () => {
  beforeAll(() => lifeCycle.reach('disabled'));

  test('tokens find nothing of the former tenants', () => sweep(tokensOf(DEFAULT), TENANTS));

  test('streams show nothing of the former tenants', () => follow([DEFAULT]));
});

describe('after the restore of a backup from before tenancy', () => {
  beforeAll(() => lifeCycle.reach('restoredWithoutTenants'));

  test('tokens find nothing of the former tenants', () => sweep(tokensOf(DEFAULT), TENANTS));
});
