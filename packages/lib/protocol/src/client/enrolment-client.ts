import { Metadata } from '@grpc/grpc-js';
import type { EnrolmentApi } from '../api/enrolment';
import { callUnary, openClient, type ChannelSettings } from '../grpc/channel';
import type { Ask, EnrolmentProto } from '../grpc/messages';
import { withToken } from '../grpc/permission';
import { WireError } from '../grpc/state-wire';

/** To create a certificate takes a server some milliseconds. */
const TIMEOUT_MS = 10_000;

/** The `enrolment.v1` client. */
export function connectEnrolment(settings: ChannelSettings): EnrolmentApi & { close(): void } {
  const client = openClient('tribune.enrolment.v1.Enrolment', settings);
  const ask: Ask<EnrolmentProto['Enrolment'], [token?: string]> = (method, request, token) =>
    callUnary(client, method, request, TIMEOUT_MS, withToken(new Metadata(), token));
  return {
    sign: (request, token) => ask('sign', { partition: '', ...request }, token),
    async configure(introToken, request) {
      const { certificate, settings } = await ask('configure', {
        introToken,
        certificate: { partition: '', ...request },
      });
      if (!certificate) throw new WireError({ code: 'WIRE_INVALID', field: 'certificate' }, 'certificate is missing');
      return { certificate, settings };
    },
    close: () => client.close(),
  };
}
