import { signal, type Signal } from '@preact/signals';
import { addressOf, call } from '../../api/request';
import { Button } from '../../parts/button';
import { Field } from '../../parts/field';
import { settings } from '../../settings';
import { ask } from '../../shell/question';
import { datacenter } from '../../shell/router';
import {
  addressProblem,
  EMPTY,
  formProblem,
  nameProblem,
  portProblem,
  registrationOf,
  urlProblem,
  type Form,
} from './registration';

/** An instance that was removed at a server leaves its ID free, and must not leave its checks to the new one. */
const AS_NEW = { 'only-new': true, 'replace-existing-checks': true } as const;

function askRegistration(): void {
  const form = signal(EMPTY);
  ask({
    title: 'Register a service',
    text: 'It is registered with the agent that serves this page, which then checks the service every ten seconds.',
    children: <Fields form={form} />,
    commands: () => [{ ...addressOf('PUT /v1/agent/service/register', AS_NEW), body: registrationOf(form.value) }],
    verb: 'Register',
    act: async () => {
      const problem = formProblem(form.value);
      if (problem !== undefined) throw new Error(problem);
      await call('PUT /v1/agent/service/register', AS_NEW, registrationOf(form.value));
      return `${form.value.id.trim() || form.value.name.trim()} is registered with this agent`;
    },
  });
}

/** Only where the agent is: another datacenter has its own agents. */
export const RegisterService = () =>
  datacenter.value === settings.datacenter ? (
    <Button icon="plus" writes onClick={askRegistration}>
      Register a service
    </Button>
  ) : null;

function Fields({ form }: { readonly form: Signal<Form> }) {
  const set = (name: keyof Form) => (value: string) => void (form.value = { ...form.value, [name]: value });
  const { name, id, address, port, tags, url } = form.value;
  return (
    <>
      <Field
        label="Name"
        value={name}
        onInput={set('name')}
        placeholder="web"
        problem={nameProblem(name)}
        isRequired
        autofocus
      />
      <Field
        label="ID"
        value={id}
        onInput={set('id')}
        placeholder="The name, unless that is taken"
        problem={nameProblem(id)}
      />
      <Field
        label="Address"
        value={address}
        onInput={set('address')}
        placeholder="The node’s address"
        problem={addressProblem(form.value)}
      />
      <Field label="Port" value={port} onInput={set('port')} placeholder="8080" problem={portProblem(form.value)} />
      <Field label="Tags" value={tags} onInput={set('tags')} placeholder="v1, canary" />
      <Field
        label="Check this URL"
        value={url}
        onInput={set('url')}
        placeholder="http://127.0.0.1:8080/healthz; empty: no check"
        problem={urlProblem(form.value)}
      />
    </>
  );
}
