import { readFile } from 'node:fs/promises';
import type { IncomingMessage } from 'node:http';
import { askRemote, type RemoteRequest } from '../remote/request';

/** Sends a request to AWS, or to a service that speaks its protocol, and trusts the authorities of `AWS_CA_BUNDLE`. */
export async function askAws(request: RemoteRequest): Promise<IncomingMessage> {
  const bundle = process.env['AWS_CA_BUNDLE'];
  return askRemote(bundle ? { ...request, tls: { ca: await readFile(bundle) } } : request);
}
