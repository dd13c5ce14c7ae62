import { DEFAULT_TENANT } from '@tribune/tenancy';
import { forecast } from '../commands/forecast';
import { TABLE_NAMES } from '../tables/tables';
import { harness } from '../testing/harness';
import { randomCommands } from '../testing/random-commands';
import { bytesOfRow } from './row-usage';
import { usageIn } from './tenant-usage';

test.each([1, 2, 3])('the usage follows random commands, and a forecast changes nothing (seed %i)', async (seed) => {
  const [state, plain] = [harness(), harness()];
  for (const command of await randomCommands(seed, 500)) {
    forecast(state.tables, command);
    for (const one of [state, plain]) one.apply(command);
    const { kv, services, sessions } = state.tables;
    const rows = TABLE_NAMES.flatMap((table) => [...state.tables[table].rows()].map((row) => ({ table, row })));
    const Bytes = rows.reduce((sum, row) => sum + bytesOfRow(row), 0);
    const counted = { Keys: kv.size, Bytes, Instances: services.size, Sessions: sessions.size };
    expect(usageIn(state.machine.view, DEFAULT_TENANT)).toEqual(counted);
  }
  expect(state.machine.hash()).toBe(plain.machine.hash());
});

test("an instance counts for the names of its service's indexes", () => {
  const bytesWith = (more) => bytesOfRow({ table: 'services', row: { service: 'web', kind: '', ...more } });
  expect(bytesWith({ service: 'web1' }) - bytesWith({})).toBe(2);
});
