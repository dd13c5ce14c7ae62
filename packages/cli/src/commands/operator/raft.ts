import type { HttpClient } from '@tribune/agent-client/http-client';
import type { AnswerOf, HttpApi } from '@tribune/http-api';
import { messageOf } from '@tribune/platform/coded-error';
import { CommandError, withContext } from '../../errors/command-error';
import { text, toggle } from '../../flags/flag';
import { formatFlag, isJson } from '../../flags/format-flag';
import { printJson } from '../../json/exact-json';
import { columns } from '../../output/columns';
import { command } from '../command';

type Peers = AnswerOf<HttpApi['GET /v1/operator/raft/configuration']>;

const HEADER = ['Node', 'ID', 'Address', 'State', 'Voter', 'RaftProtocol', 'Commit Index', 'Trails Leader By'];
const commits = (count: number): string => (count === 1 ? '1 commit' : `${count} commits`);

export const raftListPeers = command({
  usage: 'operator raft list-peers [options]',
  about: '  Displays the current Raft peer configuration.',
  api: 'server',
  flags: formatFlag,
  async run({ flags: { format }, terminal, client }) {
    const wantsJson = isJson(format);
    const peers = await withContext('Error getting peers', () => readPeers(client()));
    terminal.print(wantsJson ? printJson(peers, '    ') : tableOf(peers));
    return 0;
  },
});

async function readPeers(client: HttpClient): Promise<Peers> {
  try {
    return await client.ask('GET /v1/operator/raft/configuration');
  } catch (error) {
    throw new Error(`Failed to retrieve raft configuration: ${messageOf(error)}`);
  }
}

/** The output of `operator raft list-peers`. */
export const peersTable = async (client: HttpClient): Promise<string> => tableOf(await readPeers(client));

function tableOf({ Servers }: Peers): string {
  const leaderIndex = Servers.find((one) => one.Leader)?.LastIndex ?? 0;
  const rows = Servers.map((one) => [
    one.Node,
    one.ID,
    one.Address,
    one.Leader ? 'leader' : 'follower',
    String(one.Voter),
    one.ProtocolVersion || '<=1',
    String(one.LastIndex ?? 0),
    one.Leader ? '-' : commits(Math.max(0, leaderIndex - (one.LastIndex ?? 0))),
  ]);
  return columns([HEADER, ...rows]);
}

export const raftRemovePeer = command({
  usage: 'operator raft remove-peer [options]',
  about: `  Remove the server with given -address or -id from the Raft configuration.

  There are rare cases where a peer may be left behind in the Raft quorum even
  though the server is no longer present and known to the cluster. This command
  can be used to remove the failed server so that it no longer affects the Raft
  quorum. If the server still shows in the output of "tribune members", it is
  preferable to clean up by simply running "tribune force-leave" instead.

  The leader refuses to remove a working voter if the others would have no quorum.`,
  api: 'server',
  flags: {
    address: text('The address to remove from the Raft configuration.'),
    force: toggle('Remove the server even if that ends the quorum, and so stops all writes.'),
    id: text('The ID to remove from the Raft configuration.'),
  },
  async run({ flags: { address, force, id }, terminal, client }) {
    if (address === '' && id === '')
      throw new CommandError('Error removing peer: an address or id is required for the peer to remove');
    if (address !== '' && id !== '') throw new CommandError('Error removing peer: cannot give both an address and id');
    const query = { ...(address === '' ? { id } : { address }), force: force || undefined };
    await withContext('Error removing peer', () => client().tell('DELETE /v1/operator/raft/peer', query));
    terminal.print(address === '' ? `Removed peer with id "${id}"` : `Removed peer with address "${address}"`);
    return 0;
  },
});

/** Consul's words, with its spelling. */
const PROBLEM = 'Error transfering leadership: Failed to transfer leadership';

export const raftTransferLeader = command({
  usage: 'operator raft transfer-leader [options]',
  about: `  Transfers Raft leadership to another voting server. By default the most up to
  date one is chosen; -id names it.`,
  api: 'server',
  flags: { id: text('The ID of the server to transfer leadership to.') },
  async run({ flags: { id }, terminal, client }) {
    const query = { id: id || undefined };
    const { Success } = await client()
      .ask('POST /v1/operator/raft/transfer-leader', query)
      .catch((error: unknown) => {
        throw new CommandError(`${PROBLEM} ${messageOf(error)}`);
      });
    if (!Success) throw new CommandError(PROBLEM);
    terminal.print('Success');
    return 0;
  },
});
