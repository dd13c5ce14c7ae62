import type { AnswerTo } from '../../../api/request';
import { reasonText } from '../../../live/failure-text';
import type { Ports } from '../../../live/ports';
import { quoted } from '../../../parts/command-line';

type Explanation = AnswerTo<'GET /v1/health/service/{service}', { explain: true }>;
export type ExplainedInstance = Explanation['Instances'][number];
/** The ways to ask for the instances of a service. */
export type Way = keyof ExplainedInstance['Included'];

/** Remarks on addresses are about DNS; those on protected instances about all answers without unhealthy ones. Those on zones say for whom. */
const isAbout = (kind: string, way: Way): boolean =>
  way === 'DNS' || kind === 'locality' || (way === 'HTTPPassing' && kind === 'protection');

/** Why an answer lacks an instance; or, of one that is in it, what else is to know. */
export function reasonFor({ Included, Reasons }: ExplainedInstance, way: Way): string {
  const isIn = Included[way];
  const own = Reasons.filter(({ Kind, Excludes }) =>
    isIn ? Excludes.length === 0 && isAbout(Kind, way) : Excludes.includes(way),
  );
  return own.map(({ Text, Output = '' }) => [Text, reasonText(Output)].filter(Boolean).join(': ')).join('; ');
}

export interface Question {
  readonly service: string;
  readonly tag: string;
  /** A node: the nearest instances come first. Only HTTP has it. */
  readonly near: string;
  /** The region and zone of who asks: instances there come first. Only HTTP has it. */
  readonly locality?: string;
  /** Undefined where the agent has no DNS server. */
  readonly dnsName?: string;
}

interface Origin {
  readonly url: string;
  readonly host: string;
  readonly ports: Ports;
  readonly hasAcls: boolean;
}

/** The command that gives the same answer in a terminal. */
export function commandFor(way: Way, { service, tag, near, locality, dnsName }: Question, origin: Origin): string {
  if (way === 'DNS') return `dig @${origin.host} -p ${origin.ports.dns} ${quoted(dnsName ?? service)} SRV`;
  if (way === 'GRPC') {
    const token = origin.hasAcls ? ' -H "x-consul-token: $CONSUL_HTTP_TOKEN"' : '';
    const request = JSON.stringify({ service, ...(tag !== '' && { tags: [tag] }) });
    return `grpcurl -plaintext${token} -d ${quoted(request)} ${origin.host}:${origin.ports.grpc} tribune.catalog.v1.Catalog/Instances`;
  }
  const query = [
    ...(way === 'HTTPPassing' ? ['passing'] : []),
    ...(tag === '' ? [] : [`tag=${encodeURIComponent(tag)}`]),
    ...(near === '' ? [] : [`near=${encodeURIComponent(near)}`]),
    ...(locality ? [`locality=${encodeURIComponent(locality)}`] : []),
  ].join('&');
  const token = origin.hasAcls ? ' -H "X-Consul-Token: $CONSUL_HTTP_TOKEN"' : '';
  return `curl${token} ${quoted(`${origin.url}/v1/health/service/${encodeURIComponent(service)}${query && `?${query}`}`)}`;
}
