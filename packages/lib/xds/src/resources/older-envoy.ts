import { fitsConstraints } from '@tribune/config-entry';
import type { Message } from './message';
import { Variants } from './remembered';
import type { ResourceLists } from './resource-lists';

/** Messages that stay the same are rewritten once for each version. */
const rewritten = new Variants<Message>();

/**
 * Resources have the newest fields of Envoy's. Earlier versions know some of them by names that are deprecated today, and would ignore
 * the new ones.
 */
export function forVersion(resources: ResourceLists, version: string | undefined): ResourceLists {
  if (version === undefined || isNewest(version)) return resources;
  const earlier = (messages: readonly Message[]): readonly Message[] =>
    messages.map((one) => rewritten.of(one, version, () => rewrite(one, version)));
  return { ...resources, listeners: earlier(resources.listeners), routes: earlier(resources.routes) };
}

let lastChecked = { version: '', isNewest: false };

/** This is asked for each proxy and change, and most proxies have the same version. */
function isNewest(version: string): boolean {
  if (lastChecked.version !== version) lastChecked = { version, isNewest: fitsConstraints(version, '>= 1.40') };
  return lastChecked.isNewest;
}

function rewrite(message: Message, version: string): Message {
  const text = JSON.stringify(message);
  const isAffected = /"(?:sourcedMetadata|failurePolicy|capabilityRestrictionConfig|logName)":/.test(text);
  return isAffected ? (JSON.parse(text, earlierNames(version)) as Message) : message;
}

/** Inner messages come first. */
function earlierNames(version: string): (name: string, value: unknown) => unknown {
  const isBefore35 = fitsConstraints(version, '< 1.35');
  const isBefore37 = fitsConstraints(version, '< 1.37');
  return (_, value) => {
    if (typeof value !== 'object' || value === null) return value;
    if (isBefore35 && 'sourcedMetadata' in value)
      return { metadata: (value.sourcedMetadata as Message).metadataMatcher };
    if (isBefore37 && isCollectedLog(value as Message)) return earlierLog(value as Message);
    return 'vmConfig' in value ? earlierPlugin(value as Message, isBefore35) : value;
  };
}

const isCollectedLog = (message: Message): boolean =>
  String(message['@type']).endsWith('.OpenTelemetryAccessLogConfig') && 'grpcService' in message;

function earlierLog(log: Message): Message {
  const { logName, grpcService, bufferFlushInterval, bufferSizeBytes, filterStateObjectsToLog, ...others } = log;
  const { retryPolicy: grpcStreamRetryPolicy, ...service } = grpcService as Message;
  const buffers = { bufferFlushInterval, bufferSizeBytes };
  const collector = { logName, grpcService: service, transportApiVersion: 'V3', grpcStreamRetryPolicy };
  return { ...others, commonConfig: { ...collector, ...buffers, filterStateObjectsToLog } };
}

function earlierPlugin({ vmConfig, ...plugin }: Message, isBefore35: boolean): Message {
  const { capabilityRestrictionConfig, ...vm } = vmConfig as Message;
  const { failurePolicy, ...others } = plugin;
  return {
    ...(isBefore35 ? { ...others, failOpen: failurePolicy === 'FAIL_OPEN' } : plugin),
    capabilityRestrictionConfig,
    vmConfig: vm,
  };
}
