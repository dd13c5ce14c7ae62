import { computed } from '@preact/signals';
import type { NodeRow } from '../../../live/rows';
import { services } from '../../../live/tables';
import { SERVER_SERVICE } from './node-filter';

const servers = computed(() => (void services.version.value, services.get(SERVER_SERVICE)?.value.Nodes));

export const isServer = ({ Node }: NodeRow): boolean => servers.value?.includes(Node) ?? false;
