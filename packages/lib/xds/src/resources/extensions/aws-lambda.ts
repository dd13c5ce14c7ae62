import type { LambdaFunction } from '@tribune/mesh';
import { extension, socketAddress, type Message } from '../message';
import { clientTls } from '../tls';

/** A function, in the place of a cluster of instances. */
export function functionCluster({ name, connectTimeout }: Message, { ARN }: LambdaFunction): Message {
  // arn:aws:lambda:us-east-1:111111111111:function:name
  const address = socketAddress(`lambda.${ARN.split(':')[3]}.amazonaws.com`, 443);
  return {
    name,
    connectTimeout,
    type: 'LOGICAL_DNS',
    dnsLookupFamily: 'V4_ONLY',
    metadata: { filterMetadata: { 'com.amazonaws.lambda': { egress_gateway: true } } },
    loadAssignment: { clusterName: name, endpoints: [{ lbEndpoints: [{ endpoint: { address } }] }] },
    transportSocket: clientTls(undefined, '*.amazonaws.com'),
  };
}

/** What makes calls of a function from requests. */
export interface FunctionCalls {
  readonly filters: readonly Message[];
  readonly more: Message;
}

/** Without a function, requests stay as they are. */
export const functionCalls = (called: LambdaFunction | undefined): FunctionCalls =>
  // AWS verifies a signature that is made without the port.
  called ? { filters: [callFilter(called)], more: { stripAnyHostPort: true } } : { filters: [], more: {} };

const callFilter = ({ ARN, PayloadPassthrough, InvocationMode }: LambdaFunction): Message =>
  extension('envoy.filters.http.aws_lambda', 'envoy.extensions.filters.http.aws_lambda.v3.Config', {
    arn: ARN,
    payloadPassthrough: PayloadPassthrough || undefined,
    invocationMode: InvocationMode === 'asynchronous' ? 'ASYNCHRONOUS' : undefined,
  });
