import { quoteGo, record, text } from '@tribune/http-api';
import { listOf } from '../kind';
import { checkOf, present } from './arguments';

/** Runs a script for each request. */
export const lua = record('lua', { ProxyType: text, Listener: text, Script: text });

export const luaProblem = checkOf(lua, (given) => {
  const isKnownProxy = ['', 'connect-proxy', 'api-gateway'].includes(given.ProxyType);
  return listOf(
    present([
      given.Script === '' && 'missing Script value',
      !isKnownProxy && `unexpected ProxyType ${quoteGo(given.ProxyType)}`,
      !['inbound', 'outbound'].includes(given.Listener) && `unexpected Listener ${quoteGo(given.Listener)}`,
    ]),
  );
});
