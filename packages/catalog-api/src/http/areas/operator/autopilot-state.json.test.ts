import { autopilotRequest } from '@tribune/http-api';
import { stateJson } from './autopilot-state.json';

const LABELS = { a1: ['a', '1'], a2: ['a', '1'], b1: ['b', '1'], c1: ['c', '1'], a3: ['a', '2'], r: [undefined, '1'] };
const names = Object.keys(LABELS);
const meta = new Map(
  Object.entries(LABELS).map(([name, [zone, release]]) => [
    name,
    { ...(zone && { zone }), ...(release && { release }) },
  ]),
);
const servers = names.map((id) => ({
  server: {
    id,
    node: id,
    address: '',
    leader: id === 'a1',
    voter: ['a1', 'b1', 'c1'].includes(id),
    protocolVersion: '3',
  },
  ...{ status: 'alive', version: '1.22.7', isHealthy: true, isReadReplica: id === 'r' },
}));
const stateWith = (config: object): any =>
  stateJson({
    ...{ servers, meta, status: { term: 1, appliedIndex: 1 } as never },
    config: { ...autopilotRequest.zero, ...config },
  });

test('without the settings, only read replicas are told apart', () => {
  const state = stateWith({});
  expect(state).toMatchObject({ FailureTolerance: 1, OptimisticFailureTolerance: 1, ReadReplicas: ['r'] });
  expect(Object.keys(state)).not.toEqual(expect.arrayContaining(['RedundancyZones']));
  expect(state.Upgrade).toBeUndefined();
  expect(names.map((name) => state.Servers[name].NodeType)).toEqual([...Array(5).fill('voter'), 'read-replica']);
});

test('zones, their standbys and the progress of an upgrade have the names of Consul Enterprise', () => {
  const state = stateWith({ RedundancyZoneTag: 'zone', UpgradeVersionTag: 'release' });
  expect(state).toMatchObject({
    ...{ FailureTolerance: 1, OptimisticFailureTolerance: 3, Voters: ['a1', 'b1', 'c1'] },
    RedundancyZones: {
      a: { Servers: ['a1', 'a2', 'a3'], Voters: ['a1'], FailureTolerance: 2 },
      b: { Servers: ['b1'], Voters: ['b1'], FailureTolerance: 0 },
    },
    Upgrade: {
      ...{ Status: 'await-new-voters', TargetVersion: '2', TargetVersionNonVoters: ['a3'] },
      ...{ OtherVersionVoters: ['a1', 'b1', 'c1'], OtherVersionNonVoters: ['a2'], OtherVersionReadReplicas: ['r'] },
      RedundancyZones: { a: { TargetVersionNonVoters: ['a3'], OtherVersionVoters: ['a1'] } },
    },
    Servers: {
      a1: { NodeType: 'zone-voter', RedundancyZone: 'a', UpgradeVersion: '1' },
      a2: { NodeType: 'zone-standby', Status: 'non-voter' },
    },
  });
  const disabled = stateWith({ UpgradeVersionTag: 'release', DisableUpgradeMigration: true });
  expect(disabled.Upgrade).toEqual({ Status: 'disabled' });
});
