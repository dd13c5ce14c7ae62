import { resolve } from 'node:path';
import { editModule } from '../machine/module-registry';
import { DISCOVERY_FAULTS } from './discovery/former-faults';
import { FEDERATION_FAULTS } from './federation/former-faults';
import type { FormerFault } from './run';
import { VARIED_FAULTS } from './variation/former-faults';

const PACKAGES = resolve(__dirname, '../../../..');

const RENEWAL = 'lib/enrolment/dist/agent/certificate-renewal.js';
const DUTIES = 'raft-core/dist/leader-duties';
const neverRenewsWhenRefused = [RENEWAL, 'wasRefused() {', 'wasRefused() { return;'] as const;

/** The agents and the client library are those of release 0.5.1. The applications' own mishaps suffice. */
const OF_LIBRARY: Omit<FormerFault, 'shows'> = {
  edits: [],
  builds: { current: 'adc5a3f5064ebdec9527df2bd0738bff9293debc' },
  faults: ['slow-disk'],
  seconds: 120,
};

/** The faults of a run are limited to those that matter, which saves time. The workloads and checkers are the usual ones. */
export const FORMER_FAULTS: Readonly<Record<string, FormerFault>> = {
  'denied-renewal': {
    ...{ faults: ['pause'], seconds: 5, shows: /^noFalseAnswers: PUT .session.renew/ },
    edits: [
      ['raft-core/dist/server/session-renewals.js', 'toWrite.session(row)', 'toWrite.session({ node: row.node })'],
    ],
  },
  'dns-after-revocation': {
    ...{ faults: ['pause'], seconds: 5, shows: /^revocation: DNS/ },
    edits: ['watch-pool', 'full-mirror'].map((name) => [
      `dns-gateway/dist/catalog/${name}.js`,
      'this.token.rejected(reason);',
      'return;',
    ]),
  },
  'falling-index': {
    ...{ faults: ['pause'], seconds: 30, shows: /^risingIndexes/ },
    edits: [['catalog-api/dist/http/answers/response-cache.js', 'response.reportedIndex = index;', '']],
  },
  'index-of-agent': {
    ...{ faults: ['pause'], seconds: 30, shows: /^risingIndexes/ },
    edits: [['lib/state-store/dist/view/coverage.js', 'raiseShared(indexes) {', 'raiseShared(indexes) { return;']],
  },
  'empty-keyring': {
    ...{ faults: ['power-failure'], seconds: 10, shows: /keyring/ },
    edits: [['lib/platform/dist/files/replace-file.js', ', flush: true', '']],
  },
  'watch-after-revocation': {
    ...{ faults: ['stutter'], seconds: 70, shows: /^revocation: gRPC/ },
    edits: [['catalog-api/dist/grpc/public-state.js', 'guard.allowsOutput() !== true', 'guard.hasEnded']],
  },
  'nxdomain-without-state': {
    ...{ faults: ['lost-disk'], seconds: 20, shows: /^noFalseAnswers: DNS/ },
    edits: [['lib/replica/dist/state/tenancy-switch.js', 'get isUndecided() {', 'get isUndecided() { return false;']],
  },
  'unknown-new-token': {
    ...{ faults: ['isolation', 'packet-loss'], seconds: 50, shows: /^noFalseAnswers: .* got (denied|empty)/ },
    edits: [['lib/pipeline/dist/stages/token.js', 'caller.isUnknown()', 'false']],
  },
  'silent-watch': {
    ...{ faults: ['minority'], seconds: 0, shows: /^noMissedChanges/ },
    edits: [['lib/replica/dist/state/leader-watch.js', 'this.listeners.add(lost);', '']],
  },
  'slow-failure': {
    ...{ faults: ['minority'], seconds: 0, shows: /^noHangs/ },
    edits: [
      ['lib/protocol/dist/link/batcher.js', 'enforceDeadline() {', 'enforceDeadline() { return;'],
      ['lib/replica/dist/state/leader-hold.js', 'const deadlineMs =', 'await first; const deadlineMs ='],
      ['lib/pipeline/dist/deadlines.js', 'begin(request, expire) {', 'begin(request, expire) { return;'],
    ],
  },
  'leaderless-server': {
    ...{ faults: ['minority'], seconds: 0, shows: /^majorityServes/ },
    edits: [
      ['lib/protocol/dist/client/state-feed.js', '!link.hasAlternative', 'true'],
      ['lib/xds/dist/hosting/leaderless-drain.js', 'this.add(stream.call);', ''],
    ],
  },
  'stalled-leader': {
    ...{ faults: ['stalled-leader'], seconds: 0, shows: /^steadyCommits/ },
    edits: [['raft-core/dist/core/leader.js', 'if (!(0, stall_1.keepsCommitting)(state, diskTicks))', 'if (false)']],
  },
  'skipped-changes': {
    faults: ['pause'],
    layout: 'apart',
    seconds: 5,
    shows: /^completeStreams/,
    edits: [['lib/state-store/dist/view/replica.js', 'revision === last', 'true']],
  },
  'quorum-of-one': {
    faults: ['deposed-leader'],
    seconds: 0,
    shows: /^linearizableReads/,
    edits: [['lib/protocol/dist/link/quorum.js', 'agreeing.length > voters.length / 2', 'agreeing.length > 0']],
  },
  'unconfirmed-fence': {
    faults: ['deposed-leader'],
    seconds: 0,
    shows: /^linearizableReads/,
    edits: [['lib/replica/dist/feed-fences.js', 'id <= this.passedId', 'true']],
  },
  'former-cluster': {
    ...{ faults: ['new-servers'], seconds: 0, shows: /^(linearizableReads|risingIndexes|all instances)/ },
    edits: [
      ['raft-core/dist/server/feed/feed-subscriber.js', 'this.isOfOtherCluster(resumes)', 'false'],
      ['lib/replica/dist/base-view.js', 'this.doubt ??= newDoubt();', ';'],
    ],
  },
  'former-indexes': {
    ...{ faults: ['new-servers'], seconds: 0, shows: /^risingIndexes/ },
    edits: [['lib/state-store/dist/view/replica.js', 'this.coverage.forgetIndexes(changes);', ';']],
  },
  'expired-agent-certificate': {
    ...{ faults: ['hibernation'], seconds: 0, shows: /^convergence/ },
    edits: [[RENEWAL, 'CHECK_MS = 30_000', 'CHECK_MS = 2 ** 31 - 1'], neverRenewsWhenRefused],
  },
  'refused-agent-certificate': {
    ...{ faults: ['new-servers'], seconds: 0, shows: /reaches the servers/ },
    edits: [neverRenewsWhenRefused],
  },
  'removed-voter': {
    ...{ faults: ['restored-servers'], seconds: 0, shows: /^noRemovals: .* voters/ },
    edits: [[`${DUTIES}/maintain-peers.js`, '!replaced.every(', 'false && replaced.every(']],
  },
  'session-of-dead-server': {
    ...{ faults: ['dead-server'], seconds: 0, shows: /^noEarlyExpiry/ },
    edits: [[`${DUTIES}/clean-up-dead-servers.js`, 'return !hasSessions &&', 'return']],
  },
  'former-server-instance': {
    ...{ faults: ['demoted-server'], seconds: 0, shows: /^convergence: .* the servers/ },
    edits: [[`${DUTIES}/reconcile-members.js`, 'this.isFormerServer(change)', 'false']],
  },
  'outlived-chain': {
    isYears: true,
    setup: 'vault',
    shows: /^validChains: .* has expired \(day 36\d/,
    edits: [
      ['lib/authority/dist/certificate-signer.js', 'issue(limited,', 'issue(content,'],
      [
        'lib/federation/dist/replication/primary/intermediate-authority.js',
        'renewalMsOf(chain,',
        "renewalMsOf({ ...chain, untilMs: Date.parse(new (require('node:crypto').X509Certificate)(chain.belowRoot).validTo) },",
      ],
    ],
  },
  'late-unlock': { ...OF_LIBRARY, shows: /^oneLockHolder: app-http got the lock/ },
  'stalled-agent': { ...OF_LIBRARY, shows: /^noEarlyExpiry: the lease .*-held/ },
  'waiting-candidate': { ...OF_LIBRARY, shows: /^eventualLeader: .* library.leader/ },
  ...DISCOVERY_FAULTS,
  ...FEDERATION_FAULTS,
  ...VARIED_FAULTS,
};

/** Runs `work` while simulated agents have the fault again. No file is changed. */
export async function withFormerFault<T>({ edits }: Pick<FormerFault, 'edits'>, work: () => Promise<T>): Promise<T> {
  const undos = edits.map(([path, text, replacement]) =>
    editModule(resolve(PACKAGES, path), (code) => {
      if (!code.includes(text)) throw new Error(`${path} no longer contains ${text}: adapt former-faults.ts`);
      return code.replaceAll(text, replacement);
    }),
  );
  try {
    return await work();
  } finally {
    for (const undo of undos) undo();
  }
}
