/**
 * Describes a writing action once, and tests it four times: with a management token, with a token that has only `rules`, after
 * somebody else's change, and in a namespace. All actions of a file share one agent and one tab, so each run has a `name` of its own.
 *
 *     describeActions([
 *       {
 *         title: 'delete a key',
 *         rules: ({ name }) => `key "${name}" { policy = "write" }`,
 *         arrange: ({ api, name }) => api(`PUT /v1/kv/${name}`, 'one'),
 *         path: ({ name }) => `kv/${name}`,
 *         begin: ({ click }) => click('More', 'Delete…'),
 *         confirm: 'Delete',
 *         read: ({ api, name }) => api(`GET /v1/kv/${name}?raw`),
 *         done: { says: 'Deleted', stored: undefined },
 *         meanwhile: {
 *           change: ({ api, name }) => api(`PUT /v1/kv/${name}`, 'two'),
 *           says: 'changed by somebody else',
 *           stored: 'two',
 *         },
 *       },
 *     ]);
 */
import type { Locator, Page } from 'playwright-core';
import { eventually } from '@tribune/testkit';
import { PRIMARY, startSecondary } from './secondary';
import { Stage, type Api, type Site } from './stage';

export interface Scene {
  /** Calls the API with the management token, in the namespace of this run. */
  readonly api: Api;
  /** A name that no other run uses. It is valid for keys, services, nodes, policies and namespaces. */
  readonly name: string;
  /** Undefined while namespaces are disabled. */
  readonly namespace: string | undefined;
  /** What `arrange` has returned. */
  readonly arranged: any;
  readonly page: Page;
  readonly dialog: Locator;
  /** Clicks the buttons with these exact names, one after the other; while a dialog is open, those in it. */
  readonly click: (...names: readonly string[]) => Promise<void>;
}

type Given<T> = T | ((scene: Scene) => T);
type Step = (scene: Scene) => Promise<unknown>;

export interface Outcome {
  /** Part of a text that appears on the page when the action has ended. */
  readonly says: Given<string | RegExp>;
  /** What `read` then returns, or a function that gives it. Objects may have further members. */
  readonly stored: unknown;
}

export interface Action {
  readonly title: string;
  /** The least that a token needs for it. */
  readonly rules: Given<string>;
  readonly arrange?: Step;
  /** The page, below the datacenter. */
  readonly path: Given<string>;
  /** All that the user does before the last click. It must wait until the page shows what the write is based on. */
  readonly begin: Step;
  /** The name of the button that writes, or the last step. */
  readonly confirm: string | Step;
  readonly read: Step;
  readonly done: Outcome;
  /** Somebody else's change between `begin` and `confirm`, or the reason why none can affect this action. */
  readonly meanwhile: (Outcome & { readonly change: Step }) | string;
  /** The reason why it does not run in a namespace. */
  readonly withoutNamespace?: string;
  /** It changes what the primary datacenter keeps for all, so it also runs in a secondary one. */
  readonly isShared?: boolean;
}

export interface ActionOptions {
  /** Further configuration of the development agent. */
  readonly hcl?: string;
  /** Starts other agents instead, with ACLs and the UI. */
  readonly start?: () => Promise<Site>;
  /** Runs once, before all actions. */
  readonly prepare?: (api: Api) => Promise<unknown>;
}

interface Run {
  readonly isRestricted?: boolean;
  readonly isDisturbed?: boolean;
  readonly namespace?: string;
  readonly isInSecondary?: boolean;
}

const NAMESPACE = 'team';
let runs = 0;

export function describeActions(actions: readonly Action[], { hcl, start, prepare }: ActionOptions = {}): void {
  let stage: Stage;
  beforeAll(async () => {
    stage = await Stage.open(start, hcl);
    await prepare?.(stage.api());
  });
  afterAll(() => stage.close());

  const testAll = (chosen: readonly Action[], run: Run): void => {
    for (const action of chosen) test(action.title, () => perform(stage, action, run));
  };
  const disturbed = actions.filter(({ meanwhile }) => typeof meanwhile !== 'string');
  const inNamespace = actions.filter(({ withoutNamespace }) => withoutNamespace === undefined);
  describe('with a management token', () => testAll(actions, {}));
  describe('with a restricted token', () => testAll(actions, { isRestricted: true }));
  describe("after somebody else's change", () => testAll(disturbed, { isDisturbed: true }));
  if (inNamespace.length > 0)
    describe('in a namespace', () => {
      beforeAll(() => stage.addNamespace(NAMESPACE));
      testAll(inNamespace, { namespace: NAMESPACE });
    });
  const shared = actions.filter(({ isShared }) => isShared);
  if (shared.length > 0) describe('in a secondary datacenter', () => testInSecondary(shared, prepare));
}

function testInSecondary(actions: readonly Action[], prepare: ActionOptions['prepare']): void {
  let stage: Stage;
  beforeAll(async () => {
    stage = await Stage.open(startSecondary);
    await prepare?.(stage.api());
  });
  afterAll(() => stage.close());
  for (const action of actions) {
    test(action.title, () => perform(stage, action, { isInSecondary: true }));
    test(`${action.title}, after somebody else's change`, () =>
      perform(stage, action, { isInSecondary: true, isDisturbed: true }));
  }
}

/** Waits until the copy equals the original in all but its indexes. */
function replicated(stage: Stage, { read }: Action, scene: Scene): Promise<unknown> {
  const textIn = async (datacenter: string) =>
    JSON.stringify([await read({ ...scene, api: stage.api(undefined, datacenter) })], (name, value: unknown) =>
      name.endsWith('Index') ? undefined : value,
    );
  return eventually('the replication', async () => (await textIn(PRIMARY)) === (await textIn(stage.site.datacenter)));
}

async function perform(stage: Stage, action: Action, run: Run): Promise<void> {
  const { isRestricted, isDisturbed, namespace, isInSecondary } = run;
  const empty = sceneOn(stage, namespace);
  const scene = { ...empty, arranged: await action.arrange?.(empty) };
  const given = <T>(value: Given<T>): T => (typeof value === 'function' ? (value as (of: Scene) => T)(scene) : value);
  const secret = isRestricted ? await stage.tokenWith(scene.name, given(action.rules)) : undefined;
  const meanwhile = isDisturbed && typeof action.meanwhile !== 'string' ? action.meanwhile : undefined;
  const { says, stored } = meanwhile ?? action.done;
  if (isInSecondary) await replicated(stage, action, scene);
  await stage.show(given(action.path), secret, namespace);
  await stage.explaining(async () => {
    await action.begin(scene);
    await meanwhile?.change(scene);
    await (typeof action.confirm === 'string' ? scene.click(action.confirm) : action.confirm(scene));
    await scene.page.getByText(given(says)).filter({ visible: true }).first().waitFor();
  });
  if (isInSecondary) await replicated(stage, action, scene);
  expect({ stored: await action.read(scene) }).toMatchObject({ stored: given(stored) });
  stage.checkPages();
}

function sceneOn(stage: Stage, namespace: string | undefined): Scene {
  const { page } = stage;
  const dialog = page.getByRole('dialog');
  const usable = page.locator('dialog[open], body:not(:has(dialog[open]))');
  const click = async (...names: readonly string[]): Promise<void> => {
    for (const name of names) await usable.getByRole('button', { name, exact: true }).first().click();
  };
  const name = `run-${String(++runs).padStart(3, '0')}`;
  return {
    api: stage.api(namespace, stage.site.datacenter),
    name,
    namespace,
    arranged: undefined,
    page,
    dialog,
    click,
  };
}
