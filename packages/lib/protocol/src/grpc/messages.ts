import type { Readable, Writable } from 'node:stream';
import type {
  handleUnaryCall,
  sendUnaryData,
  ServerDuplexStream,
  ServerReadableStream,
  ServerWritableStream,
} from '@grpc/grpc-js';
import type { MessageTypeDefinition, MethodDefinition } from '@grpc/proto-loader';

// The contracts in `proto/` as types. `npm run build` has proto-loader write the folder `messages`.
export type AgentProto = import('../../messages/agent').ProtoGrpcType['tribune']['agent']['v1'];
export type AuthorityProto = import('../../messages/authority').ProtoGrpcType['tribune']['authority']['v1'];
export type CatalogProto = import('../../messages/catalog').ProtoGrpcType['tribune']['catalog']['v1'];
export type ControlProto = import('../../messages/control').ProtoGrpcType['tribune']['control']['v1'];
export type EnrolmentProto = import('../../messages/enrolment').ProtoGrpcType['tribune']['enrolment']['v1'];
export type JournalProto = import('../../messages/journal').ProtoGrpcType['tribune']['journal']['v1'];
export type KvProto = import('../../messages/kv').ProtoGrpcType['tribune']['kv']['v1'];
export type LeaseProto = import('../../messages/lease').ProtoGrpcType['tribune']['lease']['v1'];
export type MembershipProto = import('../../messages/membership').ProtoGrpcType['tribune']['membership']['v1'];
export type NodeProto = import('../../messages/node').ProtoGrpcType['tribune']['node']['v1'];
export type RaftProto = import('../../messages/raft').ProtoGrpcType['tribune']['raft']['v1'];
export type SessionProto = import('../../messages/session').ProtoGrpcType['tribune']['session']['v1'];
export type StateProto = import('../../messages/state').ProtoGrpcType['tribune']['state']['v1'];
export type TunnelProto = import('../../messages/tunnel').ProtoGrpcType['tribune']['tunnel']['v1'];
export type HealthProto = import('../../messages/health').ProtoGrpcType['grpc']['health']['v1'];
export type DiscoveryProto = import('../../messages/ads').ProtoGrpcType['envoy']['service']['discovery']['v3'];
export type AclProto = import('../../messages/acl').ProtoGrpcType['hashicorp']['consul']['acl'];
export type ConnectCaProto = import('../../messages/ca').ProtoGrpcType['hashicorp']['consul']['connectca'];
export type DataplaneProto = import('../../messages/dataplane').ProtoGrpcType['hashicorp']['consul']['dataplane'];
export type DnsProto = import('../../messages/dns').ProtoGrpcType['hashicorp']['consul']['dns'];
export type PeerStreamProto =
  import('../../messages/peerstream').ProtoGrpcType['hashicorp']['consul']['internal']['peerstream'];
export type PeeringProto = import('../../messages/peering').ProtoGrpcType['hashicorp']['consul']['internal']['peering'];
export type OperatorProto =
  import('../../messages/operator').ProtoGrpcType['hashicorp']['consul']['internal']['operator'];
export type AutoConfigProto =
  import('../../messages/auto_config').ProtoGrpcType['hashicorp']['consul']['internal']['autoconf'];
export type SubscribeProto = import('../../messages/subscribe').ProtoGrpcType['subscribe'];
export type ServerDiscoveryProto =
  import('../../messages/serverdiscovery').ProtoGrpcType['hashicorp']['consul']['serverdiscovery'];

/** A message as it arrives: absent fields have their defaults, absent messages are null. */
export type Received<Message> = Message extends MessageTypeDefinition<any, infer Output> ? Output : never;

/** A message to send. Every field has to be named, so that none is forgotten; what is undefined is not sent. */
export type Sent<Message> =
  Message extends MessageTypeDefinition<infer Input, infer Output> ? Complete<Input, Output> : never;

/** For a client: asks a method that has one answer. */
export type Ask<Service, Options extends readonly unknown[] = []> = <Name extends keyof Methods<Service> & string>(
  method: Name,
  request: RequestOf<Methods<Service>[Name]>,
  ...options: Options
) => Promise<AnswerOf<Methods<Service>[Name]>>;

/** For a server: all methods of a service. */
export type Implementation<Service> = {
  [Name in keyof Methods<Service>]: Handler<Methods<Service>[Name], CallOf<Service, Name>>;
};

/** All the fields that proto-loader gives (`Output`), with the values that it takes (`Input`). */
type Complete<Input, Output> = Output extends Uint8Array
  ? Uint8Array
  : Output extends readonly (infer Item)[]
    ? readonly Complete<Input extends readonly (infer Given)[] ? Given : never, Item>[]
    : Output extends object
      ? { readonly [Name in keyof Output]: Complete<FieldOf<Input, Name>, Output[Name]> | undefined }
      : Output extends null | undefined
        ? Output
        : Input;
type FieldOf<Input, Name> = Input extends unknown ? (Name extends keyof Input ? Input[Name] : never) : never;

/** Under the names with which grpc-js calls them. */
type Methods<Service> = Service extends { service: infer Definition }
  ? { [Name in keyof Definition as MethodName<Name>]: Definition[Name] }
  : never;
type MethodName<Name> = Name extends string ? (string extends Name ? never : Uncapitalize<Name>) : never;
type RequestOf<Method> =
  Method extends MethodDefinition<infer Input, any, infer Output, any> ? Complete<Input, Output> : never;
type AnswerOf<Method> = Method extends MethodDefinition<any, any, any, infer Output> ? Output : never;

/** What a client gets when it calls the method: a stream that it reads, writes or both, or a single call. */
type CallOf<Service, Name> = Service extends abstract new (...args: never) => {
  [Method in Name & string]: (...args: never) => infer Call;
}
  ? Call
  : never;

type Handler<Method, Call> =
  Method extends MethodDefinition<any, infer Input, infer Request, infer Output>
    ? Call extends Readable & Writable
      ? (call: ServerDuplexStream<Request, Complete<Input, Output>>) => void
      : Call extends Readable
        ? (call: ServerWritableStream<Request, Complete<Input, Output>>) => void
        : Call extends Writable
          ? (call: ServerReadableStream<Request, object>, done: sendUnaryData<Complete<Input, Output>>) => void
          : handleUnaryCall<Request, Complete<Input, Output>>
    : never;
