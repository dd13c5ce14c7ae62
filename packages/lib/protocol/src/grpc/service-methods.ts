import { join } from 'node:path';
import { Root, Type } from 'protobufjs';

export interface ServiceMethod {
  readonly name: string;
  readonly requestStream: boolean;
  readonly responseStream: boolean;
  readonly request: MessageType;
  readonly response: MessageType;
}

/** Converts messages of one type. */
export type MessageType = Pick<Type, 'encode' | 'decode' | 'fromObject' | 'toObject'>;

/**
 * The methods of a service, from its `.proto` file. To read these files and to generate the code of each message takes a good
 * part of an agent's start, so the bundle has a module with the generated code in the place of this one
 * (`tooling/bundle/message-code.cjs`).
 */
export function methodsOf(service: string, file: string, protoRoot: string): readonly ServiceMethod[] {
  const root = new Root();
  root.resolvePath = (_, target) => (target.startsWith(protoRoot) ? target : join(protoRoot, target));
  return root
    .loadSync(file)
    .lookupService(service)
    .methodsArray.map((method) => {
      method.resolve();
      return {
        name: method.name,
        requestStream: method.requestStream ?? false,
        responseStream: method.responseStream ?? false,
        request: sendingDefaults(method.resolvedRequestType!),
        response: sendingDefaults(method.resolvedResponseType!),
      };
    });
}

/** A given `false`, 0 or empty text is sent, although proto3 may omit it. Clients that fill in no defaults rely on that. */
function sendingDefaults(type: Type): Type {
  for (const field of type.fieldsArray) {
    if (Object.hasOwn(field, 'hasPresence')) continue;
    Object.defineProperty(field.resolve(), 'hasPresence', { value: !field.repeated && !field.map });
    if (field.resolvedType instanceof Type) sendingDefaults(field.resolvedType);
  }
  return type;
}
