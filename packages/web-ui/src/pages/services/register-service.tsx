import { signal, type Signal } from '@preact/signals';
import { addressOf, call } from '../../api/request';
import { Button } from '../../parts/button';
import { Field } from '../../parts/field';
import { settings } from '../../settings';
import { ask } from '../../shell/question';
import { datacenter } from '../../shell/router';
import { EMPTY, portProblem, registrationOf, urlProblem, type Form } from './registration';

function askRegistration(): void {
  const form = signal(EMPTY);
  ask({
    title: 'Register a service',
    text: 'It is registered with the agent that serves this page, which then checks the service every ten seconds.',
    children: <Fields form={form} />,
    commands: () => [{ ...addressOf('PUT /v1/agent/service/register', {}), body: registrationOf(form.value) }],
    verb: 'Register',
    act: async () => {
      const problem = portProblem(form.value) ?? urlProblem(form.value);
      if (problem !== undefined) throw new Error(problem);
      await call('PUT /v1/agent/service/register', {}, registrationOf(form.value));
      return `${form.value.name.trim()} is registered`;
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
  const { name, address, port, tags, url } = form.value;
  return (
    <>
      <Field label="Name" value={name} onInput={set('name')} placeholder="web" isRequired autofocus />
      <Field label="Address" value={address} onInput={set('address')} placeholder="The node’s address" />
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
