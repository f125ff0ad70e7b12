/** The entry of the search overlay's chunk, which is loaded with the first search. */
import { select } from 'd3-selection';
import './search.css';
import type { LinkId, NodeId } from '../../../../workers/core/model/topology.ts';
import type { Search, SearchedNode } from '../../../../workers/core/model/presentation/process-view.ts';
import { translate } from '../../../base/i18n/text.ts';
import type { Layers } from '../../paint/layers.ts';
import { drawFaces } from './faces.ts';
import { lengthText, ordinal } from './format.ts';
import { faceSize, sizeOfFace, type FaceSize } from './sizes.ts';
import { drawTried } from './tried-link.ts';
import type { SearchView } from '../../scene/search-view.ts';

/** @returns a function that takes the current search and returns its view; null without a search */
export function mountSearch({
  links,
  nodes,
}: Pick<Layers, 'links' | 'nodes'>): (search: Search | null) => SearchView | null {
  const tried = select(links).append('g').attr('class', 'tried').attr('aria-hidden', 'true');
  const faces = select(nodes).append('g').attr('class', 'faces').attr('aria-hidden', 'true');
  let view: SearchView | null = null;
  let size: FaceSize | null = null;
  return (search) => {
    if (search === null) {
      for (const layer of [tried, faces]) layer.selectChildren().remove();
      view = null;
    } else if (view?.search !== search) {
      view = {
        ...wordsOf(search, () => size),
        search,
        resize(marks, scale, stage) {
          size = faceSize(marks, scale, stage.width);
        },
        draw(scene) {
          drawFaces(faces, scene, search, size);
          return drawTried(tried, scene, search, size);
        },
        get costSize() {
          return size?.costs ?? null;
        },
        sizeOf: (node) => size && sizeOfFace(node, size),
      };
    }
    return view;
  };
}

type SearchLabels = Pick<SearchView, 'classOfNode' | 'description' | 'tag' | 'distance' | 'sumOf' | 'classOfLink'>;

/** The texts for a search's nodes and links. */
function wordsOf(search: Search, size: () => FaceSize | null): SearchLabels {
  const searched = byNode(search);
  const { tried } = search;
  const leadsTo = new Map<LinkId, NodeId[]>();
  for (const { link, to } of search.ways) leadsTo.set(link, [...(leadsTo.get(link) ?? []), to]);
  const isSmall = (): boolean => size()?.name === 'small';
  return {
    classOfNode: (node) =>
      `searched ${searched.get(node)?.standing ?? 'unfound'}${isChanged(search, node) ? ' now' : ''}`,
    description(node) {
      const { standing = 'unfound', distance = null, place = 0 } = searched.get(node) ?? {};
      return translate(`search.said.${standing}`, { distance: lengthText(distance), place: ordinal(place) });
    },
    tag(node) {
      const { standing, place = 0 } = searched.get(node) ?? {};
      if (isSmall()) return '';
      if (standing === 'settled') return translate('search.settled-at', { place: ordinal(place) });
      const isNext =
        standing === 'queued' && !isChanged(search, node) && search.nodes[place - 2]?.standing !== 'queued';
      return isNext ? translate('search.next') : '';
    },
    distance: (node) => lengthText(searched.get(node)?.distance ?? null),
    sumOf({ id, ends }, directions) {
      if (!tried?.replaced.includes(id) || isSmall()) return null;
      const side = ends[1] === tried.to ? 0 : 1;
      const before = searched.get(ends[side])?.distance ?? null;
      return translate('search.old-way', {
        distance: lengthText(before),
        cost: lengthText(directions[side].cost),
        known: lengthText(tried.known),
      });
    },
    classOfLink(link) {
      if (tried?.link === link) return 'trying';
      if (tried?.replaced.includes(link)) return 'given-up';
      const ends = leadsTo.get(link);
      if (!ends) return '';
      return ends.some((to) => searched.get(to)?.standing === 'settled') ? 'shortest' : 'best';
    },
  };
}

/** A search's nodes by id, each with its rank in the search, from 1. */
function byNode({ nodes }: Search): ReadonlyMap<NodeId, SearchedNode & { readonly place: number }> {
  return new Map(nodes.map((node, index) => [node.node, { ...node, place: index + 1 }]));
}

/** Whether this step found a first or shorter path to the node. */
function isChanged({ tried }: Search, node: NodeId): boolean {
  return tried?.outcome === 'taken' && tried.to === node;
}
