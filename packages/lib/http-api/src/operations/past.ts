import { schema, type JsonSchema } from '../description/json-schema';
import { JOURNAL_KINDS, VERSIONS } from '../description/choices';
import { flag, ofServers, parameter } from '../description/parameters';

/** Parameters of reads of the past. */
export const PAST = [
  ofServers(parameter('revision', 'Everything as it was right after this revision', schema.integer)),
  ofServers(parameter('at', 'Everything as it was at this time (RFC 3339), or so long ago, such as `2h`')),
  ofServers(parameter('history', 'The versions: who has changed it, when, why and how', flag)),
  parameter('limit', `With \`history\`: the most versions, ${VERSIONS} if not given`, schema.integer),
  parameter('before', 'With `history`: only versions that are older than this revision', schema.integer),
] as const;

const { string, integer, time } = schema;

/** The members that every change of the journal has, in all answers. Details follow them. */
export const entryMembers = {
  Revision: integer,
  Time: time,
  Kind: schema.oneOf(...JOURNAL_KINDS),
  Subject: schema.described('As `subject` in the query of `/v1/events` takes it', string),
  Action: schema.described('Such as `registered`, `passing → critical` or `maintenance on`', string),
  Author: schema.titled(
    'Author',
    schema.object({
      AccessorID: string,
      Description: schema.described('Of the token. Empty without `acl = "read"`, as is the address', string),
      Node: string,
      Address: string,
    }),
  ),
  Message: schema.described('The reason that the author gave', string),
};

/** Objects have these members while tenants are on. */
export const tenantMembers = { Partition: string, Namespace: string };

export const eventSchema = schema.titled(
  'Event',
  schema.object(entryMembers, {
    ...tenantMembers,
    Node: string,
    ServiceID: string,
    CheckID: string,
    SessionID: string,
    Name: string,
    Status: string,
    Output: string,
    Step: schema.described(
      'The event is about a proposal or a canary value; the key itself has not changed',
      schema.oneOf('proposal', 'canary'),
    ),
    ProposedBy: schema.described('With `Step`: the accessor of the token that made the proposal', string),
  }),
);

/** @param after what `print` adds */
export const historySchema = <const After extends Readonly<Record<string, JsonSchema>>>(name: string, after: After) =>
  schema.titled(
    `${name}History`,
    schema.object(
      {
        Versions: schema.described(
          'The newest first',
          schema.list(schema.titled(`${name}Version`, schema.object(entryMembers, after))),
        ),
        CompleteSince: schema.described('The history may have no older versions', schema.time),
      },
      {
        Steps: schema.described(
          'Of a key: what happened to its proposals and canary values in the time of these versions, the newest 200',
          schema.list(schema.object(entryMembers)),
        ),
        Next: schema.described('For `before`, to get older versions', schema.integer),
      },
    ),
  );
