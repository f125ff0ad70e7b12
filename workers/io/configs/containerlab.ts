/** The topology of a lab of containerlab (`*.clab.yml`). */
import { isObject, objectIn, type Json } from '../../core/util/json.ts';
import { parseYaml } from '../scenarios/short/yaml.ts';
import { fileError } from '../text/file-error.ts';
import { shown } from '../text/input-error.ts';
import { placedError } from '../text/placed-error.ts';
import { graphOf, type FoundNode, type Graph } from '../graphs/graph.ts';
import type { FoundLink } from '../graphs/links.ts';
import { attributesOf, isList } from '../graphs/objects.ts';
import { Field } from './field.ts';
import { listNames } from './imported.ts';

/** Ends of links that are not listed among the nodes. */
const OUTSIDE = ['host', 'mgmt-net', 'macvlan', 'vxlan', 'vxlan-stitch'];

/** Fields without effect: settings of the lab's machine, addresses, and those that `linksOf` reads. */
const HARMLESS =
  /(^|\.)(endpoints?|links\.vars|prefix|mgmt[\w-]*|kind|image|type|license|labels|group|position|ports|mac|ipv[46])$/;

/** `r1:eth1`, or `{ node: r1, interface: eth1 }`. */
function nodeOf(end: Json | undefined): string | undefined {
  const name = isObject(end) ? end['node'] : end;
  return typeof name === 'string' || typeof name === 'number' ? String(name).split(':')[0] : undefined;
}

function linksOf(written: Json, path: string): FoundLink[] {
  const link = objectIn(written);
  const { endpoints, endpoint, type } = link;
  // A dummy interface leads nowhere.
  if (type === 'dummy') return [];
  const [source, target] = (isList(endpoints) ? endpoints : [endpoint, type]).map(nodeOf);
  if (!source || !target) throw placedError('node-link.id', { path }, { found: shown(written) });
  return [{ source, target, directed: false, attributes: attributesOf(link, ['vars', 'labels']), place: { path } }];
}

/** @throws InputError with the path of the invalid value */
export function readContainerlab(text: string, fallbackName: string): Graph {
  const template = text.split('\n').findIndex((line) => line.trimStart().startsWith('{{'));
  if (template >= 0) throw fileError('containerlab.template', { line: template + 1 });
  const file = new Field('', parseYaml(text).value);
  const listed = file.at('topology', 'nodes').read();
  const links = file
    .list('topology', 'links')
    .flatMap(({ value }, at) => (value ? linksOf(value, `topology.links[${at}]`) : []));
  const ids = new Set([...Object.keys(objectIn(listed.value)), ...OUTSIDE]);
  const nodes = [...ids].map((id): FoundNode => ({
    id,
    attributes: new Map(),
    place: { path: `topology.nodes.${id}` },
    frame: !Object.hasOwn(objectIn(listed.value), id),
  }));
  const graph = graphOf({ name: file.at('name').text() ?? fallbackName, nodes, links, downwards: true });
  const ofNodes = listed.children.flatMap((node) => node.listUnread(HARMLESS, node.name));
  const names = listNames([...ofNodes, ...file.listUnread(HARMLESS)]);
  const note = { key: 'warning.left-out', args: { from: 'containerlab', names, count: names.length } } as const;
  return names.length === 0 ? graph : { ...graph, notes: [note, ...graph.notes] };
}
