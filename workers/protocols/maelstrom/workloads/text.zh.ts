import type { Translation } from '../../../core/model/presentation/texts.ts';
import type { texts as english } from './text.en.ts';

export const texts = {
  'maelstrom.finding.never-succeeded': '共发出 {count} 个 {type} 请求，没有一个成功。',
  'maelstrom.finding.unavailable': '{all} 个操作中只有 {ok} 个成功，要求是 {percent}%。第一个未成功的操作发往 {node}。',
  'maelstrom.finding.no-operations': '客户端没有发起任何操作，因此什么也没有检查。',
  'maelstrom.finding.final-unanswered': '{node} 没有回答最终读取，无法知道它最后保存了什么。',
  'maelstrom.finding.answer-type': '{node} 对 {type} 的响应类型是 {value}，应为 {type}_ok。',
  'maelstrom.finding.answer-missing': '{node} 的 {type}_ok 缺少字段 {field}。',
  'maelstrom.finding.answer-form': '{node} 的 {type}_ok 中，字段 {field} 格式不对：{value}。',
  'maelstrom.finding.answer-extra': '{node} 的 {type}_ok 多了字段 {field}，Maelstrom 不允许多余的字段。',
  'maelstrom.finding.answer-unaddressed': '{node} 的 {type}_ok 没有数字形式的 in_reply_to，客户端不会把它当作响应。',
  'maelstrom.finding.echo-differs': '发给 {node} 的是 {sent}，它却回显了 {got}。',
  'maelstrom.finding.echo-missing': '{node} 没有回显 {sent}。',
  'maelstrom.finding.id-twice': 'ID {id} 重复：{first} 和 {node} 各生成了一次。',
  'maelstrom.finding.element-lost': '值 {element} 丢失了：{from} 收到过它，但 {node} 的最后一次读取里没有。',
  'maelstrom.finding.never-added': '从 {node} 读到了 {element}，但此前没有客户端发送过它。',
  'maelstrom.finding.element-twice': '{node} 的一次读取里，{element} 出现了两次。',
  'maelstrom.finding.nothing-stable': '没有元素在添加之后被读到，无从判断。',
  'maelstrom.finding.wrong-sum': '{node} 的最终读取结果是 {value}，而已确认的增量之和是 {sum}。',
  'maelstrom.finding.impossible-sum':
    '{node} 的最终读取结果是 {value}。已确认的增量之和是 {sum}，未确认的增量无论怎样取舍（{low} 到 {high}）都得不到这个值。',
  'maelstrom.finding.not-linearizable':
    '键 {key} 不满足线性一致性：{node} 上的一次 {type} 看到 {found}，而按最长的合法顺序，此时应为 {value}。',
  'maelstrom.finding.search-ended': '为键 {key} 上的操作搜索合法顺序时达到了上限。',
  'maelstrom.finding.offset-twice':
    '键 {key} 的偏移量 {offset} 上有两条消息：{otherMessage}，以及 {node} 上的 {message}。',
  'maelstrom.finding.message-twice':
    '键 {key} 的消息 {message} 有两个偏移量：{otherOffset}，以及 {node} 上的 {offset}。',
  'maelstrom.finding.failed-send-polled': '从 {node} 拉取到了键 {key} 的消息 {message}，而这条消息的发送已经失败。',
  'maelstrom.finding.never-sent': '从 {node} 拉取到了键 {key} 的消息 {message}，但没有客户端发送过它。',
  'maelstrom.finding.message-lost':
    '键 {key} 的消息 {message} 丢失了：它已在偏移量 {offset} 得到确认，从 {node} 拉取时却被越过。',
  'maelstrom.finding.message-unseen': '键 {key} 的消息 {message} 已在偏移量 {offset} 得到确认，却始终没有被拉取到。',
  'maelstrom.finding.commit-failed':
    '{node} 没有确认 commit_offsets，它之前的那次 poll 因此算作失败，键 {key} 的偏移量 {offset} 也就算作漏读。',
  'maelstrom.finding.not-judged': '读到了从未写入过的值，Maelstrom 在这种情况下不给出结论。',
  'maelstrom.finding.send-goes-back':
    '{node} 为键 {key} 的一次发送分配了偏移量 {offset}，而同一客户端此前已得到 {otherOffset}。',
  'maelstrom.finding.poll-goes-back': '从 {node} 拉取键 {key} 时偏移量倒退：{otherOffset} 之后是 {offset}。',
  'maelstrom.finding.poll-skips': '从 {node} 拉取键 {key} 时跳过了偏移量 {skipped}：{otherOffset} 之后是 {offset}。',
  'maelstrom.finding.never-written': '{node} 上的事务从键 {key} 读到 {other}，但没有事务写入过这个值。',
  'maelstrom.finding.duplicate-elements': '元素重复：{node} 上的事务从键 {key} 读到 {value}，其中 {other} 出现了两次。',
  'maelstrom.finding.G1a': '读到已中止的写入（G1a）：{node} 上的事务从键 {key} 读到 {other}，而写入它的事务已经失败。',
  'maelstrom.finding.G1b':
    '读到中间状态（G1b）：{node} 上的事务从键 {key} 读到 {value}，而写入 {other} 的事务随后又写了这个键。',
  'maelstrom.finding.future-read':
    '读到未来的写入：{node} 上的事务从键 {key} 读到 {other}，这个值是它自己稍后才写入的。',
  'maelstrom.finding.internal': '事务内部不一致：{node} 上的事务从键 {key} 读到 {value}，与它自己先前的读写矛盾。',
  'maelstrom.finding.incompatible-order':
    '顺序不相容：键 {key} 一次读到 {other}，在 {node} 上又读到 {value}，二者互不为前缀。',
  'maelstrom.finding.lost-update':
    '丢失更新：两个事务都从键 {key} 读到 {value}，随后都写了这个键，第二个在 {node} 上。',
  'maelstrom.finding.cycle': '{anomaly}：下列每个事务都必须排在下一个之前，形成了环：{cycle}。',
  'maelstrom.finding.own-write-missed': '{node} 上的事务写了键 {key}，随后却读到 {value}，就像这个键从未被写过。',
  'maelstrom.finding.nothing-kept':
    '写入全都没有保存：有 {count} 次读发生在同一节点写过该键之后，却没有一次读到其他事务写入的值。',
  'maelstrom.finding.endless':
    '节点之间无休止地互发消息，测试已停止；最后一条是发给 {node} 的 {input}。只应转发新消息。加上 --real 可以让这样的节点按机器的实际速度运行。',
  'maelstrom.finding.other-steps': '发给 {node} 的事务是 {sent}，它返回的步骤却是 {got}。',
} as const satisfies Translation<typeof english>;
