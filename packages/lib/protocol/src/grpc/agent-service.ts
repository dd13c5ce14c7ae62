import { status, type ServerUnaryCall } from '@grpc/grpc-js';
import { messageOf, sleep, type Clock } from '@tribune/platform';
import { decodedName } from '@tribune/tenancy';
import type { AgentApi, AgentOutcome } from '../api/agent';
import * as wire from './agent-wire';
import type { AgentProto, Implementation } from './messages';
import { RpcError, unary } from './server';
import { WireError } from './state-wire';

export interface AgentServiceCollaborators {
  readonly api: AgentApi;
  readonly clock: Clock;
}

/** A waiting `Changed` call is answered after this long at the latest, so that lost connections do not pile up. */
const CHANGED_WAIT_MS = 30_000;

const unlessEmpty = (ids: readonly string[]): readonly string[] | undefined => (ids.length > 0 ? ids : undefined);

/** `agent.v1` over gRPC: converts requests, calls the {@link AgentApi}, converts results. */
export class AgentService {
  constructor(private readonly collaborators: AgentServiceCollaborators) {}

  implementation(): Implementation<AgentProto['Agent']> {
    const { api } = this.collaborators;
    return {
      node: checked(() => api.node()),
      services: checked(async ({ ids }) => ({
        services: (await api.services(unlessEmpty(ids))).map(wire.localServiceToWire),
      })),
      checks: checked(async ({ ids }) => ({ checks: (await api.checks(unlessEmpty(ids))).map(wire.checkToWire) })),
      changed: unary((request, call) => this.changed(Number(request.version), call)),
      registerService: outcome((request) =>
        api.registerService(wire.serviceDefinitionFromWire(request.definition), {
          replaceExistingChecks: request.replaceExistingChecks,
          origin: request.origin ?? undefined,
        }),
      ),
      deregisterService: outcome(({ id, origin }) => api.deregisterService(decodedName(id), origin ?? undefined)),
      registerCheck: outcome(({ definition, origin }) =>
        api.registerCheck(wire.checkDefinitionFromWire(definition), origin ?? undefined),
      ),
      deregisterCheck: outcome(({ id, origin }) => api.deregisterCheck(decodedName(id), origin ?? undefined)),
      updateTtl: outcome((request) => api.updateTtl(request.checkId, request.status, request.output)),
      nodeMaintenance: outcome(({ enable, reason, token, origin }) =>
        api.nodeMaintenance(enable, reason, { token, origin: origin ?? undefined }),
      ),
      serviceMaintenance: outcome(({ serviceId, enable, reason, token, origin }) =>
        api.serviceMaintenance(decodedName(serviceId), enable, reason, { token, origin: origin ?? undefined }),
      ),
      syncNow: outcome(() => api.syncNow()),
    };
  }

  private async changed(version: number, call: ServerUnaryCall<unknown, unknown>): Promise<{ version: number }> {
    const over = new AbortController();
    const end = (): void => over.abort();
    call.on('cancelled', end);
    void sleep(this.collaborators.clock, CHANGED_WAIT_MS, over.signal).then(end);
    const current = await this.collaborators.api.changed(version, over.signal);
    end();
    return { version: current };
  }
}

function outcome<Request>(handle: (request: Request) => Promise<AgentOutcome>) {
  return checked(async (request: Request) => wire.outcomeToWire(await handle(request)));
}

/** A unary method that answers unreadable requests with INVALID_ARGUMENT. */
function checked<Request, Response>(handle: (request: Request) => Promise<Response>) {
  return unary(async (request: Request) => {
    try {
      return await handle(request);
    } catch (thrown) {
      throw thrown instanceof WireError ? new RpcError(status.INVALID_ARGUMENT, messageOf(thrown)) : thrown;
    }
  });
}
