import type { AnswerOf, HttpApi } from '@tribune/http-api';
import { withContext } from '../../errors/command-error';
import { formatFlag, isJson } from '../../flags/format-flag';
import { tenancyFlags } from '../../flags/http-flags';
import { printJson } from '../../json/exact-json';
import { command } from '../command';

type Rejection = AnswerOf<HttpApi['GET /v1/connect/rejections']>[number];

export const connectRejections = command({
  usage: 'connect rejections [options]',
  about: `  Lists what Envoy proxies have rejected of their configuration, with the
  reasons that they gave. They go on with what they had before.

      $ tribune connect rejections`,
  api: 'server',
  flags: { ...formatFlag, ...tenancyFlags },
  async run({ flags: { format }, terminal, client }) {
    const wantsJson = isJson(format);
    const rejections = await withContext('Error listing rejections', () => client().ask('GET /v1/connect/rejections'));
    if (wantsJson) terminal.print(printJson(rejections, '    '));
    else if (rejections.length === 0) terminal.printError('No proxy has rejected its configuration.');
    else terminal.print(rejections.map(described).join('\n\n'));
    return 0;
  },
});

const described = ({ Node, ProxyID, Type, Resource, Reason }: Rejection): string =>
  [`Proxy:     ${ProxyID} on ${Node}`, `Resource:  ${Resource} (${Type})`, `Reason:    ${Reason.trim()}`].join('\n');
