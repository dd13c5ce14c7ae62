/** These are the messages of `node.v1`. `proto/tribune/node/v1/node.proto` explains their fields. */
import type { NodeProto, Received } from '../grpc/messages';

type Frozen<T> = T extends object ? { readonly [Name in keyof T]: Frozen<T[Name]> } : T;
type Message<Name extends keyof NodeProto> = Frozen<Received<NodeProto[Name]>>;

export type ComponentMessage = Message<'ComponentMessage'>;
export type ComponentHello = Message<'Hello'>;
export type ComponentReport = Message<'Report'>;
export type ComponentRequest = Omit<Message<'Request'>, 'id'>;
export type ComponentStatus = Message<'Component'>;
export type OwnerMessage = Message<'OwnerMessage'>;
export type OwnerWelcome = Message<'Welcome'>;
export type NodeState = Message<'NodeState'>;
export type NodeFile = Message<'File'>;

/** A component reports this often. */
export const REPORT_INTERVAL_MS = 1_000;
/** Either side ends a stream that has been silent for this long. */
export const SILENCE_MS_MAX = 5_000;

/** Why an owner refuses a component. */
export type AttachRefusal = 'denied' | 'standby' | 'superseded';

/** Why a stream has ended. */
export interface Detachment {
  readonly cause: AttachRefusal | 'lost';
  readonly reason: string;
}

/** One side of the stream between a component and its owner. Nothing is sent or received after its end. */
export interface NodeStream<Sent> {
  send(message: Sent): void;
  end(detachment: Detachment): void;
}

export interface NodeListener<Received> {
  receive(message: Received): void;
  /** This is called once, whichever side has ended the stream. */
  ended(detachment: Detachment): void;
}

/** What the owner knows about a component before its first message. */
export interface AttachingCaller {
  readonly token: string;
  /** This is empty on a Unix socket. */
  readonly host: string;
  /** This is false if TLS has shown that it lacks a server's certificate. */
  readonly mayBeServer: boolean;
}

/** Returns the status of a component that has reported nothing. */
export const unreported = (kind: string, state: string, reason: string): ComponentStatus => ({
  kind,
  state,
  reason,
  version: '',
  level: 0,
  addresses: {},
  isOwner: false,
  isReplica: false,
});
