/** `npm run pin`: records the built-in scenarios as they are now, and keeps the definitions that they replace. */
import { patches } from '../../io/recordings/revision-patches.ts';
import { withoutSuggestion, type Scenario } from '../../core/model/scenario.ts';
import { builtinScenarios, registry } from '../../protocols/registry.ts';
import revisions from '../../protocols/revisions/current.json' with { type: 'json' };
import { CURRENT_REVISIONS, EARLIER_REVISIONS, pinFile, readPin, writeJson } from './files.ts';
import { patchBack } from './patch.ts';
import { changeOf, hashOf, needsRevision, runToHorizon, type Outcome, type Pin } from './pin.ts';

/** Links before version 4 imply the revisions 1 and 2, which a later scenario must therefore not have. */
const FIRST_REVISION = 3;

const current: { [id: string]: number } = { ...revisions };
const earlier = { ...patches };

function update(scenario: Scenario, pin: Pin | undefined, ofPinned: Outcome): void {
  const { id } = scenario;
  const pinned = pin?.definition.revision ?? FIRST_REVISION;
  const isRevised = pin !== undefined && needsRevision({ ...scenario, revision: pinned }, pin.definition);
  // A pin keeps the wording with which its revision began: the hashes of the earlier revisions depend on that wording.
  const definition = { ...(pin && !isRevised ? pin.definition : scenario), revision: isRevised ? pinned + 1 : pinned };
  const hashes = { ...pin?.earlier, ...(isRevised && { [pinned]: hashOf(pin.definition) }) };
  const outcome = isRevised ? runToHorizon(definition, registry).outcome : ofPinned;
  if (isRevised) earlier[id] = { ...earlier[id], [pinned]: patchBack(definition, pin.definition) };
  current[id] = definition.revision;
  writeJson(EARLIER_REVISIONS, earlier);
  writeJson(CURRENT_REVISIONS, current);
  writeJson(pinFile(id), { ...outcome, earlier: hashes, definition });
  console.log(`${id} is pinned at revision ${definition.revision}.`);
}

const prefixes = process.argv.slice(2);
for (const scenario of builtinScenarios) {
  if (prefixes.length > 0 && !prefixes.some((prefix) => scenario.id.startsWith(prefix))) continue;
  const pin = readPin(scenario.id);
  const { outcome } = runToHorizon(pin?.definition ?? scenario, registry);
  const change = changeOf(scenario, pin, outcome);
  if (change?.kind === 'behaviour') {
    console.error(change.advice);
    process.exitCode = 1;
  } else if (change) update(withoutSuggestion(scenario), pin, outcome);
}
