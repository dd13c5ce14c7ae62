import { SEARCH_LENGTH_MAX, SEARCH_LIMIT, SEARCH_LIMIT_MAX, SEARCHED } from '../description/choices';
import { schema } from '../description/json-schema';
import { json, operations } from '../description/operation';
import { CONSISTENCY, flag, parameter, required } from '../description/parameters';
import { tenantMembers } from './past';

const { integer, object, list, string, boolean, described, titled } = schema;

const match = titled(
  'SearchMatch',
  object({
    Field: described(
      '`Service`, `Tag`, `ServiceID`, `Node`, `ID`, `Address`, `Meta`, `Output`, `Key` or `Value`',
      string,
    ),
    Line: described('The line with the match; of a long one, the part around it', string),
    LineNumber: described('From 1', integer),
    Start: described('The first character of the match in `Line`, from 0', integer),
    End: described('The character behind the match', integer),
  }),
);

const result = titled(
  'SearchResult',
  object(
    { Kind: schema.oneOf('service', 'node', 'instance', 'key'), Matches: list(match) },
    { Service: string, ServiceID: string, Node: string, Key: string, ...tenantMembers },
  ),
);

const COMMON = { answeredBy: 'servers', hasAnyNamespace: true } as const;

export const search = operations(COMMON, {
  'GET /v1/search': {
    summary:
      'Searches keys, values, services, tags, nodes, addresses, metadata and check outputs for a case-insensitive string',
    needs: 'varies',
    query: [
      required(parameter('q', `The text: one line of at most ${SEARCH_LENGTH_MAX} characters`)),
      parameter(
        'words',
        'Splits the text at spaces, into at most 8 parts. A result has all of them, in any order and any of its fields',
        flag,
      ),
      parameter(
        'exact-first',
        'Returns first what has the text as its whole name, ID or address. That takes longer',
        flag,
      ),
      parameter('in', `Where to search, with commas: ${SEARCHED.join(', ')}. Default: everywhere`),
      parameter('failing', 'Of check outputs, only those of checks that are not passing', flag),
      parameter('limit', `Results of a page, at most ${SEARCH_LIMIT_MAX}. Default: ${SEARCH_LIMIT}`, integer),
      parameter('cursor', 'The `Cursor` of the page before'),
      ...CONSISTENCY,
    ],
    answer: json(
      object({
        Results: list(result),
        Cursor: described(
          'For the next page; empty after the last one. A page can have fewer results than `limit`',
          string,
        ),
        ResultsFilteredByACLs: described('Something was not searched because the token may not read it', boolean),
      }),
    ),
  },
});
