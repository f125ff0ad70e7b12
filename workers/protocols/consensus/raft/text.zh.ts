/**
 * Chinese UI text for Raft: a caption (`.sentence`) and an explanation (`.why`) for each step, in the paper's terms.
 */
export const texts = {
  'raft.message.AppendEntries.small': '心跳',
  'raft.start.sentence': '<n>{node}</n> 以跟随者的身份启动，等待领导者。',
  'raft.start.why': '<v>选举超时</v>= random({min}, {max}) = <b>{timeout}</b> ms；currentTerm <b>{term}</b>',
  'raft.recover.sentence': '<n>{node}</n> 重新启动，从磁盘恢复数据，成为跟随者。',
  'raft.recover.why':
    '<v>currentTerm</v>= <b>{term}</b>；votedFor = <n>{votedFor}</n>；最后一条 <b>{lastIndex}</b>；选举超时 random({min}, {max}) = <b>{timeout}</b> ms',
  'raft.pre-election.sentence': '<n>{node}</n> 在整个选举超时内没有收到领导者的消息，先询问其他服务器是否会投票给它。',
  'raft.pre-election.sentence_again': '<n>{node}</n> 没有及时赢得多数派，于是再次询问其他服务器是否会投票给它。',
  'raft.pre-election.sentence_asked': '<n>{node}</n> 收到发起选举的请求，先询问其他服务器是否会投票给它。',
  'raft.pre-election.why': '<v>PreVote</v>= 询问任期 <b>{term}</b>；currentTerm 仍为 <b>{currentTerm}</b>',
  'raft.campaign-refused.sentence': '<n>{node}</n> 暂不发起选举：它刚收到过领导者的消息，领导者的租约可能还有效。',
  'raft.campaign-refused.sentence_recovered':
    '<n>{node}</n> 暂不发起选举：它重启前可能联系过领导者，对方的租约也许仍然有效。',
  'raft.campaign-refused.why': '<v>距上次收到</v>= <b>{since}</b> ms < 最短选举超时 = <b>{timeout}</b> ms',
  'raft.campaign-refused.why_recovered': '<v>重启至今</v>= <b>{since}</b> ms < 最短选举超时 = <b>{timeout}</b> ms',
  'raft.election.sentence': '<n>{node}</n> 在整个选举超时内没有收到领导者的消息，于是在任期 {term} 成为候选者。',
  'raft.election.sentence_again': '<n>{node}</n> 没有在任期 {was} 及时当选，于是在任期 {term} 重新发起选举。',
  'raft.election.sentence_asked': '<n>{node}</n> 收到发起选举的请求，在任期 {term} 成为候选者。',
  'raft.election.sentence_pre-votes': '愿意投票给 <n>{node}</n> 的服务器已经足够，它在任期 {term} 成为候选者。',
  'raft.election.sentence_transfer': '领导者正在移交领导权，<n>{node}</n> 立即在任期 {term} 成为候选者。',
  'raft.election.why': '<v>currentTerm</v>= {was} + 1 = <b>{term}</b>；votedFor = <n>{node}</n>，即它自己',
  'raft.leader.sentence': '<n>{node}</n> 当选为任期 {term} 的领导者。',
  'raft.leader.why': '<v>得票</v>= <b>{servers}</b> 票中的 <b>{count}</b> 票 ≥ 多数派 = <b>{majority}</b>',
  'raft.leader.why_joint':
    '<v>得票</v>= 旧配置 {serversOld} 票中的 <b>{countOld}</b> 票，新配置 {servers} 票中的 <b>{count}</b> 票；各需 <b>{majorityOld}</b> 票和 <b>{majority}</b> 票',
  'raft.leader.reached': '选出领导者',
  'raft.vote.sentence': '<n>{node}</n> 在任期 {term} 把票投给 <n>{for}</n>：<n>{for}</n> 的日志至少和自己的一样新。',
  'raft.vote.why':
    '<v>(lastLogTerm, lastLogIndex)</v>= (<b>{lastLogTerm}</b>, <b>{lastLogIndex}</b>) ≥ 自己的 (<b>{lastTerm}</b>, <b>{lastIndex}</b>)',
  'raft.vote-again.sentence': '<n>{node}</n> 在任期 {term} 已经投票给 <n>{for}</n>，这次给出同样的答复。',
  'raft.vote-again.why': '<v>votedFor</v>= <n>{votedFor}</n>；同一请求来两次就答复两次，票只算一次',
  'raft.pre-vote.sentence': '<n>{node}</n> 同意了 <n>{for}</n> 对任期 {term} 的预投票请求，自己的任期不变。',
  'raft.pre-vote.why':
    '<v>(lastLogTerm, lastLogIndex)</v>= (<b>{lastLogTerm}</b>, <b>{lastLogIndex}</b>) ≥ 自己的 (<b>{lastTerm}</b>, <b>{lastIndex}</b>)',
  'raft.vote-refused-term.sentence': '<n>{node}</n> 拒绝投票给 <n>{for}</n>：请求中的任期 {term} 已过期。',
  'raft.vote-refused-term.why': '<v>term</v>= <b>{term}</b> < currentTerm = <b>{currentTerm}</b>，所以拒绝',
  'raft.vote-refused-voted.sentence':
    '<n>{node}</n> 拒绝投票给 <n>{for}</n>：任期 {term} 的票已经投给了 <n>{votedFor}</n>。',
  'raft.vote-refused-voted.why': '<v>votedFor</v>= <n>{votedFor}</n> ≠ <n>{for}</n>；每台服务器每个任期只有一票',
  'raft.vote-refused-itself.sentence': '<n>{node}</n> 拒绝投票给 <n>{for}</n>：任期 {term} 的票已经投给了自己。',
  'raft.vote-refused-itself.why': '<v>votedFor</v>= <n>{votedFor}</n> ≠ <n>{for}</n>；每台服务器每个任期只有一票',
  'raft.vote-refused-log.sentence': '<n>{node}</n> 拒绝投票给 <n>{for}</n>，因为自己的日志比对方的新。',
  'raft.vote-refused-log.why':
    '<v>(lastLogTerm, lastLogIndex)</v>= (<b>{lastLogTerm}</b>, <b>{lastLogIndex}</b>) < 自己的 (<b>{lastTerm}</b>, <b>{lastIndex}</b>)',
  'raft.vote-refused-leader.sentence': '<n>{node}</n> 刚收到过领导者的消息，所以拒绝投票给 <n>{for}</n>，任期也不变。',
  'raft.vote-refused-leader.sentence_recovered':
    '<n>{node}</n> 刚刚重启，之前可能收到过领导者的消息，所以拒绝投票给 <n>{for}</n>。',
  'raft.vote-refused-leader.why':
    '<v>距上次收到</v>= <b>{since}</b> ms < 最短选举超时 = <b>{timeout}</b> ms；currentTerm 仍为 <b>{currentTerm}</b>',
  'raft.vote-refused-leader.why_recovered':
    '<v>重启至今</v>= <b>{since}</b> ms < 最短选举超时 = <b>{timeout}</b> ms；currentTerm 仍为 <b>{currentTerm}</b>',
  'raft.vote-refused-leading.sentence':
    '<n>{node}</n> 拒绝投票给 <n>{for}</n>：自己就是任期 {currentTerm} 的领导者，任期不变。',
  'raft.vote-refused-leading.why': '<v>currentTerm</v>= <b>{currentTerm}</b>；请求的是任期 <b>{term}</b>',
  'raft.vote-received.sentence': '<n>{node}</n> 得到了 <n>{from}</n> 的一票。',
  'raft.vote-received.why': '<v>得票</v>= <b>{servers}</b> 票中的 <b>{count}</b> 票；多数派 = <b>{majority}</b>',
  'raft.vote-received.why_joint':
    '<v>得票</v>= 旧配置 {serversOld} 票中的 <b>{countOld}</b> 票，新配置 {servers} 票中的 <b>{count}</b> 票；各需 <b>{majorityOld}</b> 票和 <b>{majority}</b> 票',
  'raft.pre-vote-received.sentence': '<n>{node}</n> 得到 <n>{from}</n> 的预投票：正式选举时对方愿意投票给它。',
  'raft.pre-vote-received.why': '<v>预投票</v>= <b>{servers}</b> 票中的 <b>{count}</b> 票；多数派 = <b>{majority}</b>',
  'raft.pre-vote-received.why_joint':
    '<v>预投票</v>= 旧配置 {serversOld} 票中的 <b>{countOld}</b> 票，新配置 {servers} 票中的 <b>{count}</b> 票；各需 <b>{majorityOld}</b> 票和 <b>{majority}</b> 票',
  'raft.vote-denied.sentence': '<n>{node}</n> 没有得到 <n>{from}</n> 的票。',
  'raft.vote-denied.why': '<v>得票</v>= <b>{servers}</b> 票中的 <b>{count}</b> 票；多数派 = <b>{majority}</b>',
  'raft.vote-denied.why_joint':
    '<v>得票</v>= 旧配置 {serversOld} 票中的 <b>{countOld}</b> 票，新配置 {servers} 票中的 <b>{count}</b> 票；各需 <b>{majorityOld}</b> 票和 <b>{majority}</b> 票',
  'raft.vote-late.sentence': '<n>{from}</n> 对 <n>{node}</n> 投票请求的答复来得太晚，不计入票数。',
  'raft.vote-late.why': '<v>答复的任期</v>= <b>{term}</b>',
  'raft.step-down.sentence': '<n>{node}</n> 从 <n>{from}</n> 得知任期 {term} 已经开始，不再是领导者。',
  'raft.step-down.why': '<v>currentTerm</v>= <b>{was}</b> < <b>{term}</b>，于是在任期 {term} 成为跟随者',
  'raft.give-up.sentence': '<n>{node}</n> 从 <n>{from}</n> 得知任期 {term} 已经开始，放弃了自己的选举。',
  'raft.give-up.why': '<v>currentTerm</v>= <b>{was}</b> < <b>{term}</b>，于是在任期 {term} 成为跟随者',
  'raft.term.sentence': '<n>{node}</n> 从 <n>{from}</n> 得知任期 {term} 已经开始，随即进入该任期。',
  'raft.term.why': '<v>currentTerm</v>= <b>{was}</b> < <b>{term}</b>；它在任期 {term} 还没有投票',
  'raft.quorum-lost.sentence': '<n>{node}</n> 在整个选举超时内没有得到多数派的回应，于是退位。',
  'raft.quorum-lost.soon': '{node} 退位',
  'raft.quorum-lost.why':
    '<v>有回应的</v>= <b>{servers}</b> 台中的 <b>{count}</b> 台（含自己），在 <b>{timeout}</b> ms 内；多数派 = <b>{majority}</b>',
  'raft.quorum-lost.why_joint':
    '<v>有回应的</v>= 旧配置 {serversOld} 台中的 <b>{countOld}</b> 台，新配置 {servers} 台中的 <b>{count}</b> 台，在 {timeout} ms 内；各需 <b>{majorityOld}</b> 台和 <b>{majority}</b> 台',
  'raft.follow.sentence': '<n>{node}</n> 收到任期 {term} 的领导者 <n>{leader}</n> 的消息，开始跟随它。',
  'raft.follow.why': '<v>选举超时</v>= random({min}, {max}) = <b>{timeout}</b> ms',
  'raft.concede.sentence': '任期 {term} 已有领导者 <n>{leader}</n>，<n>{node}</n> 放弃选举，转为跟随者。',
  'raft.concede.sentence_leader': '<n>{leader}</n> 也是任期 {term} 的领导者，<n>{node}</n> 退位，转为跟随者。',
  'raft.concede.why': '<v>选举超时</v>= random({min}, {max}) = <b>{timeout}</b> ms',
  'raft.heartbeat.sentence': '<n>{node}</n> 收到领导者 <n>{leader}</n> 的消息，重新开始选举计时。',
  'raft.heartbeat.why': '<v>选举超时</v>= random({min}, {max}) = <b>{timeout}</b> ms；任期 <b>{term}</b>',
  'raft.heartbeat-sent.sentence': '任期 {term} 的领导者 <n>{node}</n> 向其他服务器发送定期心跳。',
  'raft.heartbeat-sent.why': '<v>消息</v>= <b>{servers}</b> 条，每 <b>{interval}</b> ms 一次',
  'raft.propose.sentence': '<n>{node}</n> 把请求追加到自己的日志中，作为条目 {index}。',
  'raft.propose.why':
    '<v>term</v>= <b>{term}</b>；<b>{servers}</b> 台服务器中有 <b>{majority}</b> 台存下该条目，就可以提交',
  'raft.propose.why_joint':
    '<v>term</v>= <b>{term}</b>；旧配置 {serversOld} 台中的 <b>{majorityOld}</b> 台和新配置 {servers} 台中的 <b>{majority}</b> 台都存下该条目，才可以提交',
  'raft.propose-refused.sentence': '<n>{node}</n> 不能接受请求：它不是领导者。',
  'raft.propose-refused.why': '<v>currentTerm</v>= <b>{term}</b>；只有领导者能把请求写入日志',
  'raft.propose-refused-transfer.sentence': '<n>{node}</n> 正在把领导权移交给 <n>{to}</n>，其间不接受请求。',
  'raft.propose-refused-transfer.why': '<v>currentTerm</v>= <b>{term}</b>；新条目会推迟移交',
  'raft.append.sentence': '两份日志此前的部分一致，<n>{node}</n> 追加了 <n>{leader}</n> 发来的条目。',
  'raft.append.why':
    '<v>{prevLogIndex} 处的任期</v>= <b>{prevLogTerm}</b> = prevLogTerm；新条目 <b>{count}</b> 条，到 <b>{last}</b> 为止',
  'raft.append-known.sentence': '<n>{leader}</n> 发来的条目，<n>{node}</n> 已经有了。',
  'raft.append-known.why': '<v>条目</v>= <b>{count}</b> 条，到 <b>{last}</b> 为止，任期都相同',
  'raft.truncate.sentence': '<n>{node}</n> 删除了与 <n>{leader}</n> 的日志冲突的条目，再追加领导者发来的条目。',
  'raft.truncate.sentence_stale': '<n>{node}</n> 删除了 <n>{leader}</n> 所发条目之后的全部条目，尽管并没有冲突。',
  'raft.truncate.why':
    '<v>{first} 处的任期</v>= <b>{mine}</b>，领导者发来的是 <b>{term}</b>；删除 <b>{deleted}</b> 条，追加 <b>{count}</b> 条',
  'raft.truncate.why_stale': '<v>删除</v>= <b>{deleted}</b> 条，从 {first} 开始；本来只应删除冲突的条目',
  'raft.append-refused-term.sentence': '<n>{node}</n> 拒绝了 <n>{leader}</n> 的 AppendEntries：消息中的任期已过期。',
  'raft.append-refused-term.why': '<v>term</v>= <b>{term}</b> < currentTerm = <b>{currentTerm}</b>，所以拒绝',
  'raft.append-refused-gap.sentence':
    '<n>{node}</n> 拒绝了 <n>{leader}</n> 的 AppendEntries：自己还没有条目 {prevLogIndex}。',
  'raft.append-refused-gap.why': '<v>prevLogIndex</v>= <b>{prevLogIndex}</b> > 最后一条 = <b>{lastIndex}</b>',
  'raft.append-refused-term-differs.sentence':
    '<n>{node}</n> 拒绝了 <n>{leader}</n> 的 AppendEntries：自己的条目 {prevLogIndex} 属于另一个任期。',
  'raft.append-refused-term-differs.why':
    '<v>{prevLogIndex} 处的任期</v>= <b>{mine}</b> ≠ prevLogTerm = <b>{prevLogTerm}</b>；领导者可以退到 <b>{conflictIndex}</b>',
  'raft.back-up.sentence': '<n>{from}</n> 拒绝了 AppendEntries，<n>{node}</n> 改从条目 {nextIndex} 开始重试。',
  'raft.back-up.why': '<v>nextIndex</v>= <b>{was}</b> − <b>{skipped}</b> = <b>{nextIndex}</b>，接着从这里比较日志',
  'raft.matched.sentence': '<n>{from}</n> 向 <n>{node}</n> 确认：到条目 {index} 为止，两份日志一致。',
  'raft.matched.why': '<v>matchIndex</v>= <b>{index}</b>，原为 <b>{was}</b>；最后一条 <b>{lastIndex}</b>',
  'raft.answered.sentence': '<n>{from}</n> 确认了 <n>{node}</n> 的 AppendEntries，<n>{from}</n> 的 matchIndex 不变。',
  'raft.answered.why': '<v>matchIndex</v>= <b>{index}</b>；任期 <b>{term}</b>',
  'raft.reply-late.sentence': '<n>{node}</n> 收到 <n>{from}</n> 的过期答复，日志不受影响。',
  'raft.reply-late.why': '<v>答复的任期</v>= <b>{term}</b>；currentTerm = <b>{currentTerm}</b>',
  'raft.commit.sentence': '<n>{node}</n> 提交了条目 {index}：据它所知，{servers} 台服务器中已有 {count} 台存下它。',
  'raft.commit.sentence_joint': '<n>{node}</n> 提交了条目 {index}：新旧两个配置各自的多数派都已存下它。',
  'raft.commit.why':
    '<v>多数派</v>= <b>{majority}</b> 台；条目属于任期 <b>{term}</b>，currentTerm <b>{currentTerm}</b>；commitIndex 原为 <b>{was}</b>',
  'raft.commit.why_joint':
    '<v>已知存于</v>= 旧配置 {serversOld} 台中的 <b>{countOld}</b> 台，新配置 {servers} 台中的 <b>{count}</b> 台；各需 <b>{majorityOld}</b> 台和 <b>{majority}</b> 台',
  'raft.commit-waits.sentence': '存下条目 {index} 的服务器已经足够，但 <n>{node}</n> 还不能提交它：它属于更早的任期。',
  'raft.commit-waits.why':
    '<v>条目的任期</v>= <b>{term}</b> < currentTerm = <b>{currentTerm}</b>；任期 {currentTerm} 的条目一旦提交，它也随之提交',
  'raft.commit-waits.why_joint':
    '<v>条目的任期</v>= <b>{term}</b> < currentTerm = <b>{currentTerm}</b>；已存于旧配置 {serversOld} 台中的 {countOld} 台和新配置 {servers} 台中的 {count} 台',
  'raft.commit-learned.sentence': '<n>{node}</n> 从 <n>{leader}</n> 得知，到 {index} 为止的条目都已提交。',
  'raft.commit-learned.why':
    '<v>commitIndex</v>= min(leaderCommit <b>{leaderCommit}</b>, 最后的新条目 <b>{verified}</b>) = <b>{index}</b>，原为 <b>{was}</b>',
  'raft.commit-learned.why_unclamped':
    '<v>commitIndex</v>= min(leaderCommit <b>{leaderCommit}</b>, 自己日志的最后一条 <b>{verified}</b>) = <b>{index}</b>，原为 <b>{was}</b>',
  'raft.apply.sentence': '<n>{node}</n> 把条目 {index} 应用到状态机：{command}。',
  'raft.apply.why': '<v>lastApplied</v>= <b>{index}</b>；条目属于任期 <b>{term}</b>',
  'raft.synced.sentence': '<n>{node}</n> 的写入已落盘，依赖这些写入的消息可以发出了。',
  'raft.synced.why': '<v>sync</v>= <b>{delay}</b> ms；等待发出的消息 <b>{messages}</b> 条',
  'raft.snapshot.sentence': '<n>{node}</n> 压缩了日志：到 {index} 为止的条目都由快照代替。',
  'raft.snapshot.why':
    '<v>快照</v>= <b>{bytes}</b> 字节，新收入 <b>{entries}</b> 条，最后一条属于任期 <b>{term}</b>；日志还剩 <b>{left}</b> 条',
  'raft.snapshot-needed.sentence': '<n>{to}</n> 接下来需要的条目已被压缩，<n>{node}</n> 改为发送快照。',
  'raft.snapshot-needed.why':
    '<v>nextIndex</v>= <b>{nextIndex}</b> ≤ lastIncludedIndex = <b>{index}</b>；共 <b>{bytes}</b> 字节，每块 <b>{chunk}</b> 字节',
  'raft.snapshot-next.sentence': '<n>{to}</n> 收下了快照的一部分，<n>{node}</n> 发送下一块。',
  'raft.snapshot-next.why':
    '<v>offset</v>= 共 <b>{bytes}</b> 字节中的 <b>{offset}</b>，原为 <b>{was}</b>；快照到条目 <b>{index}</b>',
  'raft.snapshot-resume.sentence': '<n>{to}</n> 缺少快照的部分分块，<n>{node}</n> 从缺失处重新发送。',
  'raft.snapshot-resume.why':
    '<v>offset</v>= <b>{offset}</b> < <b>{was}</b>，共 <b>{bytes}</b> 字节；快照到条目 <b>{index}</b>',
  'raft.snapshot-sent.sentence': '<n>{to}</n> 已拥有快照的全部内容，<n>{node}</n> 恢复发送日志条目。',
  'raft.snapshot-sent.why': '<v>nextIndex</v>= <b>{next}</b>；快照到条目 <b>{index}</b>；最后一条 <b>{lastIndex}</b>',
  'raft.snapshot-chunk.sentence': '<n>{node}</n> 存下 <n>{leader}</n> 发来的一块快照，等待其余部分。',
  'raft.snapshot-chunk.why': '<v>offset</v>= 又收到 <b>{bytes}</b> 字节后为 <b>{offset}</b>；快照到条目 <b>{index}</b>',
  'raft.snapshot-gap.sentence': '<n>{node}</n> 缺少快照中更早的一块，于是告诉 <n>{leader}</n> 自己已收到多少字节。',
  'raft.snapshot-gap.why':
    '<v>offset</v>= <b>{offset}</b> > 已收到的 <b>{expected}</b> 字节；快照到条目 <b>{index}</b>',
  'raft.snapshot-repeated.sentence': '<n>{node}</n> 已经有这一块快照，于是告诉 <n>{leader}</n> 自己已收到多少字节。',
  'raft.snapshot-repeated.why':
    '<v>offset</v>= <b>{offset}</b> < 已收到的 <b>{expected}</b> 字节；快照到条目 <b>{index}</b>',
  'raft.snapshot-older.sentence': '<n>{node}</n> 正在接收较新的快照，因此忽略这块旧快照。',
  'raft.snapshot-older.why': '<v>lastIncludedIndex</v>= <b>{index}</b> < 正在接收的 <b>{arriving}</b>',
  'raft.snapshot-known.sentence': '<n>{node}</n> 不需要这个快照：其中的内容它都已提交。',
  'raft.snapshot-known.why': '<v>lastIncludedIndex</v>= <b>{index}</b> ≤ commitIndex = <b>{commitIndex}</b>，都已提交',
  'raft.snapshot-refused-term.sentence': '<n>{node}</n> 拒绝了 <n>{leader}</n> 的快照：消息中的任期已过期。',
  'raft.snapshot-refused-term.why': '<v>term</v>= <b>{term}</b> < currentTerm = <b>{currentTerm}</b>，所以拒绝',
  'raft.snapshot-installed.sentence': '<n>{node}</n> 安装了 <n>{leader}</n> 的快照，状态机已更新到条目 {index}。',
  'raft.snapshot-installed.why':
    '<v>lastApplied</v>= <b>{index}</b>，原为 <b>{was}</b>；那里的条目属于任期 <b>{term}</b>；其后保留 <b>{kept}</b> 条',
  'raft.change-refused-follower.sentence': '<n>{node}</n> 不能变更集群成员：它不是领导者。',
  'raft.change-refused-follower.why': '<v>currentTerm</v>= <b>{term}</b>；只有领导者能追加配置条目',
  'raft.change-refused-busy.sentence': '<n>{node}</n> 拒绝了成员变更：上一次变更还没有完成。',
  'raft.change-refused-busy.why':
    '<v>最新配置</v>位于索引 <b>{index}</b>；commitIndex = <b>{commitIndex}</b>；一次只能进行一项变更',
  'raft.change-refused-transfer.sentence': '<n>{node}</n> 正在把领导权移交给 <n>{to}</n>，其间不变更成员。',
  'raft.change-refused-transfer.why': '<v>currentTerm</v>= <b>{term}</b>；新条目会推迟移交',
  'raft.change-refused-term.sentence': '<n>{node}</n> 还不能变更成员：本任期还没有任何条目提交。',
  'raft.change-refused-term.why':
    '<v>commitIndex {commitIndex} 处的任期</v>= <b>{committedTerm}</b> ≠ currentTerm = <b>{term}</b>',
  'raft.change-refused-same.sentence': '<n>{node}</n> 拒绝了成员变更：变更前后的配置相同。',
  'raft.change-refused-same.why': '<v>最新配置</v>位于索引 <b>{index}</b>；commitIndex = <b>{commitIndex}</b>',
  'raft.change-refused-nobody.sentence': '<n>{node}</n> 拒绝了成员变更：变更后将没有投票者。',
  'raft.change-refused-nobody.why': '<v>最新配置</v>位于索引 <b>{index}</b>；commitIndex = <b>{commitIndex}</b>',
  'raft.change-refused-many.sentence': '<n>{node}</n> 拒绝一次增减多个投票者，因为这可能产生两个不相交的多数派。',
  'raft.change-refused-many.why': '<v>最新配置</v>位于索引 <b>{index}</b>；一次变更多个需要联合共识',
  'raft.catch-up.sentence': '<n>{node}</n> 先让 <n>{server}</n> 的日志追上自己，再给它投票权。',
  'raft.catch-up.why':
    '<v>第 {round} 轮，最多 {rounds} 轮</v>同步到条目 <b>{target}</b> 为止，用时须少于 <b>{limit}</b> ms',
  'raft.caught-up.sentence': '<n>{server}</n> 的日志已追上 <n>{node}</n>。',
  'raft.caught-up.why':
    '<v>第 {round} 轮</v>用了 <b>{took}</b> ms < 最短选举超时 <b>{limit}</b> ms；matchIndex <b>{matchIndex}</b>，共 <b>{lastIndex}</b> 条',
  'raft.catch-up-failed.sentence': '<n>{server}</n> 的日志没有及时追上，<n>{node}</n> 放弃这次成员变更。',
  'raft.catch-up-failed.why': '<v>第 {round} 轮，共 {rounds} 轮</v>已用 <b>{took}</b> ms；用时须少于 <b>{limit}</b> ms',
  'raft.configuration.sentence': '<n>{node}</n> 追加了新配置，并且从现在起就使用它。',
  'raft.configuration.sentence_later': '<n>{node}</n> 追加了新配置，但要等它提交后才使用。',
  'raft.configuration.why':
    '<v>投票者</v>= {voters}；多数派 = <b>{servers}</b> 台中的 <b>{majority}</b> 台；条目 <b>{index}</b>，任期 <b>{term}</b>',
  'raft.joint.sentence': '<n>{node}</n> 追加了 C_old,new：从现在起，选举和提交都需要新旧两个配置各自的多数派同意。',
  'raft.joint.sentence_later': '<n>{node}</n> 追加了 C_old,new，但要等它提交后才要求两个多数派都同意。',
  'raft.joint.why':
    '<v>多数派</v>= {votersOld} 中的 <b>{majorityOld}</b> 台，以及 {voters} 中的 <b>{majority}</b> 台；条目 <b>{index}</b>，任期 <b>{term}</b>',
  'raft.configuration-used.sentence': '<n>{node}</n> 的日志里有了新配置，从现在起就使用它。',
  'raft.configuration-used.why':
    '<v>投票者</v>= {voters}；多数派 = <b>{servers}</b> 台中的 <b>{majority}</b> 台；位于索引 <b>{index}</b>，原为 <b>{was}</b>',
  'raft.joint-used.sentence': '<n>{node}</n> 的日志里有了 C_old,new：从现在起，它要求新旧两个配置各自的多数派都同意。',
  'raft.joint-used.why':
    '<v>多数派</v>= {votersOld} 中的 <b>{majorityOld}</b> 台，以及 {voters} 中的 <b>{majority}</b> 台；位于索引 <b>{index}</b>，原为 <b>{was}</b>',
  'raft.configuration-back.sentence': '<n>{node}</n> 删除了最新配置所在的条目，改回使用之前的配置。',
  'raft.configuration-back.why':
    '<v>投票者</v>= {voters}；多数派 = <b>{servers}</b> 台中的 <b>{majority}</b> 台；位于索引 <b>{index}</b>，原为 <b>{was}</b>',
  'raft.removed.sentence': '已提交的配置里没有 <n>{node}</n>，它随即退位。',
  'raft.removed.why': '<v>C_new</v>= 条目 <b>{index}</b>，已提交，有 <b>{servers}</b> 个投票者；任期 <b>{term}</b>',
  'raft.transfer.sentence': '<n>{node}</n> 开始把领导权移交给 <n>{to}</n>，其间不接受请求。',
  'raft.transfer.why':
    '<v>落后</v>= <b>{lastIndex}</b> − <b>{matchIndex}</b> = <b>{behind}</b> 条；<b>{limit}</b> ms 后放弃',
  'raft.transfer-refused.sentence': '<n>{node}</n> 不是领导者，不能把领导权移交给 <n>{to}</n>。',
  'raft.transfer-refused.sentence_busy': '<n>{node}</n> 已在移交领导权，因此拒绝再移交给 <n>{to}</n>。',
  'raft.transfer-refused.sentence_target': '<n>{node}</n> 不能把领导权移交给 <n>{to}</n>：只有另一个投票者才能接任。',
  'raft.transfer-refused.why': '<v>currentTerm</v>= <b>{term}</b>；一切照旧',
  'raft.timeout-now-sent.sentence': '<n>{to}</n> 已有 <n>{node}</n> 的全部日志，<n>{node}</n> 通知它立即发起选举。',
  'raft.timeout-now-sent.why': '<v>matchIndex</v>= <b>{lastIndex}</b> = 最后一条；任期 <b>{term}</b>',
  'raft.timeout-now-late.sentence': '<n>{from}</n> 通知 <n>{node}</n> 发起选举，但消息来得太晚。',
  'raft.timeout-now-late.sentence_no-voter': '<n>{from}</n> 通知 <n>{node}</n> 发起选举，但 <n>{node}</n> 不是投票者。',
  'raft.timeout-now-late.why': '<v>消息的任期</v>= <b>{term}</b>；currentTerm = <b>{currentTerm}</b>',
  'raft.transfer-aborted.sentence': '<n>{to}</n> 没有及时接任，<n>{node}</n> 中止移交，继续担任领导者。',
  'raft.transfer-aborted.why': '<v>已等待</v>= <b>{limit}</b> ms，即最长选举超时；任期 <b>{term}</b>',
  'raft.stop-unanswered.sentence': '<n>{node}</n> 没等到新的领导者，照样停机。',
  'raft.stop-unanswered.why': '<v>已等待</v>= <b>{limit}</b> 毫秒',
  'raft.forward.sentence': '<n>{node}</n> 把请求转发给领导者 <n>{leader}</n>。',
  'raft.forward.sentence_read': '<n>{node}</n> 向领导者 <n>{leader}</n> 询问读索引。',
  'raft.forward.why': '<v>currentTerm</v>= <b>{term}</b>；和 etcd 一样，每台服务器都接收请求',
  'raft.forward-waits.sentence': '<n>{node}</n> 不知道谁是领导者，请求先等着。',
  'raft.forward-waits.why': '<v>currentTerm</v>= <b>{term}</b>；这个任期里还没有已知的领导者',
  'raft.forward-answered.sentence': '<n>{leader}</n> 已把 <n>{node}</n> 转发的请求写入日志。',
  'raft.forward-answered.sentence_read': '<n>{node}</n> 从 <n>{leader}</n> 拿到了读索引，应用到这一条后就能回答。',
  'raft.forward-answered.why': '<v>索引</v>= <b>{index}</b>',
  'raft.stalled.sentence': '<n>{node}</n> 收不到 <n>{from}</n> 的消息：回程断了，两者的 TCP 连接卡住了。',
  'raft.stalled.why': '<v>确认</v>到不了 {from}',
  'raft.timer.stop.next': '{node} 不再等待继任者',
  'raft.read-refused.sentence': '<n>{node}</n> 不能答复读请求：它不是领导者。',
  'raft.read-refused.why': '<v>currentTerm</v>= <b>{term}</b>；其他服务器上的数据可能是旧的',
  'raft.read-waits.sentence': '<n>{node}</n> 暂缓处理读请求：它还不知道哪些条目已经提交。',
  'raft.read-waits.why':
    '<v>commitIndex {commitIndex} 处的任期</v>= <b>{committedTerm}</b> ≠ currentTerm = <b>{term}</b>',
  'raft.read-index.sentence': '<n>{node}</n> 为读请求记下提交索引，并发送心跳，确认自己仍是领导者。',
  'raft.read-index.why':
    '<v>读取索引</v>= commitIndex = <b>{index}</b>；第 <b>{round}</b> 轮需要 <b>{servers}</b> 台中的 <b>{majority}</b> 台答复，含自己',
  'raft.read-index.why_joint':
    '<v>读取索引</v>= commitIndex = <b>{index}</b>；第 <b>{round}</b> 轮需要旧配置 {serversOld} 台中的 {majorityOld} 台和新配置 {servers} 台中的 {majority} 台答复',
  'raft.read.sentence': '<n>{node}</n> 可以答复读请求：足够多的服务器已确认它仍是领导者。',
  'raft.read.why':
    '<v>第 {round} 轮</v>由 <b>{servers}</b> 台中的 <b>{count}</b> 台（含自己）确认；lastApplied = <b>{lastApplied}</b> ≥ 读取索引 <b>{index}</b>',
  'raft.read.why_joint':
    '<v>第 {round} 轮</v>由旧配置 {serversOld} 台中的 <b>{countOld}</b> 台和新配置 {servers} 台中的 <b>{count}</b> 台确认；lastApplied = {lastApplied} ≥ 读取索引 {index}',
  'raft.read-lease.sentence': '<n>{node}</n> 不必询问其他服务器就能答复读请求：按它自己的时钟，租约仍然有效。',
  'raft.read-lease.why':
    '<v>租约</v>= 还剩 <b>{left}</b> ms；全长为选举超时 <b>{timeout}</b> ms，再减 {drift}% 的时钟漂移；读取索引 <b>{index}</b>',

  'raft.says.alone': '未收到多数派回应',
  'raft.says.votes': '{servers} 票中得 {count} 票',
  'raft.says.votes_joint': '旧 {serversOld} 票中得 {countOld} 票，新 {servers} 票中得 {count} 票',
  'role.pre-candidate': '预候选者',
  'raft.two-leaders': '让同一任期选出两个领导者。',
  'raft.two-leaders.answer':
    '断网、延迟和崩溃都做不到：当选需要多数票，任意两个多数派都有交集，而每台服务器每个任期只投一票。同一时刻可以有两个领导者，但任期不同。要在同一任期选出两个领导者，只能让磁盘数据丢失，或关掉某条规则。例如：让所有服务器崩溃并丢失磁盘，全部重启，一恢复运行就让一台没当过任期 1 领导者的服务器发起选举。',

  'ask.propose': '提出一条命令',
  'ask.campaign': '现在发起选举',
  'ask.transfer': '移交领导权',
  'ask.add-server': '加入一台服务器',
  'ask.remove-server': '移除一台服务器',
  'ask.field.data': '命令',
  'ask.field.to': '交给',
  'ask.field.server': '服务器',

  'raft.panel.state': '状态',
  'raft.panel.log': '日志',
  'raft.panel.log.size': '{entries} 条',
  'raft.panel.progress': '其他服务器',
  'raft.panel.votes': '选票',
  'raft.column.server': '服务器',
  'raft.column.next-index': '下一条',
  'raft.column.match-index': '已匹配',
  'raft.column.snapshot': '快照（字节）',
  'raft.column.vote': '选票',

  'raft.timer.election.next': '{node} 的选举超时到了',
  'raft.timer.sync.next': '{node} 的磁盘写入完成',
  'raft.timer.heartbeat.next': '{node} 发出心跳',

  'invariant.raft.election-safety': '每个任期最多一个领导者',
  'invariant.raft.election-safety.violated': '同一任期有两个领导者',
  'invariant.raft.election-safety.broken': '<n>{node}</n> 在任期 {term} 当选，而 <n>{other}</n> 已在同一任期当选。',
  'invariant.raft.one-vote-a-term': '每台服务器每个任期只投一票',
  'invariant.raft.one-vote-a-term.violated': '服务器在同一任期投了两次票',
  'invariant.raft.one-vote-a-term.broken':
    '<n>{node}</n> 在任期 {term} 投了两次票：先投给 <n>{first}</n>，又投给 <n>{second}</n>。',
  'invariant.raft.term-monotonic': '任期从不倒退',
  'invariant.raft.term-monotonic.violated': '任期倒退',
  'invariant.raft.term-monotonic.broken': '<n>{node}</n> 从任期 {was} 退回到了任期 {term}。',
  'invariant.raft.commit-monotonic': '提交索引从不倒退，也不超出日志',
  'invariant.raft.commit-monotonic.violated': '提交索引倒退或越过日志末尾',
  'invariant.raft.commit-monotonic.broken': '<n>{node}</n> 的提交索引从 {was} 倒退到 {index}。',
  'invariant.raft.commit-monotonic.broken_beyond': '<n>{node}</n> 的提交索引是 {index}，但日志只到 {was}。',
  'invariant.raft.leader-append-only': '领导者对自己的日志只追加',
  'invariant.raft.leader-append-only.violated': '领导者改写了自己的日志',
  'invariant.raft.leader-append-only.broken':
    '<n>{node}</n> 是任期 {term} 的领导者，却删除或覆盖了自己的条目 {index}。',
  'invariant.raft.log-matching': '两份日志若有同一条目，则此前完全相同',
  'invariant.raft.log-matching.violated': '日志在共同条目之前不一致',
  'invariant.raft.log-matching.broken':
    '<n>{node}</n> 和 <n>{other}</n> 都有任期 {term} 的条目 {index}，但两份日志在此处或此前不一致。',
  'invariant.raft.leader-completeness': '领导者拥有所有已提交的条目',
  'invariant.raft.leader-completeness.violated': '领导者缺少已提交的条目',
  'invariant.raft.leader-completeness.broken':
    '<n>{node}</n> 是任期 {term} 的领导者，却缺少已提交的条目 {index}（任期 {entryTerm}）。',
  'invariant.raft.state-machine-safety': '所有服务器在每个索引处应用的条目都相同',
  'invariant.raft.state-machine-safety.violated': '各服务器应用了不同的条目',
  'invariant.raft.state-machine-safety.broken':
    '在索引 {index} 处，<n>{node}</n> 应用的条目属于任期 {term}，<n>{other}</n> 应用的却是另一条，属于任期 {otherTerm}。',
  'invariant.raft.commit-replicated': '已提交的条目都存于多数派',
  'invariant.raft.commit-replicated.violated': '已提交的条目不在多数派上',
  'invariant.raft.commit-replicated.broken':
    '<n>{node}</n> 提交了条目 {index}，但 {servers} 台中只有 {holding} 台存有它，多数派是 {majority} 台。',
  'invariant.raft.followers-catch-up': '能回应领导者的跟随者总会追上进度',
  'invariant.raft.followers-catch-up.violated': '跟随者追不上领导者',
  'invariant.raft.followers-catch-up.broken':
    '<n>{node}</n> 对领导者 <n>{leader}</n> 已答复 {answers} 次，日志却只同步到索引 {index}，而领导者已到 {lastIndex}。',
  'invariant.raft.lease-holds': '领导者凭租约答复读请求时，没有更新的领导者',
  'invariant.raft.lease-holds.violated': '已被取代的领导者仍凭租约作答',
  'invariant.raft.lease-holds.broken':
    '<n>{node}</n> 凭任期 {term} 的租约答复了读请求，而 <n>{leader}</n> 已在任期 {newest} 当选。',

  'metric.leaderElections': 'Raft 当选次数',
  'metric.electionTimeMeanMs': '从参选到当选的平均用时（ms）',
  'metric.entriesCommitted': 'Raft 已提交条目',
  'metric.commitsPerSecond': 'Raft 每秒提交',
  'metric.voteRequestsSent': '发出的投票请求',
  'metric.entryMessagesSent': '发出的带条目消息',
  'metric.heartbeatsSent': 'Raft 发出的心跳',
  'metric.snapshotChunksSent': '发出的快照块',
  'metric.raftRepliesSent': 'Raft 发出的回复',
  'metric.raftBytesSent': 'Raft 发出的字节',

  'raft.timer.transfer.next': '{node} 放弃移交领导权',
  'rule.vote-not-persisted': '投票先写入磁盘，再答复',
  'rule.term-not-persisted': '任期先写入磁盘，再答复',
  'rule.commit-old-terms': '领导者只对本任期的条目通过统计副本数来提交（图 8 的规则）',
  'rule.truncate-on-stale-append': '只删除与领导者冲突的条目',
  'rule.commit-unclamped': '跟随者提交的位置不超过刚收到的最后一条',
  'rule.partial-snapshot-kept': '更换领导者后，丢弃之前收到的部分快照，从头接收',
  'rule.configuration-at-commit': '服务器使用日志里最新的配置，不论它是否已提交',
  'rule.change-before-own-commit': '领导者提交本任期的一条条目之后，才能变更成员',
  'rule.promise-ends-with-term': '刚收到过领导者消息的服务器不投票，即使任期更新',
  'rule.lease-ignores-drift': '租约按时钟漂移的上限缩短',
  'setting.preVote.true.short': '开启预投票',
  'setting.preVote.false.short': '关闭预投票',
} as const;
