import type { HttpClient } from '@tribune/agent-client/http-client';
import { listedName, type Tenancy } from '@tribune/agent-client/tenancy';
import type { AnswerOf, HttpApi, ParametersOf } from '@tribune/http-api';
import { usageError, withContext } from '../errors/command-error';
import { int, text } from '../flags/flag';
import { formatFlag, isJson } from '../flags/format-flag';
import { tenancyFlags } from '../flags/http-flags';
import { printJson } from '../json/exact-json';
import { columns } from '../output/columns';
import { printable } from '../output/printable';
import { command } from './command';

type Result = AnswerOf<HttpApi['GET /v1/search']>['Results'][number];

export const search = command({
  usage: 'search [options] TEXT',
  about: `  Searches for a string in keys, values, services, tags, nodes, addresses,
  metadata and check outputs. The search is case-insensitive, and skips binary
  values.

      $ tribune search payments
      $ tribune search -in=keys,values 10.0.0.7

  The exit code is 0 if something was found, 2 if not, and 1 after an error.`,
  api: 'server',
  flags: {
    in: text(
      'Where to search, separated by commas: keys, values, services, nodes, metadata, outputs. The default is everywhere.',
    ),
    limit: int('The highest number of results.', 100),
    ...formatFlag,
    ...tenancyFlags,
  },
  async run({ flags, args, terminal, client }) {
    const [wanted = ''] = args;
    if (wanted === '' || args.length > 1) throw usageError('Must specify one text to search for');
    if (flags.limit < 1) throw usageError('-limit must be at least 1');
    const wantsJson = isJson(flags.format);
    const query = { q: wanted, in: flags.in || undefined };
    const { results, isCut } = await withContext('Error searching', () => resultsOf(client(), query, flags.limit));
    if (wantsJson) terminal.print(printJson(results, '    '));
    else if (results.length > 0) terminal.print(columns(results.flatMap((one) => rowsOf(one, client().tenancy))));
    if (isCut) terminal.printError(`There may be more: see -limit.`);
    return results.length > 0 ? 0 : NOTHING;
  },
});

const NOTHING = 2;
/** Of the API. */
const PAGE_MAX = 1_000;

/** All pages, up to the limit. */
async function resultsOf(client: HttpClient, query: ParametersOf<'GET /v1/search'>, limit: number) {
  const results: Result[] = [];
  let cursor = '';
  do {
    const rest = Math.min(limit - results.length, PAGE_MAX);
    const page = { ...query, limit: rest, cursor: cursor || undefined };
    const { Results, Cursor } = await client.ask('GET /v1/search', page);
    results.push(...Results);
    cursor = Cursor;
  } while (cursor !== '' && results.length < limit);
  return { results, isCut: cursor !== '' };
}

/** One line for each match. */
const rowsOf = (result: Result, asked: Tenancy): readonly string[][] =>
  result.Matches.map(({ Field, Line, LineNumber }) => [
    result.Kind,
    printable(listedName(asked, result, nameOf(result))),
    LineNumber > 1 ? `${Field}:${LineNumber}` : Field,
    printable(Line),
  ]);

function nameOf({ Kind, Service = '', ServiceID = '', Node = '', Key = '' }: Result): string {
  if (Kind === 'instance') return `${ServiceID} on ${Node}`;
  return Service || Node || Key;
}
