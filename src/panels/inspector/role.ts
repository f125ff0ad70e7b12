import { capital } from '../../base/i18n/format.ts';
import type { DisplayNames } from '../../base/i18n/names.ts';
import { protocolName } from '../../base/i18n/protocol-names.ts';
import { hasText, type Translate } from '../../base/i18n/text.ts';
import { kindOf, kindOfNode, termNameOf, termOf, appearanceOf } from '../../base/protocols/appearance.ts';
import type { NodeAt } from '../../run/state/types.ts';
import { roleOf, roleText } from '../../stage/scene/roles.ts';
import { statusOf } from '../../stage/scene/node-status.ts';
import { runtimeKey } from '../../base/i18n/keys.ts';

/** A node's role, term and status; without a role, its kind; null if there is nothing to show. */
export function roleLine(node: NodeAt, text: Translate, names: DisplayNames): string | null {
  const role = roleOf(node);
  if (!role) return node.up ? kindLine(node, text, names) : null;
  const shown = node.processes.findLast((each) => each.view.role !== undefined);
  const term = shown && termOf(shown);
  const name = roleText(role.name);
  const says = shown?.view.says;
  // A role whose name is not a noun has its own text that includes the term.
  const own = `role.${role.name}.with-term`;
  const played =
    !shown || term === undefined
      ? name
      : text(hasText(own) ? own : 'inspector.role', {
          role: name,
          term: text(runtimeKey(termNameOf(shown)), { term }),
        });
  // A broker that follows in its Raft may well lead its partitions.
  const isBelow =
    shown && node.processes.some((each) => each !== shown && kindOf(each) && appearanceOf(each.process)?.seenThrough);
  if (isBelow) {
    return [
      kindLine(node, text, names),
      text('inspector.role.below', { process: protocolName(shown.process), role: played }),
    ].join(text('stage.separator'));
  }
  return [played, ...(says ? [text(runtimeKey(says.key), says.args, names)] : [])].join(text('stage.separator'));
}

/** A node's kind and status, if its protocol names its kinds of nodes. */
function kindLine(node: NodeAt, text: Translate, names: DisplayNames): string | null {
  const own = node.processes.findLast((each) => kindOf(each));
  if (!own) return null;
  const name = text(runtimeKey(kindOfNode(node.processes).name));
  return [capital(name), statusOf(node, names)].filter((part) => part !== '').join(text('stage.separator'));
}
