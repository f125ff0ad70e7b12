import type { Topology } from '../../../core/model/topology.ts';
import { city, fibreLinks } from './topology.ts';

/** OC-192. */
const BANDWIDTH = 10_000_000_000;

/** The Abilene backbone of 2004, eleven routers. IGP metrics as commonly cited. */
export const abileneTopology: Topology = {
  nodes: [
    city('STTL', 'Seattle', 47.606, -122.332),
    city('SNVA', 'Sunnyvale', 37.369, -122.036),
    city('LOSA', 'Los Angeles', 34.052, -118.244),
    city('DNVR', 'Denver', 39.739, -104.99),
    city('KSCY', 'Kansas City', 39.1, -94.579),
    city('HSTN', 'Houston', 29.76, -95.37),
    city('IPLS', 'Indianapolis', 39.768, -86.158),
    city('CHIN', 'Chicago', 41.878, -87.63),
    city('ATLA', 'Atlanta', 33.749, -84.388),
    city('WASH', 'Washington', 38.907, -77.037),
    city('NYCM', 'New York', 40.713, -74.006),
  ],
  links: fibreLinks(BANDWIDTH, [
    ['ATLA', 'HSTN', 1176, 7_052],
    ['ATLA', 'IPLS', 587, 4_297],
    ['ATLA', 'WASH', 846, 5_454],
    ['CHIN', 'IPLS', 260, 1_658],
    ['CHIN', 'NYCM', 700, 7_152],
    ['DNVR', 'KSCY', 639, 5_604],
    ['DNVR', 'SNVA', 1295, 9_394],
    ['DNVR', 'STTL', 2095, 10_255],
    ['HSTN', 'KSCY', 902, 6_507],
    ['HSTN', 'LOSA', 1893, 13_789],
    ['IPLS', 'KSCY', 548, 4_542],
    ['LOSA', 'SNVA', 366, 3_145],
    ['NYCM', 'WASH', 233, 2_048],
    ['SNVA', 'STTL', 861, 7_116],
  ]),
};
