export const texts = {
  'maelstrom.finding.never-succeeded': '共发出 {count} 个 {type} 请求，没有一个成功。',
  'maelstrom.finding.unavailable': '{all} 个操作中只有 {ok} 个成功，要求是 {percent}%。第一个未成功的操作发往 {node}。',
  'maelstrom.finding.final-unanswered': '{node} 没有回答最终读取，无法知道它最后保存了什么。',
  'maelstrom.finding.answer-type': '{node} 对 {type} 的响应类型是 {value}，应为 {type}_ok。',
  'maelstrom.finding.answer-missing': '{node} 的 {type}_ok 缺少字段 {field}。',
  'maelstrom.finding.answer-form': '{node} 的 {type}_ok 中，字段 {field} 格式不对：{value}。',
  'maelstrom.finding.answer-extra': '{node} 的 {type}_ok 多了字段 {field}，Maelstrom 不允许多余的字段。',
  'maelstrom.finding.echo-differs': '发给 {node} 的是 {sent}，它却回显了 {got}。',
  'maelstrom.finding.echo-missing': '{node} 没有回显 {sent}。',
  'maelstrom.finding.id-twice': 'ID {id} 重复：{first} 和 {node} 各生成了一次。',
  'maelstrom.finding.element-lost': '{element} 丢失了：{from} 收到过它，但 {node} 的最后一次读取里没有。',
  'maelstrom.finding.never-added': '从 {node} 读到了 {element}，但此前没有客户端发送过它。',
  'maelstrom.finding.element-twice': '{node} 的一次读取里，{element} 出现了两次。',
  'maelstrom.finding.nothing-stable': '没有元素在添加之后被读到，无从判断。',
  'maelstrom.finding.wrong-sum': '{node} 的最终读取结果是 {value}，而已确认的增量之和是 {sum}。',
  'maelstrom.finding.impossible-sum':
    '{node} 的最终读取结果是 {value}。已确认的增量之和是 {sum}，未确认的增量无论怎样取舍（{low} 到 {high}）都得不到这个值。',
  'maelstrom.finding.not-linearizable':
    '键 {key} 不满足线性一致性：{node} 上的一次 {type} 看到 {found}，而按最长的合法顺序，此时应为 {value}。',
  'maelstrom.finding.search-ended': '为键 {key} 上的操作搜索合法顺序时达到了上限。',
};
