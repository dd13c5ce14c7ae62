import { tagsProblem } from '@tribune/gossip';
import { gossipTags } from '../gossip-tags';
import type { AgentConfig, HostPort } from '../agent-config';
import type { DecodedAgent } from '../schema/agent-fields';
import { complete } from '../schema/combine';
import { decode } from '../schema/decode';
import { bool, int, text } from '../schema/kinds';
import { isAny, type AddressReader, type Report } from './addresses';

/** The LAN pool of a network segment, on a server. */
export interface SegmentConfig {
  readonly name: string;
  readonly bind: HostPort;
  readonly advertiseHost: string;
  /** Server RPC is served at the address of this pool, too. */
  readonly hasRpcListener: boolean;
}

const fields = {
  name: text(''),
  bind: text(''),
  port: int(0, { max: 65_535 }),
  advertise: text(''),
  rpc_listener: bool(false),
};

/** As in Consul. */
const SEGMENTS_MAX = 64;
const NAME = /^(?!_all$)[A-Za-z0-9_-]{1,64}$/;
const NAME_RULE = 'must have 1 to 64 letters, digits, "-" and "_", and not be "_all"';
/** As long as any: the id of a node is not known yet. */
const SOME_ID = '0'.repeat(36);

type Addresses = Pick<AgentConfig, 'bindHost' | 'advertiseHost'>;

/** `segment` of a client agent and `segments` of a server. */
export function buildSegments(
  given: DecodedAgent,
  addresses: Addresses,
  reader: AddressReader,
  report: Report,
): Pick<AgentConfig, 'segment' | 'segments'> {
  const { server, segment, segments } = given;
  if (server && segment !== '') report('segment', 'can only be set on a client agent; a server is in all segments');
  if (!server && segments.length > 0)
    report('segments', 'can only be set on a server; a client agent joins one with segment');
  if (segment !== '' && !NAME.test(segment)) report('segment', `${NAME_RULE}, got ${JSON.stringify(segment)}`);
  if (segments.length > SEGMENTS_MAX) report('segments', `at most ${SEGMENTS_MAX}, got ${segments.length}`);
  const names = new Set<string>();
  return {
    segment,
    segments: segments.map((entry, index) => {
      const { given: known, problems } = decode(entry, fields);
      const read = complete(known, fields);
      const key = `segments[${read.name || index}]`;
      for (const problem of problems) report(`${key}.${problem.key}`, problem.message);
      if (!NAME.test(read.name)) report(`${key}.name`, `${NAME_RULE}, got ${JSON.stringify(read.name)}`);
      if (names.has(read.name)) report(`${key}.name`, 'is given twice');
      names.add(read.name);
      if (read.port <= 0) report(`${key}.port`, `must be greater than zero, got ${read.port}`);
      const host = reader.ip(`${key}.bind`, read.bind) || addresses.bindHost;
      if (read.rpc_listener && (isAny(addresses.bindHost) || [addresses.bindHost, '0.0.0.0', '::'].includes(host)))
        report(`${key}.rpc_listener`, 'needs a bind address of its own, which bind_addr does not include');
      return {
        name: read.name,
        bind: { host, port: read.port },
        advertiseHost: reader.dialable(`${key}.advertise`, read.advertise) || addresses.advertiseHost,
        hasRpcListener: read.rpc_listener,
      };
    }),
  };
}

/** Servers tell each other where they are in each segment. There is little room for that. */
export function checkSegmentTags(config: AgentConfig, report: Report): void {
  if (config.segments.length === 0) return;
  const problem = tagsProblem(gossipTags(config, SOME_ID));
  if (problem !== undefined) report('segments', `too many, or with too long names: ${problem}`);
}
